package dev.ironwright.protocols.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Range;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.StepConstraint;
import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.internal.bytecode.ModelClassIndex;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads a small protocol by reflection, instantiates it and evaluates its actions.
class ModelTest {

    static class Counters implements Protocol<Counters.Bounds> {
        record Bounds(
                @Default("2") @Range(min = 1, max = 3) int hosts,
                @Default("1,5") List<Integer> amounts) {}

        record Host(int count) {}

        record Add(int amount) implements HostAction<Host> {
            @Override
            public Outcome<Host> step(Host self, Local at) {
                return to(new Host(self.count + amount));
            }
        }

        record NotNegative(At<Host> host) implements Invariant {
            @Override
            public boolean holds() {
                return host.state().count >= 0;
            }
        }

        record StaysSmall(Change<Host> change) implements StepConstraint {
            @Override
            public boolean holds() {
                return change.after().count < 3;
            }
        }

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup().hosts(Host.class, bounds.hosts, _ -> Outcome.to(new Host(0)));
        }
    }

    static final class ResettableCounters extends Counters {
        record Reset() implements HostAction<Host> {
            @Override
            public Outcome<Host> step(Host self, Local at) {
                return to(new Host(0));
            }
        }
    }

    private final Model model = Model.of(Counters.class);

    private Instance instance(Map<String, String> settings) {
        return model.within(settings, Optional.empty());
    }

    @Test
    void subclassInheritsActionsAndClaims() {
        var extended = Model.of(ResettableCounters.class);
        assertEquals("resettable-counters", extended.name());
        assertEquals(
                List.of("Add", "Reset"),
                extended.actions().stream().map(ActionType::name).toList());
        assertEquals(
                List.of("NotNegative"), extended.claims().stream().map(ClaimType::name).toList());
    }

    @Test
    void classThatIsNotAProtocolIsRejected() {
        var error = assertThrows(MistakeException.class, () -> Model.of(String.class));
        assertEquals(Mistake.Kind.MALFORMED, error.mistake().kind());
    }

    @Test
    void settingsOverrideDefaultBounds() {
        assertEquals(
                new Counters.Bounds(3, List.of(1, 5)), instance(Map.of("hosts", "3")).bounds());
    }

    @ParameterizedTest
    @CsvSource({"hosts,0", "hosts,4", "hosts,two", "servers,2"})
    void invalidOrUnknownBoundIsRejected(String name, String value) {
        assertThrows(IllegalArgumentException.class, () -> instance(Map.of(name, value)));
    }

    @Test
    void actionParameterAmountTakesItsValuesFromTheBoundNamedAmounts() {
        assertEquals(
                List.of(new Counters.Add(2), new Counters.Add(7)),
                instance(Map.of("amounts", "2,7")).actions().stream()
                        .map(Instance.BoundAction::action)
                        .toList());
    }

    @Test
    void nextHostWrapsAroundAndPeersExcludeSelf() {
        var last = instance(Map.of("hosts", "3")).local(2);
        assertEquals(new HostId("host", 0), last.next());
        assertEquals(List.of(new HostId("host", 0), new HostId("host", 1)), last.peers());
    }

    @Test
    void stepConstraintDisablesOnlyStepsThatViolateIt() {
        assertEquals(Outcome.to(new Counters.Host(1)), constrainedOutcome(new Counters.Add(1)));
        assertEquals(Outcome.Skip.class, constrainedOutcome(new Counters.Add(5)).getClass());
    }

    private Outcome<?> constrainedOutcome(Counters.Add action) {
        var instance = instance(Map.of());
        var state = new Counters.Host(0);
        var at = instance.local(0);
        var outcome = StepRunner.evaluate(action, state, state, at);
        return new StepRunner(instance).applyStepConstraints(action, state, state, at, outcome);
    }

    @Test
    void rootClassesOfAModelAreItsProtocolActionsClaimsAndStepConstraints() {
        assertEquals(
                Stream.of(
                                Counters.class,
                                Counters.Add.class,
                                Counters.NotNegative.class,
                                Counters.StaysSmall.class)
                        .map(ClassFiles::internalName)
                        .toList(),
                List.copyOf(ModelClassIndex.rootClassNames(model)));
    }
}
