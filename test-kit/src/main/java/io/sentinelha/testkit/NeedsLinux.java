package io.sentinelha.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Moves a test to the second tier because it needs more than a JDK and a POSIX shell: /proc,
 * /dev/full, IPv6, multicast, a second loopback address, or a program such as openssl or etcd.
 */
@Tag("linux")
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface NeedsLinux {}
