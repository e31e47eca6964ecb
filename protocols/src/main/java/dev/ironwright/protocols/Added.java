package dev.ironwright.protocols;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks a `Map` that was appended to a record after data had been stored without it.
///
/// While the map is empty, the record is encoded, hashed and traced as it was before. The map
/// must be the last component, and the first must be a collection or a map. The record must be
/// nested in a state or message, and must not be a case of a sealed type.
///
/// You rarely need this annotation, because servers convert stored data by name.
///
/// ```java
/// public record Hashtable(
///         Map<Integer, Integer> values, @Added Map<String, String> strings) { … }
/// ```
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Added {}
