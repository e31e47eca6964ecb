package dev.ironwright.protocols;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Enables a [Claim] only if the named boolean member of the bounds is true. For example, it
/// can disable a goal that needs two clients when there is only one.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface When {

    /// The name of a boolean component or no-argument method of the bounds.
    String value();
}
