package dev.ironwright.protocols;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Declares what causes an action in manual exploration and in servers. Searches and proofs
/// ignore it: they let every action occur at any time. Only the search for stalls uses it, to
/// choose the executions that it tries.
///
/// A server takes a timeout or a periodic action only when its timer expires, unless the action
/// receives a packet or reads a clock. It takes a [Trigger#APPLICATION] action only when its
/// application calls the embedded node's method for it.
///
/// This election starts when a node has neither heard a leader nor granted a vote for a while:
///
/// ```java
/// @Triggered(value = Trigger.TIMEOUT, restartedBy = {FollowLeader.class, GrantVote.class})
/// record StartElection() implements HostAction<Node> { … }
/// ```
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Triggered {
    Trigger value();

    /// The actions of the same role whose steps restart this action's timer.
    Class<? extends Action<?>>[] restartedBy() default {};

    /// The period, or the shortest timeout; each timeout is random and below twice this value.
    /// With 0, the action has no timer. The default is 100 for a period and 1,000 for a timeout.
    int millis() default -1;
}
