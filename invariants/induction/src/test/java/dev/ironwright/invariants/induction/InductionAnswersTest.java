package dev.ironwright.invariants.induction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Step;
import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.invariants.induction.counterexample.Counterexample;
import dev.ironwright.invariants.induction.counterexample.ReachabilityResult;
import dev.ironwright.invariants.induction.counterexample.RelevantStatePart;
import dev.ironwright.invariants.induction.domain.FieldDomain;
import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.induction.domain.ObservedValues;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.encoding.ClaimEncoder;
import dev.ironwright.invariants.induction.sample.StateSample;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import javax.tools.ToolProvider;

/// Tests the verdicts and counterexamples of induction checks on small models.
class InductionAnswersTest {

    private static final Plan PLAN = Plan.DEFAULT.withWorkers(1);

    private static InductionReport decide(
            Class<? extends Protocol<?>> type,
            InductionLimits limits,
            Plan plan,
            String... invariants) {
        return Induction.decide(
                Model.of(type).within(Map.of(), Optional.empty()),
                new InductionRequest(List.of(invariants), List.of(), limits, plan),
                new Control(),
                Induction.Listener.SILENT);
    }

    private static Counterexample onlyCounterexample(InductionReport report) {
        var all = report.outcomes().filter(ObligationOutcome.Broken.class::isInstance).toList();
        assertEquals(1, all.size(), all::toString);
        return ((ObligationOutcome.Broken) all.getFirst()).counterexample();
    }

    @Test
    void reachableCounterexampleHasTraceEndingInViolation() {
        var found =
                onlyCounterexample(decide(Ring.class, InductionLimits.DEFAULT, PLAN, "OneHolder"));
        var trace =
                assertInstanceOf(ReachabilityResult.Reachable.class, found.reachability()).trace();
        assertEquals(
                2,
                trace.last().hosts().stream()
                        .filter(host -> ((Ring.Host) host.state()).holds())
                        .count());
    }

    @Test
    void fieldThatIsNeverReadIsMarkedIrrelevantInTheCounterexample() {
        var found =
                onlyCounterexample(decide(Ring.class, InductionLimits.DEFAULT, PLAN, "OneHolder"));
        for (var part : found.relevantParts()) {
            if (part instanceof RelevantStatePart.RequiredValue(var _, var _, var any)) {
                assertTrue(any.contains("idle"), part::toString);
            }
        }
    }

    @Test
    void generalizedCounterexampleContainsOnlyTheActingHost() {
        var found =
                onlyCounterexample(decide(Switches.class, InductionLimits.DEFAULT, PLAN, "Off"));
        assertEquals(1, found.relevantParts().size(), found::toString);
        var part =
                assertInstanceOf(
                        RelevantStatePart.RequiredValue.class, found.relevantParts().getFirst());
        var step = assertInstanceOf(Step.Taken.class, found.step().orElseThrow().step());
        assertEquals(step.host(), assertInstanceOf(At.class, part.value()).id());
        assertFalse(part.irrelevantFields().contains("armed"), part::toString);
    }

    /// Of the 12^3 tuples, only 684 give each host a single state.
    @Test
    void limitOnClaimEncodingSizeCountsOnlyFeasibleVariableAssignments() {
        var instance = Model.of(Switches.class).within(Map.of(), Optional.empty());
        var space =
                new StateSpace(instance, new ObservedValues(() -> new StateSample(instance)), 100);
        var claim = instance.model().claim("AnyThree").orElseThrow();
        assertTrue(new ClaimEncoder(space, claim, 684).encodeViolation().isFalse());
        assertThrows(InductionException.class, () -> new ClaimEncoder(space, claim, 683));
    }

    @Test
    void reachabilityIsUnknownWhenSearchHitsDepthLimit() {
        var found =
                onlyCounterexample(
                        decide(
                                Ring.class,
                                InductionLimits.DEFAULT,
                                PLAN.withMaxDepth(1),
                                "OneHolder"));
        assertInstanceOf(ReachabilityResult.Unknown.class, found.reachability());
    }

    @Test
    void expiredTimeLimitLeavesEveryObligationUnknown() {
        var expiredLimits =
                InductionLimits.DEFAULT.withTotalTimeLimit(java.time.Duration.ofNanos(1));
        var report = decide(Ring.class, expiredLimits, PLAN, "Idle");
        assertEquals("unknown", report.verdict());
        assertTrue(report.outcomes().allMatch(ObligationOutcome.Unknown.class::isInstance));
    }

