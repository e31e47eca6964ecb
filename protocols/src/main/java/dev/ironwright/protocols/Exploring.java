package dev.ironwright.protocols;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks a bound that exists only to keep the search finite, and gives its value for manual
/// exploration beyond the checked bounds.
///
/// The value must not change the hosts, and states within the checked bounds must remain valid.
///
/// Here, a check allows one read, and manual exploration allows nine:
///
/// ```java
/// @Default("1") @Exploring("9") @Range(min = 0, max = 9) int gets
/// ```
@Target(ElementType.RECORD_COMPONENT)
@Retention(RetentionPolicy.RUNTIME)
public @interface Exploring {
    /// Returns the value in command-line syntax.
    String value();
}
