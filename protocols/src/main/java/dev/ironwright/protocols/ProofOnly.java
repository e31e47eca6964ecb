package dev.ironwright.protocols;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks invariants that only `prove` uses, typically the lemmas of a proof. They are proved like
/// any claim, but do not slow down a search or change its counterexamples. `check --lemmas`
/// includes them.
///
/// It applies to an [Invariant], a [Witnessed] claim, a [StepInvariant], a [Settles], [Recurs] or
/// [Chooses] lemma, or a liveness claim whose [Proof] names another, or to all such claims that are
/// nested in the annotated type. That type may be in a file of its own:
///
/// ```java
/// @ProofOnly
/// interface TicketLemmas {
///     record NotHeldInFlight(At<Host> host, Packet<Pass> pass) implements Invariant {
///         public boolean holds() { return !host.state().hasTicket(); }
///     }
/// }
/// ```
///
/// A single lemma can also have the annotation itself:
///
/// ```java
/// @ProofOnly
/// record LockIsAtLatest(At<Host> host, Latest latest, Packets<Transfer> sent)
///         implements Invariant { … }
/// ```
///
/// Any other liveness claim, such as a [LeadsTo] whose own [Proof] names no liveness lemma or
/// assumption, stays an ordinary claim.
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface ProofOnly {}
