package dev.ironwright.invariants.induction.moves;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.environment.Environments;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Mistake;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/// Generates the transitions of the environment: packet loss, faults and clock ticks.
record FaultMoves(StateSpace space, WorkLimit work, Consumer<LocalTransition> out) {
    static final String CRASH = "(crash)";
    static final String DUPLICATION = "(packet duplicated)";
    static final String ENVIRONMENT = "(environment)";

    private static final ImmutableIntArray EMPTY = ImmutableIntArray.of();

    static List<String> names(Setup setup) {
        var faults = setup.faults();
        boolean consumes = setup.network().consumes();
        var names = new ArrayList<String>();
        if (setup.network().loses() || consumes && faults.drops() + faults.partitions() > 0) {
            names.add(TransitionSet.LOSS);
        }
        if (consumes && faults.duplicates() > 0) {
            names.add(DUPLICATION);
        }
        if (faults.crashes().stream().anyMatch(each -> each.most() > 0)) {
            names.add(CRASH);
        }
        if (names.contains(CRASH) || faults.partitions() > 0 || faults.clocks().isPresent()) {
            names.add(ENVIRONMENT);
        }
        return names;
    }

    void generate() {
        var network = space.instance().setup().network();
        if (network.loses()) {
            space.packets()
                    .forEach(packet -> add(packetLossSignature(packet, EMPTY), EMPTY, EMPTY));
        }
        if (space.environmentSlot() < 0) {
            return;
        }
        var environmentRules = new Environments(space.instance());
        var slot = ImmutableIntArray.of(space.environmentSlot());
        for (int fact : space.factsOf(space.environmentSlot()).toArray()) {
            var current = (Environment) space.value(fact);
            for (var next : environmentRules.after(current)) {
                add(
                        new TransitionSignature(
                                ENVIRONMENT, next.step(), slot, -1, false, EMPTY, false),
                        fact,
                        next.after());
            }
            for (int host = 0; host < space.hosts(); host++) {
                var id = space.instance().hosts().get(host);
                if (StateSpace.mayCrash(current, id)) {
                    addCrashTransitions(
                            host,
                            fact,
                            Objects.requireNonNull(environmentRules.crashing().get(id.role())));
                }
            }
            if (network.consumes()) {
                space.packets().forEach(packet -> addChannelFaults(packet, fact));
            }
        }
    }

    private TransitionSignature packetLossSignature(int packet, ImmutableIntArray slots) {
        var step = new Step.Drop(space.packet(packet), 0);
        return new TransitionSignature(TransitionSet.LOSS, step, slots, packet, true, EMPTY, false);
    }

    private void addChannelFaults(int packet, int fact) {
        var current = (Environment) space.value(fact);
        var slot = ImmutableIntArray.of(space.environmentSlot());
        var value = space.packet(packet);
        if (!space.instance().setup().network().loses()) {
            if (!current.connects(value.source(), value.destination())) {
                add(packetLossSignature(packet, slot), fact, current);
            } else if (current.left().drops() > 0) {
                add(packetLossSignature(packet, slot), fact, Environments.dropped(current));
            }
        }
        if (current.left().duplicates() > 0) {
            var step = new Step.Duplicate(value, 0);
            var copy = ImmutableIntArray.of(packet);
            add(
                    new TransitionSignature(DUPLICATION, step, slot, packet, false, copy, false),
                    fact,
                    Environments.doubled(current));
        }
    }

    private <H> void addCrashTransitions(int host, int environment, Faults.Crashes<H> crashes) {
        work.charge(space.size(host));
        var id = space.instance().hosts().get(host);
        var slots = ImmutableIntArray.of(host, space.environmentSlot());
        int crashedEnvironmentFact =
                id(Environments.crashed((Environment) space.value(environment), id));
        for (int fact : space.factsOf(host).toArray()) {
            var before = ImmutableIntArray.of(fact, environment);
            var state = crashes.state().cast(space.value(fact));
            var evaluation =
                    StepReply.of(
                            () -> Mistake.Site.of(crashes.state(), CRASH),
                            () ->
                                    Outcome.oneOf(
                                            crashes.outcomes(state).stream()
                                                    .map(Outcome::to)
                                                    .toList()));
            if (!(evaluation.outcome().orElse(null)
                    instanceof Outcome.OneOf<?>(var crashOutcomes))) {
                addOutOfDomainCrash(id, slots, before, new Escape(evaluation.failure(), List.of()));
                continue;
            }
            for (var crashOutcome : crashOutcomes) {
                Object next = crashOutcome.next();
                if (space.id(host, next) < 0) {
                    addOutOfDomainCrash(
                            id,
                            slots,
                            before,
                            new Escape("the next state is " + next, List.of(next)));
                } else {
                    var label =
                            new TransitionSignature(
                                    CRASH, new Step.Crash(id), slots, -1, false, EMPTY, false);
                    add(
                            label,
                            before,
                            ImmutableIntArray.of(space.id(host, next), crashedEnvironmentFact));
                }
            }
        }
    }

    private void addOutOfDomainCrash(
            HostId id, ImmutableIntArray slots, ImmutableIntArray before, Escape escape) {
        var label =
                new TransitionSignature(CRASH, new Step.Crash(id), slots, -1, false, EMPTY, true);
        out.accept(new LocalTransition(label, before, before, Formula.TRUE, Optional.of(escape)));
    }

    private int id(Environment environment) {
        return space.id(space.environmentSlot(), environment);
    }

    private void add(TransitionSignature label, int before, Environment after) {
        add(label, ImmutableIntArray.of(before), ImmutableIntArray.of(id(after)));
    }

    private void add(TransitionSignature label, ImmutableIntArray before, ImmutableIntArray after) {
        out.accept(new LocalTransition(label, before, after, Formula.TRUE, Optional.empty()));
    }
}
