package dev.ironwright.protocols;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Names components that earlier versions of this record had. An upgraded server discards their
/// stored values; without this annotation, it rejects the data.
///
/// ```java
/// @RemovedComponents("note")
/// record Task(String text) {}
/// ```
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface RemovedComponents {
    String[] value();
}