    @Test
    void cancelledCheckLeavesEveryObligationUnknown() {
        var control = new Control();
        control.stop();
        var report =
                Induction.decide(
                        Model.of(Ring.class).within(Map.of(), Optional.empty()),
                        new InductionRequest(
                                List.of("Idle"),
                                List.of("OneHolder"),
                                InductionLimits.DEFAULT,
                                PLAN),
                        control,
                        Induction.Listener.SILENT);
        assertTrue(report.cancelled());
        assertEquals("unknown", report.verdict());
        assertTrue(
                report.outcomes()
                        .allMatch(
                                new ObligationOutcome.Unknown("the check was interrupted")
                                        ::equals));
    }

    @Test
    void invariantPreservedByEveryStepIsInductive() {
        assertEquals(
                "inductive", decide(Ring.class, InductionLimits.DEFAULT, PLAN, "Idle").verdict());
    }

    @Test
    void stepThatExceedsAFieldsDeclaredRangeViolatesTheTypeInvariant() {
        var report = decide(Leaving.class, InductionLimits.DEFAULT, PLAN, "Small");
        assertEquals(Set.of(InductionReport.TYPE_INVARIANT_NAME), report.brokenClaimNames());
        assertTrue(
                onlyCounterexample(report)
                        .explanation()
                        .orElseThrow()
                        .contains("Counter[count=7]"));
    }

    @Test
    void invariantIsInductiveWhenItRulesOutStepThatLeavesDeclaredRange() {
        assertEquals(
                "inductive",
                decide(Leaving.class, InductionLimits.DEFAULT, PLAN, "Even").verdict());
    }

    @Test
    void invariantIsNotReportedInductiveWhenInferredDomainIsUnbounded() {
        var report = decide(Unlimited.class, InductionLimits.DEFAULT, PLAN, "Positive");
        assertEquals("unknown", report.verdict());
        assertTrue(
                report.undecidedByReason()
                        .toString()
                        .contains("the derived domains are not closed"));
        assertEquals("Counter.count", report.fieldDomains().getFirst().fieldName());
    }

    @Test
    void inferredDomainsAreWidenedUntilClosedUnderSteps() {
        var report = decide(Derived.class, InductionLimits.DEFAULT, PLAN, "AtMostThree");
        assertEquals("inductive", report.verdict());
        assertEquals(
                List.of(
                        new FieldDomain("Counter.count", "0..3", false),
                        new FieldDomain("Counter.marks", "lists of length 2", false)),
                report.fieldDomains());
    }

    @Test
    void inductionFindsCounterexampleWithValuesThatNoReachableStateHas() {
        var report = decide(Derived.class, InductionLimits.DEFAULT, PLAN, "AtMostTwo");
        assertEquals(Set.of("AtMostTwo"), report.brokenClaimNames());
        assertInstanceOf(
                ReachabilityResult.Unreachable.class, onlyCounterexample(report).reachability());
    }

    static final class Unrequested implements Protocol<Unrequested.Bounds> {
        record Bounds() {}

        record Node() {}

        record Request() implements Message {}

        record Reply() implements Message {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup().hosts(Node.class, 1, _ -> Outcome.to(new Node()));
        }

        record Send(boolean reply) implements HostAction<Node> {
            @Override
            public Outcome<Node> step(Node self, Local at) {
                return to(self).send(at.self(), reply ? new Reply() : new Request());
            }
        }

        record Requested(Packet<Reply> reply, Packets<Request> requests) implements Invariant {
            @Override
            public boolean holds() {
                return !requests.all().isEmpty();
            }
        }
    }

    @Test
    void generalizedCounterexampleIncludesThePacketThatMustBeAbsent() {
        var found =
                onlyCounterexample(
                        decide(Unrequested.class, InductionLimits.DEFAULT, PLAN, "Requested"));
        assertTrue(
                found.relevantParts().contains(new RelevantStatePart.AbsentPackets(1)),
                found::toString);
    }

    @Test
    void fieldDomainCutOffByMaxValuesPerTypeIsReportedAsRestricted() {
        var report =
                Induction.decide(
                        Model.of(Derived.class).within(Map.of("counters", "2"), Optional.empty()),
                        new InductionRequest(
                                List.of("AtMostTwo"),
                                List.of(),
                                InductionLimits.DEFAULT.withMaxValuesPerType(5),
                                PLAN),
                        new Control(),
                        Induction.Listener.SILENT);
        assertEquals("inductive", report.verdict());
        assertTrue(
                report.fieldDomains().stream().anyMatch(FieldDomain::isRestricted),
                report::toString);
    }

