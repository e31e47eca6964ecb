package dev.ironwright.protocols;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// The value of a parameter in a running system when none is given; without it, that of [Default].
///
/// A search tries small values, which are often of no use to a server.
@Target(ElementType.RECORD_COMPONENT)
@Retention(RetentionPolicy.RUNTIME)
public @interface Running {
    String value();

    /// For a parameter that was added later: the value with which older journals are replayed.
    /// Defaults to [#value].
    String before() default "";
}
