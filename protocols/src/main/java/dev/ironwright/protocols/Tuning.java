package dev.ironwright.protocols;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks a parameter that may change between restarts and differ between servers, such as a
/// timeout. Safety must not depend on it: the checker gives all hosts one constant value.
///
/// ```java
/// @Default("1") @Running("100") @Range(min = 0, max = 3_600_000) @Tuning
/// long heartbeatPeriod
/// ```
@Target(ElementType.RECORD_COMPONENT)
@Retention(RetentionPolicy.RUNTIME)
public @interface Tuning {}
