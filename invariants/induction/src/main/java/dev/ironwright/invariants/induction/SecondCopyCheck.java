package dev.ironwright.invariants.induction;

import dev.ironwright.explorer.search.Stepper;
import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.induction.counterexample.Reach;
import dev.ironwright.invariants.induction.domain.StateSpace;

import java.time.Duration;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Determines the message types for which a non-duplicating network never contains two
/// identical packets. This is established either by induction or by exploring all reachable
/// states.
final class SecondCopyCheck {

    private final StateSpace space;
    private final List<String> actions;
    private final Map<Class<?>, PacketCopyBound.Most> known = new LinkedHashMap<>();

    SecondCopyCheck(StateSpace space) {
        this.space = space;
        actions = space.instance().model().actions().stream().map(a -> a.name()).toList();
        for (var state : new Stepper(space.instance()).initial()) {
            var seen = new HashSet<Object>();
            for (var packet : state.network()) {
                if (!seen.add(packet)) {
                    known.put(
                            packet.message().getClass(),
                            new PacketCopyBound.Most.Any("an initial state has two copies"));
                }
            }
        }
    }

    private boolean consumes() {
        return space.instance().setup().network().consumes();
    }

    /// Asks of every kind of packets of which it is not known yet.
    ///
    /// @param whole true when nothing more will be assumed
    void ask(BreakingSteps assumed, boolean whole, TimeBudget budget, Duration most) {
        if (!consumes()) {
            return;
        }
        for (var kind : space.kinds()) {
            if (!known.containsKey(kind)) {
                ask(kind, assumed, whole, budget.part(most));
            }
        }
    }

    private void ask(Class<?> kind, BreakingSteps assumed, boolean whole, TimeBudget part) {
        for (var action : actions) {
            var search = assumed.search(part);
            boolean done =
                    HangGuard.within(
                            part,
                            () -> {
                                assumed.copying(action, kind, search);
                                search.end();
                            });
            if (search.found().isPresent()) {
                if (whole) {
                    known.put(
                            kind,
                            new PacketCopyBound.Most.Any(
                                    action + " may resend the packet while it is in flight"));
                }
                return;
            }
            if (!done || search.isUndecided()) {
                return;
            }
        }
        known.put(kind, new PacketCopyBound.Most.One());
    }

    /// Notes what the reachable states say.
    void explored(Class<?> kind, Reach secondCopy) {
        known.put(
                kind,
                switch (secondCopy) {
                    case Reach.Reachable _ ->
                            new PacketCopyBound.Most.Any("a reachable state has two copies");
                    case Reach.Unreachable(long states) ->
                            new PacketCopyBound.Most.OneWhereExplored(states);
                    case Reach.Unknown(var why) ->
                            new PacketCopyBound.Most.Any(
                                    "not all reachable states were explored: " + why);
                });
    }

    /// True when nothing is left to ask.
    boolean isDone() {
        return !consumes() || known.keySet().containsAll(space.kinds());
    }

    boolean isKnown(int packet) {
        return known.containsKey(kind(packet));
    }

    Class<?> kind(int packet) {
        return space.packet(packet).message().getClass();
    }

    /// The packets of which there is never a second copy.
    BitSet single() {
        var all = new BitSet();
        for (int packet = 0; packet < space.packetCount(); packet++) {
            var most = known.get(kind(packet));
            if (most != null && !(most instanceof PacketCopyBound.Most.Any)) {
                all.set(packet);
            }
        }
        return all;
    }

    /// What is known of each kind.
    List<PacketCopyBound> all() {
        if (!consumes()) {
            return List.of();
        }
        var unknown = new PacketCopyBound.Most.Any("the check for duplicates did not finish");
        return space.kinds().stream()
                .map(kind ->
                        new PacketCopyBound(
                                kind.getSimpleName(), known.getOrDefault(kind, unknown)))
                .toList();
    }
}