    @Test
    void inductionFindsCounterexampleToClaimThatReadsTheWholePacketSet() {
        var found =
                onlyCounterexample(
                        decide(Ring.class, InductionLimits.DEFAULT, PLAN, "OneIsPassed"));
        assertEquals(1, found.stateBefore().network().size());
        assertEquals(2, found.step().orElseThrow().after().network().size());
        assertInstanceOf(ReachabilityResult.Reachable.class, found.reachability());
    }

    @Test
    void claimThatIteratesOver16PossiblePacketsIsRejectedWithThePacketCount() {
        var instance = Model.of(Ring.class).within(Map.of("hosts", "17"), Optional.empty());
        var request =
                new InductionRequest(
                        List.of("OneIsListed"), List.of(), InductionLimits.DEFAULT, PLAN);
        var rejection =
                assertThrows(
                        InductionException.class,
                        () ->
                                Induction.decide(
                                        instance,
                                        request,
                                        new Control(),
                                        Induction.Listener.SILENT));
        var message = String.valueOf(rejection.getMessage());
        assertTrue(
                message.contains(
                        "claim OneIsListed reads a set of 17 possible packets, but induction can"
                                + " enumerate the subsets of at most 16"),
                message);
    }

    @Test
    void packetSentOnceIsProvedToHaveAtMostOneCopyInFlight() {
        var report =
                decide(
                        Permit.class,
                        InductionLimits.DEFAULT,
                        PLAN,
                        "OneHas",
                        "UnderWayOrHeld",
                        "OnePass");
        assertEquals("inductive", report.verdict(), report::toString);
        assertEquals(List.of(), report.assumptions());
        assertTrue(
                report.packetCopyBounds()
                        .contains(
                                new PacketCopyBound(
                                        "Pass", new PacketCopyBound.MaxCopies.ProvedSingleCopy())),
                () -> report.packetCopyBounds().toString());
    }

    /// No invariant forbids a second grant, but no reachable state contains one.
    @Test
    void inductionAssumesNoDuplicatePacketsWhenNoReachableStateHasAny() {
        var report = decide(Allowance.class, InductionLimits.DEFAULT, PLAN, "GrantIsNew");
        assertEquals(1, report.assumptions().size());
        assertEquals(List.of("Send"), actionsThatBreak(report));
    }

    @Test
    void resentPacketMayHaveSeveralCopiesInFlight() {
        var report =
                Induction.decide(
                        Model.of(Allowance.class).within(Map.of("often", "true"), Optional.empty()),
                        new InductionRequest(
                                List.of("GrantIsNew"),
                                List.of(),
                                InductionLimits.DEFAULT,
                                PLAN.withMaxStates(500)),
                        new Control(),
                        Induction.Listener.SILENT);
        assertEquals(List.of("Send", "Use"), actionsThatBreak(report));
        assertEquals("any", report.packetCopyBounds().getFirst().label());
    }

    private static List<String> actionsThatBreak(InductionReport report) {
        return report.consecutionResults().stream()
                .filter(each -> each.outcome() instanceof ObligationOutcome.Broken)
                .map(InductionReport.Consecution::actionName)
                .toList();
    }

    @Test
    void unsupportedClaimIsReportedWhileOthersAreDecided() {
        var report =
                Induction.decide(
                        Model.of(Ring.class).within(Map.of("hosts", "17"), Optional.empty()),
                        new InductionRequest(
                                List.of("Idle", "OneIsListed"),
                                List.of(),
                                InductionLimits.DEFAULT,
                                PLAN),
                        new Control(),
                        Induction.Listener.SILENT);
        assertEquals("unknown", report.verdict());
        var undecided = report.undecidedByReason();
        assertEquals(List.of(List.of("OneIsListed")), List.copyOf(undecided.values()));
        assertTrue(undecided.keySet().iterator().next().contains("Choose smaller bounds"));
    }

    @Test
    void suggestedInvariantCompiles(@TempDir Path folder) throws IOException {
        var found =
                onlyCounterexample(
                        decide(Allowance.class, InductionLimits.DEFAULT, PLAN, "GrantIsNew"));
        var source = folder.resolve("Holder.java");
        Files.writeString(
                source,
                """
                package dev.ironwright.invariants.induction;
                import dev.ironwright.protocols.*;
                import dev.ironwright.invariants.induction.Allowance.*;
                class Holder {
                %s
                }
                """
                        .formatted(found.suggestedLemma()));
        int problems =
                ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                System.getProperty("java.class.path"),
                                "-d",
                                folder.toString(),
                                source.toString());
        assertTrue(found.suggestedLemma().contains("implements Invariant"), found::suggestedLemma);
        assertEquals(0, problems, found::suggestedLemma);
    }
}
