package dev.ironwright.invariants.scenario;

import static java.util.stream.Collectors.joining;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.Stepper;
import dev.ironwright.protocols.Network;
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

    private final Stepper stepper;
    private final StepPatternWriter writer;

    ScenarioWriter(Instance instance) {
        stepper = new Stepper(instance);
        writer = new StepPatternWriter(instance);
    }

    /// Returns the `start:` lines, if the model has several initial states, and a line for
    /// each step.
    List<Line> lines(Trace trace) {
        var lines = new ArrayList<Line>();
        startAssertions(trace.initial()).forEach(it -> lines.add(new Line.Start(0, it)));
        lines.addAll(steps(trace));
        return lines;
    }

    /// Returns a line for each step.
    List<Line> steps(Trace trace) {
        var lines = new ArrayList<Line>();
        var state = trace.initial();
        for (var transition : trace.transitions()) {
            var stepPattern = writer.write(transition, stepper.successors(state));
            lines.add(new Line.Play(0, stepPattern));
            state = transition.after();
        }
        return lines;
    }

    /// Returns, for each initial state, the `start:` lines that distinguish it from the
    /// others.
    List<String> startsOf(List<GlobalState> states) {
        return states.stream()
                .map(state ->
                        startAssertions(state).stream()
                                .map(each -> "start: " + each)
                                .collect(joining("   ")))
                .toList();
    }

    /// Returns assertions whose conjunction holds in this initial state and in no other.
    private List<Assertion.OfState> startAssertions(GlobalState initial) {
        var otherInitialStates = new ArrayList<>(stepper.initial());
        otherInitialStates.remove(initial);
        var chosenAssertions = new ArrayList<Assertion.OfState>();
        for (var each : candidateAssertions(initial)) {
            Predicate<GlobalState> isExcluded = other -> each.failure(other).isPresent();
            if (otherInitialStates.stream().anyMatch(isExcluded)) {
                otherInitialStates.removeIf(isExcluded);
                chosenAssertions.add(each);
            }
        }
        return chosenAssertions;
    }

    /// Returns all assertions that could distinguish an initial state from the others.
    private List<Assertion.OfState> candidateAssertions(GlobalState state) {
        var candidates = new ArrayList<Assertion.OfState>();
        state.hosts()
                .forEach(at -> candidates.addAll(fieldAssertions(at.id().toString(), at.state())));
        state.shared().ifPresent(shared -> candidates.addAll(fieldAssertions("shared", shared)));
        state.network()
                .forEach(packet ->
                        candidates.add(new Assertion.InNetwork(PacketPattern.of(packet))));
        stepper.initial().stream()
                .flatMap(other -> other.network().stream())
                .distinct()
                .filter(packet -> !state.network().contains(packet))
                .forEach(packet ->
                        candidates.add(new Assertion.NotInNetwork(PacketPattern.of(packet))));
        return candidates;
    }

    private static List<Assertion.OfState> fieldAssertions(String path, Object value) {
        return value instanceof Record record
                ? Records.components(record.getClass()).stream()
                        .map(c ->
                                equalityAssertion(path + "." + c.getName(), Records.get(c, record)))
                        .toList()
                : List.of(equalityAssertion(path, value));
    }

    private static Assertion.OfState equalityAssertion(String path, Object value) {
        return new Assertion.That(
                new Condition(path, Condition.Comparison.IS, ValuePattern.of(value)));
    }

    /// Returns the bounds that differ from the defaults, or all bounds for a variant, which
    /// has its own defaults.
    static Map<String, String> settings(String model, Instance instance) {
        var settings = new LinkedHashMap<String, String>();
        var values = instance.model().bounds().values(instance.bounds());
        for (var bound : instance.model().bounds().bounds()) {
            var value = values.get(bound.name());
            if (value != null
                    && (model.contains(":") || !value.equals(bound.parse(bound.initial())))) {
                settings.put(bound.name(), BoundsType.setting(value));
            }
        }
        return settings;
    }

    /// Returns the instance's network if it differs from the protocol's default.
    static Optional<Network> network(Instance instance) {
        var network = instance.setup().network();
        try {
            var defaultNetwork =
                    instance.model()
                            .within(allSettings(instance), Optional.empty())
                            .setup()
                            .network();
            return network == defaultNetwork ? Optional.empty() : Optional.of(network);
        } catch (MistakeException _) {
            // Some settings, such as a capacity, are valid only on the network that was chosen.
            return Optional.of(network);
        }
    }

    private static Map<String, String> allSettings(Instance instance) {
        var settings = new LinkedHashMap<String, String>();
        instance.model()
                .bounds()
                .values(instance.bounds())
                .forEach((name, value) -> settings.put(name, BoundsType.setting(value)));
        return settings;
    }
}
