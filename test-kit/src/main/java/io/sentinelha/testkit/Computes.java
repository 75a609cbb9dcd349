package io.sentinelha.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks a class that computes for a long time, and depends on no clock. {@code bin/test --all} runs
 * it at the lowest priority, while the tests with real processes wait for their timers.
 */
@Tag("computes")
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Computes {}
