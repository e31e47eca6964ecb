package dev.ironwright.prover.liveness;

import dev.ironwright.protocols.Assumed;
import dev.ironwright.protocols.Chooses;
import dev.ironwright.protocols.Recurs;
import dev.ironwright.protocols.Timed;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.system.SymbolicClaim;
import dev.ironwright.prover.system.SymbolicState;
import dev.ironwright.prover.system.TransitionSystem;
import dev.ironwright.prover.value.Chosen;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What a liveness lemma or an assumption says about every state from some point on, in the proof of
/// a claim. It has finitely many tuples, so one suffix serves all of them.
///
/// A component that the claim declares with the same name and type has the claim's value. The others
/// range over their domains. A [Timed] lemma holds from the start, so it may range over packets.
public record EventualFact(TransitionSystem system, TemporalClaim lemma, TemporalClaim claim) {

    public EventualFact {
        if (!lemma.type().is(Timed.class)
                && lemma.type().components().stream()
                        .anyMatch(Component.Packets.class::isInstance)) {
            throw new UnsupportedConstructException(
                    "a Packet component in the lemma or assumption " + lemma.type().name(),
                    "New packets have no common point from which it holds. Use Packets.");
        }
    }

    String name() {
        return lemma.type().name();
    }

    boolean isAssumed() {
        return lemma.type().record().isAnnotationPresent(Assumed.class);
    }

    /// Returns false for a fact that concerns only the bounds.
    boolean readsState() {
        return !lemma.type().components().stream().allMatch(Component.TheBounds.class::isInstance);
    }

    /// Returns true for a lemma that holds only again and again, and so is no eventual fact.
    boolean recurs() {
        return lemma.type().is(Recurs.class);
    }

    /// Returns true for a lemma that holds only for some value of an unknown.
    boolean chooses() {
        return lemma.type().is(Chooses.class);
    }

    boolean readsPackets() {
        return lemma.type().components().stream()
                .anyMatch(it ->
                        it instanceof Component.AllPackets || it instanceof Component.AllCopies);
    }

    Term holdsIn(SymbolicState state) {
        assert !recurs();
        return holdsFor(chooses() ? oneTupleIn(state, Optional.empty()) : rangesIn(state));
    }

    /// Returns the condition of a lemma that [#recurs].
    ///
    /// @param host the value of the lemma's hosts that the claim does not declare
    Term recursIn(SymbolicState state, Optional<Value> host) {
        assert recurs();
        return holdsFor(oneTupleIn(state, host));
    }

    /// Two tuples need not hold at the same moments, or for the same choice.
    private List<SymbolicCollection> oneTupleIn(SymbolicState state, Optional<Value> host) {
        var ranges = rangesIn(state);
        var declarations = Records.components(lemma.type().record());
        for (int i = 0; i < ranges.size(); i++) {
            var component = lemma.type().components().get(i);
            var name = declarations.get(i).getName();
            boolean isHost = component instanceof Component.Hosts;
            if (!(isHost || component instanceof Component.Values)
                    || claim.valueOf(name, component, state).isPresent()) {
                continue;
            }
            if (!isHost || host.isEmpty()) {
                throw Mistake.malformed(
                        claim.type().record(),
                        "%s can use %s for only one value of its component %s"
                                .formatted(claim.type().name(), name(), name),
                        "Declare a component with that name and type in the claim too.");
            }
            ranges.set(i, ranges.get(i).filter(it -> Equality.of(it.field(0), host.get())));
        }
        return ranges;
    }

    private Term holdsFor(List<SymbolicCollection> ranges) {
        var type = lemma.type().record();
        var holds =
                Failures.ignored(() ->
                        Terms.implies(
                                system.domains().enables(type),
                                system.domains()
                                        .instancesOf(type, ranges)
                                        .allMatch(lemma::isSettled)));
        return isAssumed() ? Chosen.requireNoLoop(holds, "the assumption " + name()) : holds;
    }

    /// Returns formulas that mention the bounds which keep the parameters of a lemma finite.
    List<Term> domainsIn(SymbolicState state) {
        var domains = new ArrayList<Term>();
        var ranges = rangesIn(state);
        for (int i = 0; i < ranges.size(); i++) {
            if (!isAssumed() && lemma.type().components().get(i) instanceof Component.Values) {
                domains.add(Failures.ignored(ranges.get(i)::size));
            }
        }
        return domains;
    }

    private List<SymbolicCollection> rangesIn(SymbolicState state) {
        var type = lemma.type();
        var ranges = new ArrayList<SymbolicCollection>();
        for (var declaration : Records.components(type.record())) {
            var component = type.components().get(ranges.size());
            // An induction hypothesis concerns all tuples, and the claim's packet may be gone.
            boolean isShared = !lemma.equals(claim) && !(component instanceof Component.Packets);
            ranges.add(
                    claim.valueOf(declaration.getName(), component, state)
                            .filter(_ -> isShared)
                            .map(SymbolicCollection::of)
                            .orElseGet(
                                    () -> SymbolicClaim.rangeOf(system, type, component, state)));
        }
        return ranges;
    }
}
