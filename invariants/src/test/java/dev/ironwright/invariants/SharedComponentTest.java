package dev.ironwright.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.invariants.liveness.LivenessChecker;
import dev.ironwright.invariants.liveness.LivenessVerdict;
import dev.ironwright.invariants.reduction.RandomIoInterleaver;
import dev.ironwright.invariants.reduction.Reducibility;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Labels;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Optional;

/// Tests receiving actions that have the shared variables as a component.
class SharedComponentTest {

    /// A host receives its job only while a gate is open, which opens and closes forever.
    static final class Gated implements Protocol<Gated.Bounds> {

        record Bounds(
                @Default("true") boolean declaresGate, @Default("false") boolean isStronglyFair) {
            List<Tool> tools() {
                return List.of(new Tool(7));
            }
        }

        record Tool(int size) {}

        record Worker() {}

        record Gate(boolean isOpen, boolean wasPassed) {}

        record Job() implements Message {}

        @Override
        public Setup setup(Bounds bounds) {
            var setup =
                    new Setup()
                            .hosts(
                                    Worker.class,
                                    1,
                                    at -> Outcome.to(new Worker()).send(at.self(), new Job()))
                            .over(Network.UNORDERED);
            var fairSetup =
                    bounds.isStronglyFair
                            ? setup.stronglyFair(Pass.class)
                            : setup.weaklyFair(Pass.class);
            return bounds.declaresGate
                    ? fairSetup.shared(new Gate(false, false)).weaklyFair(Toggle.class)
                    : fairSetup;
        }

        record Toggle() implements SharedAction<Gate> {
            @Override
            public Outcome<Gate> step(Gate gate) {
                return to(new Gate(!gate.isOpen, gate.wasPassed));
            }
        }

        record Pass(Tool tool, Gate gate) implements Receive<Worker, Job> {
            @Override
            public Outcome<Worker> step(Worker self, Packet<Job> in, Local at) {
                return gate.isOpen ? to(self).write(new Gate(true, true)) : skip("is closed");
            }
        }

        record NeverPassed(Gate gate) implements Invariant {
            @Override
            public boolean holds() {
                return !gate.wasPassed;
            }
        }

        record EndsPassed(Gate gate) implements EventuallyAlways {
            @Override
            public boolean holds() {
                return gate.wasPassed;
            }
        }
    }

    private static final Instance INSTANCE =
            Model.of(Gated.class).within(new Gated.Bounds(true, false));

    private static Trace counterexample() {
        return Agreement.check(INSTANCE.claiming(List.of("NeverPassed")), Plan.DEFAULT)
                .verdict()
                .counterexample()
                .orElseThrow();
    }

    @Test
    void stepHoldsTheSharedValueThatItReadButItsLabelOmitsIt() {
        var lastStep =
                assertInstanceOf(Step.Taken.class, counterexample().transitions().getLast().step());
        assertEquals(
                new Gated.Pass(new Gated.Tool(7), new Gated.Gate(true, false)), lastStep.action());
        assertEquals(
                "Pass(tool=Tool[size=7])", new Labels(Gated.Bounds.class).of(lastStep.action()));
        assertEquals(
                INSTANCE.actions().getFirst().action(),
                INSTANCE.withoutSharedValue(lastStep.action()));
    }

    @Test
    void undeclaredSharedVariablesAreReportedAsAParameterWithoutADomain() {
        var error =
                assertThrows(
                                MistakeException.class,
                                () -> Model.of(Gated.class).within(new Gated.Bounds(false, false)))
                        .mistake();
        assertEquals(Mistake.Kind.NO_DOMAIN, error.kind());
        assertEquals("gate", error.site().member());
    }

    @Test
    void stepCannotBeSplitIntoSendsAndReceives() {
        assertEquals(
                Reducibility.READS_SHARED_VARIABLES,
                Reducibility.ofAction(INSTANCE.model().action("Pass").orElseThrow()));
        var transitions = counterexample().transitions();
        var receivingStep =
                new Trace(transitions.getFirst().after(), List.of(transitions.getLast()));
        Optional<String> reason =
                RandomIoInterleaver.unsupportedReason(receivingStep, Network.UNORDERED);
        assertTrue(reason.orElseThrow().contains("shared variables"), reason::toString);
    }

    @ParameterizedTest
    @CsvSource({"false, true", "true, false"})
    void stepThatTheSharedVariablesKeepDisablingNeedsStrongFairness(
            boolean isStronglyFair, boolean isViolated) {
        var instance =
                Model.of(Gated.class)
                        .within(new Gated.Bounds(true, isStronglyFair))
                        .claiming(List.of("EndsPassed"));
        var result =
                LivenessChecker.check(
                        instance, Plan.DEFAULT, new Control(), Progress.Listener.SILENT);
        assertEquals(
                isViolated,
                result.claimResults().getFirst().verdict() instanceof LivenessVerdict.Violated);
    }

    /// A receiving action whose constructor validates its components.
    static final class Validated implements Protocol<Validated.Options> {

        enum Check {
            READS_GATE,
            REJECTS_NULL,
            REJECTS_PARAMETER
        }

        record Options(@Default("READS_GATE") Check check) {}

        @Override
        public Setup setup(Options bounds) {
            return new Setup()
                    .shared(new Gated.Gate(true, false))
                    .hosts(Gated.Worker.class, 1, _ -> Outcome.to(new Gated.Worker()));
        }

        record CheckedPass(Options bounds, Gated.Gate gate)
                implements Receive<Gated.Worker, Gated.Job> {
            CheckedPass {
                boolean isValid =
                        switch (bounds.check) {
                            case READS_GATE -> gate.isOpen;
                            case REJECTS_NULL -> gate != null;
                            case REJECTS_PARAMETER -> false;
                        };
                if (!isValid) throw new IllegalArgumentException("invalid component");
            }

            @Override
            public Outcome<Gated.Worker> step(Gated.Worker self, Packet<Gated.Job> in, Local at) {
                return stay();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"READS_GATE", "REJECTS_NULL"})
    void constructorThatRejectsNullSharedComponentIsAModelErrorWithARemedy(Validated.Check check) {
        var model = Model.of(Validated.class);
        var error =
                assertThrows(
                                MistakeException.class,
                                () -> model.within(new Validated.Options(check)))
                        .mistake();
        assertEquals(Mistake.Kind.MALFORMED, error.kind());
        assertEquals(Validated.CheckedPass.class.getName(), error.site().type());
        assertTrue(error.what().contains("CheckedPass rejects null for gate"), error::what);
        assertTrue(error.usualCause().contains("`step`"), error::usualCause);
    }

    @Test
    void constructorThatRejectsAParameterIsNotBlamedOnTheSharedComponent() {
        var model = Model.of(Validated.class);
        var bounds = new Validated.Options(Validated.Check.REJECTS_PARAMETER);
        assertEquals(
                "invalid component",
                assertThrows(IllegalArgumentException.class, () -> model.within(bounds))
                        .getMessage());
    }
}
