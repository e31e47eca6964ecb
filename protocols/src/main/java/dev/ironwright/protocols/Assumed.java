package dev.ironwright.protocols;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Turns an [EventuallyAlways] record into an eventual assumption, such as a stable leader. It is
/// neither checked nor proved.
///
/// A liveness claim rests on the assumptions that its own [Proof#uses] names, and on those of its
/// lemmas. `liveness` and `prove` consider only the executions in which they hold from some point
/// on, and the verdict names them.
///
/// ```java
/// @Assumed("A live leader keeps its ballot, and no leader starts a higher one.")
/// record LeaderIsStable(Hosts<Leader> leaders) implements EventuallyAlways { … }
/// ```
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Assumed {
    /// The assumption in words.
    String value();
}
