package dev.ironwright.invariants.scenario;

import static java.util.stream.Collectors.joining;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.internal.ModelArgument;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Records;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Writes an execution as the lines of a scenario.
final class ScenarioWriter {

    private final SuccessorGenerator stepper;
    private final StepPatternWriter stepPatternWriter;

    ScenarioWriter(Instance modelInstance) {
        this(modelInstance, new SuccessorGenerator(modelInstance));
    }

    ScenarioWriter(Instance modelInstance, SuccessorGenerator stepper) {
        this.stepper = stepper;
        stepPatternWriter = new StepPatternWriter(modelInstance);
    }

    /// Returns the `start:` lines, if the model has several initial states, and a line for
    /// each step.
    List<ScenarioLine> scenarioLinesOf(Trace trace) {
        var lines = new ArrayList<ScenarioLine>();
        startAssertions(trace.initial())
                .forEach(it -> lines.add(new ScenarioLine.StartLine(0, it)));
        lines.addAll(stepLinesOf(trace));
        return lines;
    }

    /// Returns a line for each step.
    List<ScenarioLine> stepLinesOf(Trace trace) {
        var lines = new ArrayList<ScenarioLine>();
        var state = trace.initial();
        for (var transition : trace.transitions()) {
            var stepPattern = stepPatternWriter.patternFor(transition, stepper.successors(state));
            lines.add(new ScenarioLine.StepLine(0, stepPattern));
            state = transition.after();
        }
        return lines;
    }

    /// Returns, for each initial state, the `start:` lines that distinguish it from the
    /// others.
    List<String> startLinesFor(List<GlobalState> initialStates) {
        return initialStates.stream()
                .map(state ->
                        startAssertions(state).stream()
                                .map(assertion -> "start: " + assertion)
                                .collect(joining("   ")))
                .toList();
    }

    /// Returns assertions whose conjunction holds in this initial state and in no other.
    private List<Assertion.StateAssertion> startAssertions(GlobalState initialState) {
        var choices = stepper.initialChoices();
        if (!choices.areMany()) {
            return distinguish(initialState, stepper.initialStates());
        }
        var assertions = new ArrayList<Assertion.StateAssertion>();
        for (var alternatives : choices.parts()) {
            alternatives.stream()
                    .filter(it -> InitialParts.isPartOf(it, initialState))
                    .findFirst()
                    .ifPresent(it -> assertions.addAll(distinguish(it, alternatives)));
        }
        return assertions;
    }

    private static List<Assertion.StateAssertion> distinguish(
            GlobalState initialState, List<GlobalState> alternatives) {
        var otherInitialStates = new ArrayList<>(alternatives);
        otherInitialStates.remove(initialState);
        var chosenAssertions = new ArrayList<Assertion.StateAssertion>();
        for (var assertion : candidateAssertions(initialState, alternatives)) {
            Predicate<GlobalState> isExcluded =
                    otherState -> assertion.failureMessage(otherState).isPresent();
            if (otherInitialStates.stream().anyMatch(isExcluded)) {
                otherInitialStates.removeIf(isExcluded);
                chosenAssertions.add(assertion);
            }
        }
        return chosenAssertions;
    }

    /// Returns all assertions that could distinguish an initial state from the others.
    private static List<Assertion.StateAssertion> candidateAssertions(
            GlobalState state, List<GlobalState> alternatives) {
        var candidateAssertions = new ArrayList<Assertion.StateAssertion>();
        state.hosts()
                .forEach(hostState ->
                        candidateAssertions.addAll(
                                fieldAssertions(hostState.id().toString(), hostState.state())));
        state.shared()
                .ifPresent(sharedState ->
                        candidateAssertions.addAll(fieldAssertions("shared", sharedState)));
        state.network()
                .forEach(packet ->
                        candidateAssertions.add(
                                new Assertion.PacketInFlight(
                                        PacketPattern.exactPatternOf(packet))));
        alternatives.stream()
                .flatMap(otherState -> otherState.network().stream())
                .distinct()
                .filter(packet -> !state.network().contains(packet))
                .forEach(packet ->
                        candidateAssertions.add(
                                new Assertion.NoPacketInFlight(
                                        PacketPattern.exactPatternOf(packet))));
        return candidateAssertions;
    }

    private static List<Assertion.StateAssertion> fieldAssertions(String path, Object value) {
        return value instanceof Record record
                ? Records.components(record.getClass()).stream()
                        .map(component ->
                                equalityAssertion(
                                        path + "." + component.getName(),
                                        Records.get(component, record)))
                        .toList()
                : List.of(equalityAssertion(path, value));
    }

    private static Assertion.StateAssertion equalityAssertion(String path, Object value) {
        return new Assertion.FieldComparison(
                new FieldCondition(
                        path,
                        FieldCondition.ComparisonOperator.IS,
                        ValuePattern.exactPatternOf(value)));
    }

    /// Returns the bounds that differ from the defaults, or all bounds for a variant, which
    /// has its own defaults.
    static Map<String, String> nonDefaultSettings(String modelName, Instance modelInstance) {
        boolean isVariant = ModelArgument.parse(modelName).variantName().isPresent();
        var boundSettings = new LinkedHashMap<String, String>();
        var boundValues = modelInstance.model().bounds().values(modelInstance.bounds());
        for (var bound : modelInstance.model().bounds().bounds()) {
            var value = boundValues.get(bound.name());
            if (value != null && (isVariant || !value.equals(bound.parse(bound.initial())))) {
                boundSettings.put(bound.name(), BoundsType.setting(value));
            }
        }
        return boundSettings;
    }

    /// Returns the instance's network if it differs from the protocol's default.
    static Optional<Network> nonDefaultNetwork(Instance modelInstance) {
        var network = modelInstance.setup().network();
        try {
            var defaultNetwork =
                    modelInstance
                            .model()
                            .within(BoundsType.settingsOf(modelInstance.bounds()), Optional.empty())
                            .setup()
                            .network();
            return network == defaultNetwork ? Optional.empty() : Optional.of(network);
        } catch (MistakeException _) {
            // Some settings, such as a capacity, are valid only on the network that was chosen.
            return Optional.of(network);
        }
    }
}
