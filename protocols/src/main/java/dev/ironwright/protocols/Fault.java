package dev.ironwright.protocols;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks an action that models a fault or an attacker. Generated servers never take it. Searches
/// and proofs ignore the annotation.
///
/// ```java
/// @Fault
/// public record Fail(Bounds bounds) implements HostSharedAction<Node, Membership> { … }
/// ```
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Fault {

    /// False declares that an action belongs to the protocol, although its name suggests a fault.
    boolean value() default true;

    /// Keeps the action in the generated code, only to replay journals that servers wrote before
    /// it was marked. The code digest then stays the same. Not for a [Receive] action.
    boolean replayable() default false;
}
