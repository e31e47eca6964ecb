package dev.ironwright.invariants.induction.symbolic;

import dev.ironwright.explorer.steps.ModelInvoker;
import dev.ironwright.invariants.claims.packets.ImmutabilityChecker;
import dev.ironwright.invariants.induction.domain.PacketGroup;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Local;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Creates [Hosts], `Packets` and `Inbox` values that stand for their contents in every state,
/// and evaluates model code on them. An instance is confined to the thread that created it.
public final class SymbolicInputs {
    final StateSpace space;
    final PathExplorer paths = new PathExplorer();
    final ImmutabilityChecker immutability;
    private final boolean allowsIteration;

    /// @param allowsIteration whether an operation other than a search enumerates the elements
    ///   that pass the preceding filters, instead of ending the evaluation
    @SuppressWarnings("ReferenceEquality")
    public SymbolicInputs(StateSpace space, boolean allowsIteration) {
        this.space = space;
        this.allowsIteration = allowsIteration;
        var bounds = space.instance().bounds();
        immutability =
                new ImmutabilityChecker(value ->
                        value == bounds
                                || value instanceof HostId
                                || value instanceof Local
                                || value instanceof ModelInvoker
                                || value instanceof SymbolicList
                                || value instanceof SymbolicSet);
    }

    /// Returns the `Packets` or `Inbox` of a group.
    public Object packets(PacketGroup group) {
        boolean hasFixedOrder = !space.instance().setup().network().ordered();
        return group.toModelCollection(
                new SymbolicList(
                        SymbolicSequence.of(
                                this,
                                group.packetFactIds().stream(),
                                allowsIteration && hasFixedOrder)));
    }

    /// Returns the [Hosts] with these indices.
    public Hosts<?> hosts(IntStream hostIndices) {
        List<?> list =
                new SymbolicList(
                        SymbolicSequence.of(
                                this, hostIndices.flatMap(space::factIdsOf), allowsIteration));
        @SuppressWarnings("unchecked")
        var hosts = (List<At<Object>>) list;
        return new Hosts<>(hosts);
    }

    /// Returns each result of some code, with the condition under which the code returns it.
    ///
    /// @param code deterministic code that does not throw
    /// @return empty if the code uses an unsupported operation, or needs more than `maxWork`
    public <R> Optional<Map<R, Formula>> evaluate(Supplier<R> code, long maxWork) {
        return paths.tryExplore(code, maxWork);
    }

    /// Returns the work done so far, in evaluations of a predicate.
    public long work() {
        return paths.work();
    }
}
