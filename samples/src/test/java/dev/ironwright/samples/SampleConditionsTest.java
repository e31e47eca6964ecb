package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.scenario.Assertion;
import dev.ironwright.invariants.scenario.ConditionChecker;
import dev.ironwright.invariants.scenario.FieldCondition;
import dev.ironwright.invariants.scenario.PacketPattern;
import dev.ironwright.invariants.scenario.ValuePattern;
import dev.ironwright.protocols.Ghosts;
import dev.ironwright.protocols.loader.Library;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Tests the type check of conditions against the values that the built-in models produce.
@Tag("extended")
class SampleConditionsTest {
    static Stream<String> models() {
        return Library.builtIn().entries().stream().map(Library.Entry::name);
    }

    @ParameterizedTest
    @MethodSource("models")
    void everyValueOfAWalkIsAcceptedAndAnUnknownMessageIsNot(String name) {
        var instance = Loader.load(name).model().within(Map.of(), Optional.empty());
        var stepper = new SuccessorGenerator(instance);
        var initial = stepper.initialCandidates(_ -> true).findFirst().orElseThrow();
        var random = Seeds.random(1);
        var conditions = new LinkedHashSet<>(conditionsOf(initial));
        var state = initial;
        for (int i = 0; i < 25; i++) {
            var transitions = stepper.successors(state);
            if (!transitions.isEmpty()) {
                state = transitions.get(random.nextInt(transitions.size())).after();
                conditions.addAll(conditionsOf(state));
            }
        }
        var checker = new ConditionChecker(instance);
        for (var condition : conditions) {
            assertEquals(
                    Optional.empty(), checker.findProblem(condition, initial), condition::toString);
        }
        var unknown = packetWith(new ValuePattern.WordPattern("NoSuchMessage"));
        assertTrue(checker.findProblem(unknown, initial).isPresent());
    }

    private static List<Assertion.StateAssertion> conditionsOf(GlobalState state) {
        var all = new ArrayList<Assertion.StateAssertion>();
        state.hosts().forEach(it -> all.add(differs(it.id().toString(), it.state())));
        state.shared().ifPresent(it -> all.add(differs("shared", it)));
        state.environment().ifPresent(it -> all.add(differs("environment", it)));
        if (state.ghost().orElse(null) instanceof Ghosts ghosts) {
            ghosts.byName().forEach((name, it) -> all.add(differs("ghost." + name, it)));
        } else {
            state.ghost().ifPresent(it -> all.add(differs("ghost", it)));
        }
        state.network()
                .forEach(it -> all.add(packetWith(ValuePattern.exactPatternOf(it.message()))));
        return all;
    }

    private static Assertion.StateAssertion differs(String path, Object value) {
        return new Assertion.FieldComparison(
                new FieldCondition(
                        path,
                        FieldCondition.ComparisonOperator.IS_NOT,
                        ValuePattern.exactPatternOf(value)));
    }

    private static Assertion.StateAssertion packetWith(ValuePattern message) {
        return new Assertion.PacketInFlight(
                new PacketPattern(Optional.empty(), Optional.empty(), Optional.of(message)));
    }
}
