package io.sentinelha.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Lets a test of {@code it-tests} run beside others, because a stall of a few seconds cannot change
 * its outcome. All other integration tests run alone.
 */
@Tag("shares-cores")
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface SharesCores {}
