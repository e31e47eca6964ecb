package dev.ironwright.protocols;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// The default value of a bound, in command-line syntax: `3`, `true` or `3,1,2`. Every bound
/// needs one.
///
/// ```java
/// @Default("1") List<Integer> values
/// ```
///
/// On a component of any other record, it is the value that an upgraded server gives the
/// component in data that was stored without it.
@Target(ElementType.RECORD_COMPONENT)
@Retention(RetentionPolicy.RUNTIME)
public @interface Default {
    String value();
}
