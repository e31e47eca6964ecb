package dev.ironwright.protocols;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// The maximum size of a list or set in a state or message, given as a number or as the name of
/// a numeric member of the bounds.
///
/// Only inductive invariant checking uses it, to enumerate states that may be unreachable.
/// A search only warns of a larger collection.
///
/// ```java
/// record History(@AtMost("lastEpoch") List<HostId> holders)
///         implements Ghost<History> { … }
/// ```
@Target(ElementType.RECORD_COMPONENT)
@Retention(RetentionPolicy.RUNTIME)
public @interface AtMost {
    String value();
}
