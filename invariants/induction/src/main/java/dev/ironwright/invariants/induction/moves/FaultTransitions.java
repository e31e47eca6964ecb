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
record FaultTransitions(
        StateSpace space, WorkLimit workLimit, Consumer<LocalTransition> transitionSink) {
    static final String CRASH_LABEL = "(crash)";
    static final String DUPLICATION_LABEL = "(packet duplicated)";
    static final String ENVIRONMENT_LABEL = "(environment)";

    private static final ImmutableIntArray NO_IDS = ImmutableIntArray.of();

    static List<String> faultActionNames(Setup setup) {
        var faults = setup.faults();
        boolean isNonDuplicating = setup.network().consumes();
        var actionNames = new ArrayList<String>();
        if (setup.network().loses()
                || isNonDuplicating && faults.drops() + faults.partitions() > 0) {
            actionNames.add(TransitionSet.PACKET_LOSS_LABEL);
        }
        if (isNonDuplicating && faults.duplicates() > 0) {
            actionNames.add(DUPLICATION_LABEL);
        }
        if (faults.crashes().stream().anyMatch(crashes -> crashes.most() > 0)) {
            actionNames.add(CRASH_LABEL);
        }
        if (actionNames.contains(CRASH_LABEL)
                || faults.partitions() > 0
                || faults.clocks().isPresent()) {
            actionNames.add(ENVIRONMENT_LABEL);
        }
        return actionNames;
    }

    void generateTransitions() {
        var network = space.instance().setup().network();
        if (network.loses()) {
            space.packetFactIds()
                    .forEach(packetId ->
                            addTransition(packetLossSignature(packetId, NO_IDS), NO_IDS, NO_IDS));
        }
        if (space.environmentSlot() < 0) {
            return;
        }
        var environmentRules = new Environments(space.instance());
        var environmentSlots = ImmutableIntArray.of(space.environmentSlot());
        for (int factId : space.factIdsOf(space.environmentSlot()).toArray()) {
            var currentEnvironment = (Environment) space.valueOfFact(factId);
            for (var environmentChange : environmentRules.after(currentEnvironment)) {
                addTransition(
                        new TransitionSignature(
                                ENVIRONMENT_LABEL,
                                environmentChange.step(),
                                environmentSlots,
                                -1,
                                false,
                                NO_IDS,
                                false),
                        factId,
                        environmentChange.after());
            }
            for (int hostIndex = 0; hostIndex < space.hostCount(); hostIndex++) {
                var hostId = space.instance().hosts().get(hostIndex);
                if (StateSpace.mayCrash(currentEnvironment, hostId)) {
                    addCrashTransitions(
                            hostIndex,
                            factId,
                            Objects.requireNonNull(environmentRules.crashing().get(hostId.role())));
                }
            }
            if (network.consumes()) {
                space.packetFactIds().forEach(packetId -> addChannelFaults(packetId, factId));
            }
        }
    }

    private TransitionSignature packetLossSignature(int packetId, ImmutableIntArray slots) {
        var step = new Step.Drop(space.packetOfFact(packetId), 0);
        return new TransitionSignature(
                TransitionSet.PACKET_LOSS_LABEL, step, slots, packetId, true, NO_IDS, false);
    }

    private void addChannelFaults(int packetId, int factId) {
        var currentEnvironment = (Environment) space.valueOfFact(factId);
        var environmentSlots = ImmutableIntArray.of(space.environmentSlot());
        var packet = space.packetOfFact(packetId);
        if (!space.instance().setup().network().loses()) {
            if (!currentEnvironment.connects(packet.source(), packet.destination())) {
                addTransition(
                        packetLossSignature(packetId, environmentSlots),
                        factId,
                        currentEnvironment);
            } else if (currentEnvironment.left().drops() > 0) {
                addTransition(
                        packetLossSignature(packetId, environmentSlots),
                        factId,
                        Environments.dropped(currentEnvironment));
            }
        }
        if (currentEnvironment.left().duplicates() > 0) {
            var step = new Step.Duplicate(packet, 0);
            var duplicatedPacketIds = ImmutableIntArray.of(packetId);
            addTransition(
                    new TransitionSignature(
                            DUPLICATION_LABEL,
                            step,
                            environmentSlots,
                            packetId,
                            false,
                            duplicatedPacketIds,
                            false),
                    factId,
                    Environments.doubled(currentEnvironment));
        }
    }

    private <H> void addCrashTransitions(
            int hostIndex, int environmentFactId, Faults.Crashes<H> crashes) {
        workLimit.chargeEvaluations(space.domainSize(hostIndex));
        var hostId = space.instance().hosts().get(hostIndex);
        var slots = ImmutableIntArray.of(hostIndex, space.environmentSlot());
        int crashedEnvironmentFact =
                environmentFactId(
                        Environments.crashed(
                                (Environment) space.valueOfFact(environmentFactId), hostId));
        for (int factId : space.factIdsOf(hostIndex).toArray()) {
            var factsBefore = ImmutableIntArray.of(factId, environmentFactId);
            var state = crashes.state().cast(space.valueOfFact(factId));
            var evaluation =
                    StepEvaluation.evaluate(
                            () -> Mistake.Site.of(crashes.state(), CRASH_LABEL),
                            () ->
                                    Outcome.oneOf(
                                            crashes.outcomes(state).stream()
                                                    .map(Outcome::to)
                                                    .toList()));
            if (!(evaluation.outcome().orElse(null)
                    instanceof Outcome.OneOf<?>(var crashOutcomes))) {
                addOutOfDomainCrash(
                        hostId,
                        slots,
                        factsBefore,
                        new DomainViolation(evaluation.failureDescription(), List.of()));
                continue;
            }
            for (var crashOutcome : crashOutcomes) {
                Object nextState = crashOutcome.next();
                if (space.factIdOf(hostIndex, nextState) < 0) {
                    addOutOfDomainCrash(
                            hostId,
                            slots,
                            factsBefore,
                            new DomainViolation(
                                    "the next state is " + nextState, List.of(nextState)));
                } else {
                    var signature =
                            new TransitionSignature(
                                    CRASH_LABEL,
                                    new Step.Crash(hostId),
                                    slots,
                                    -1,
                                    false,
                                    NO_IDS,
                                    false);
                    addTransition(
                            signature,
                            factsBefore,
                            ImmutableIntArray.of(
                                    space.factIdOf(hostIndex, nextState), crashedEnvironmentFact));
                }
            }
        }
    }

    private void addOutOfDomainCrash(
            HostId hostId,
            ImmutableIntArray slots,
            ImmutableIntArray factsBefore,
            DomainViolation domainViolation) {
        var signature =
                new TransitionSignature(
                        CRASH_LABEL, new Step.Crash(hostId), slots, -1, false, NO_IDS, true);
        transitionSink.accept(
                new LocalTransition(
                        signature,
                        factsBefore,
                        factsBefore,
                        Formula.TRUE,
                        Optional.of(domainViolation)));
    }

    private int environmentFactId(Environment environment) {
        int factId = space.factIdOf(space.environmentSlot(), environment);
        assert factId >= 0 : "the enumeration of environments omits " + environment;
        return factId;
    }

    private void addTransition(
            TransitionSignature signature, int factIdBefore, Environment environmentAfter) {
        addTransition(
                signature,
                ImmutableIntArray.of(factIdBefore),
                ImmutableIntArray.of(environmentFactId(environmentAfter)));
    }

    private void addTransition(
            TransitionSignature signature,
            ImmutableIntArray factsBefore,
            ImmutableIntArray factsAfter) {
        transitionSink.accept(
                new LocalTransition(
                        signature, factsBefore, factsAfter, Formula.TRUE, Optional.empty()));
    }
}
