package io.sentinelha.cli.remedy;

import io.sentinelha.core.status.FindingCode;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a case of {@link RemediesTest}. It fails unless it sees each of these findings end. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@interface Ends {
  FindingCode[] value();

  /** Whether only the soak runs it. */
  boolean slow() default false;
}
