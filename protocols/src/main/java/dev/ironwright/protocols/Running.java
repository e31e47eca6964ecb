package dev.ironwright.protocols;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// The default value of a parameter in generated servers. It overrides [Default], whose small
/// values suit model checking but often not deployment.
///
/// ```java
/// @Default("2") @Running("3") @Range(min = 1, max = 9) int members
/// ```
@Target(ElementType.RECORD_COMPONENT)
@Retention(RetentionPolicy.RUNTIME)
public @interface Running {
    String value();

    /// For a parameter that was added later: the value with which older journals, step logs and
    /// traces are replayed. For journals, it defaults to [#value].
    String before() default "";
}
