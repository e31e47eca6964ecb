package dev.ironwright.protocols;

/// A liveness lemma: from some point on, [#to] holds in every state in which [#from] does.
///
/// With a [Helpful] step, `prove` applies TLA's rule WF1: `to` stays true, `from` stays true until
/// then, and the step is enabled meanwhile and makes `to` true. Without one, the claim must follow
/// from the lemmas that its [Proof] names.
///
/// ```java
/// @Helpful(Finish.class)
/// record WorkEnds(At<Host> host) implements Settles {
///     public boolean from() { return host.state().hasStarted(); }
///     public boolean to() { return host.state().isDone(); }
/// }
/// ```
public interface Settles extends EventuallyAlways {
    /// The condition under which there is work to do.
    boolean from();

    /// The condition that the work is done.
    boolean to();

    @Override
    default boolean holds() {
        return !from() || to();
    }
}
