package dev.ironwright.protocols;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Names the fair step that makes the conclusion of a [Settles] or a [Recurs] claim true.
///
/// On the claim, it names an action, which the claim's first host of that role takes. On a boolean
/// method with one [Packet] parameter, it selects the packets of which any one suffices when it is
/// delivered.
///
/// `@Helpful(Clock.class)` names a tick of the claim's first [At] or [HostId] component. A [Rank]
/// method then returns the ticks that are left.
///
/// ```java
/// @Helpful(Propose.class)
/// record LeaderProposes(At<Leader> leader, int slot) implements Settles {
///     public boolean from() { return isStable(leader) && leader.state().next() == slot; }
///     public boolean to() { return isStable(leader) && leader.state().next() > slot; }
/// }
/// ```
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface Helpful {
    /// The action or [Clock], if this annotation is on the claim.
    Class<?> value() default void.class;
}
