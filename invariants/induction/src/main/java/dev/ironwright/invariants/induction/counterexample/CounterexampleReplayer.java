package dev.ironwright.invariants.induction.counterexample;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.induction.domain.GlobalStateConverter;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.moves.FactStep;
import dev.ironwright.protocols.model.MistakeException;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Confirms the solver's counterexamples by executing the model itself.
public final class CounterexampleReplayer {
    private final GlobalStateConverter stateConverter;
    private final SuccessorGenerator stepper;
    private final StateClaims claims;

    public CounterexampleReplayer(StateSpace stateSpace) {
        stateConverter = new GlobalStateConverter(stateSpace);
        stepper = new SuccessorGenerator(stateSpace.instance());
        claims = new StateClaims(stateSpace.instance());
    }

    public GlobalState stateBefore(FactStep solverStep) {
        return stateConverter.toGlobalState(
                solverStep.stateBefore(),
                solverStep.transition().map(it -> it.signature().receivedFactId()).orElse(-1));
    }

    /// Returns a step as the solver sees it, without executing it.
    public Trace toTrace(FactStep solverStep) {
        var transition =
                solverStep
                        .stateAfter()
                        .map(factsAfter ->
                                new Trace.Transition(
                                        solverStep.transition().orElseThrow().signature().step(),
                                        stateConverter.toGlobalState(factsAfter, -1)));
        return new Trace(stateBefore(solverStep), transition.stream().toList());
    }

    /// Returns the claims among `claimNames` that are false in a state. If some claim throws,
    /// any of them may be the one, so all are returned.
    public List<String> violatedClaims(GlobalState state, List<String> claimNames) {
        try {
            var violatedNames =
                    claims.violations(new Trace(state, List.of())).stream()
                            .map(StateClaims.Violation::property);
            var falseClaims =
                    Stream.concat(violatedNames, claims.leavingOut(state).stream()).toList();
            return claimNames.stream().filter(falseClaims::contains).toList();
        } catch (MistakeException _) {
            return claimNames;
        }
    }

    /// Returns the counterexample to a claim, or nothing if the model cannot take the step, because
    /// of a channel's capacity for example.
    public Optional<Counterexample> confirm(FactStep solverStep, String claimName) {
        var stateBefore = stateBefore(solverStep);
        if (solverStep.domainViolation().isPresent()) {
            var stepText = describe(solverStep.transition().orElseThrow().signature().step());
            var explanation = stepText + ": " + solverStep.domainViolation().get().description();
            return Optional.of(
                    Counterexample.of(
                            new Trace(stateBefore, List.of()),
                            Optional.empty(),
                            Optional.of(explanation)));
        }
        try {
            var candidateTraces =
                    solverStep
                            .transition()
                            .map(move ->
                                    stepper.successors(stateBefore).stream()
                                            .filter(transition ->
                                                    isSameStep(
                                                            transition.step(),
                                                            move.signature().step()))
                                            .map(transition ->
                                                    new Trace(stateBefore, List.of(transition))))
                            .orElseGet(() -> Stream.of(new Trace(stateBefore, List.of())));
            return candidateTraces
                    .flatMap(trace -> counterexampleIfViolated(trace, claimName).stream())
                    .findFirst();
        } catch (MistakeException e) {
            var explanation = Optional.of(e.mistake().what());
            return Optional.of(
                    Counterexample.of(toTrace(solverStep), Optional.empty(), explanation));
        }
    }

    /// Returns the end of a trace as a counterexample, if it violates a claim.
    public Optional<Counterexample> counterexampleIfViolated(Trace trace, String claimName) {
        return claims.violations(trace).stream()
                .filter(violation -> violation.property().equals(claimName))
                .findFirst()
                .map(it -> Counterexample.of(trace, Optional.of(it.tuple()), Optional.empty()));
    }

    private static boolean isSameStep(Step firstStep, Step secondStep) {
        return switch (firstStep) {
            case Step.Drop(var packet, var _) ->
                    secondStep instanceof Step.Drop dropStep && dropStep.packet().equals(packet);
            case Step.Duplicate(var packet, var _) ->
                    secondStep instanceof Step.Duplicate duplicateStep
                            && duplicateStep.packet().equals(packet);
            default -> firstStep.equals(secondStep);
        };
    }

    private static String describe(Step step) {
        return switch (step) {
            case Step.Taken(var host, var action, var receivedPacket, var _) ->
                    host + " " + action + receivedPacket.map(packet -> " " + packet).orElse("");
            case Step.Shared(var action) -> action.toString();
            case Step.Environmental environmentStep -> environmentStep.words();
        };
    }
}
