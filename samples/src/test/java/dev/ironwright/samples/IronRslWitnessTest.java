package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.explorer.tables.StateVectorCodec;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.FixedTuples;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Deadline;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.LeadsTo;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Timed;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.internal.TimelyPackets;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.protocols.model.NowClocks;
import dev.ironwright.prover.Prover;
import dev.ironwright.prover.validation.TimelyWalks;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/// Runs the compiled IronRSL through a view change with a state transfer, and so shows that no time
/// bound is vacuous.
///
/// The first leader is not live. It serves one request without telling the third replica, and
/// stops after it has proposed a second one. Its replies and the votes for that slot are lost.
/// The executions keep all time limits, because every other step is taken before the clocks tick
/// once more.
@Tag("long")
class IronRslWitnessTest {
    private static final int LAST_TICK = 16;
    private static final int START = 3;
    private static final int SEED_COUNT = 6;
    private static final String LOST_VOTE = "Message2b[bal=1.0, opn=1,";
    private static final HostId FIRST_LEADER = new HostId("replica", 0);
    private static final HostId LATE_CLIENT = new HostId("client", 0);
    private static final Map<String, String> SETTINGS =
            Map.of(
                    "fair", "true",
                    "clientsListen", "true",
                    "clients", "3",
                    "contacts", "0,1,2",
                    "heartbeats", "0,1,2",
                    "idleHeartbeats", "true",
                    "timeouts", "1,2",
                    "viewChanges", "1",
                    "baselineViewTimeoutPeriod", "3",
                    "maxIntegerVal", "5");

    @Test
    void everyDeadlineHasWorkAndIsMetInExecutionsThatAnswer() {
        var loaded =
                EditedSamples.load(
                        "iron-rsl:unsaturated",
                        "return replica != 2;",
                        "return replica != 0;",
                        "synchronyStart() { return 0;",
                        "synchronyStart() { return " + START + ";");
        var model = NowClocks.bind(Prover.modelWithProofOnlyClaims(loaded));
        var deadlines = Values.filter(model.claims(), it -> it.is(Deadline.class));
        var idle = new TreeSet<>(Values.map(deadlines, ClaimType::name));
        assertTrue(
                idle.containsAll(List.of("SuppliesInTime", "EntersInTime", "ViewExecutesInTime")));

        for (int seed = 0; seed < SEED_COUNT; seed++) {
            var instance = instanceOf(model, seed % 2 == 0 ? 1 : 9);
            var execution = new Execution(instance, run(instance, new Random(seed)));
            for (var claim : Values.filter(model.claims(), it -> !it.timeLimits().isEmpty())) {
                assertTrue(TimelyWalks.holdIn(instance, claim.assumptions()), claim::name);
            }
            for (var claim : Values.filter(model.claims(), it -> it.is(Timed.class))) {
                assertFalse(
                        execution.valuesOf(claim, it -> ((Timed) it).holds()).contains(false),
                        claim::name);
                if (execution
                        .valuesOf(
                                claim, it -> it instanceof Deadline deadline && deadline.pending())
                        .contains(true)) {
                    idle.remove(claim.name());
                }
            }
            var theorem = model.claim("ClientIsAnswered").orElseThrow();
            var conclusions =
                    execution.valuesOf(
                            theorem,
                            it -> Optional.of((LeadsTo) it).filter(LeadsTo::from).map(LeadsTo::to));
            assertEquals(
                    List.of(false, true), conclusions.stream().flatMap(Optional::stream).toList());
        }

        assertEquals(List.of(), List.copyOf(idle));
    }

    private static Instance instanceOf(Model model, int maxBatchSize) {
        var settings = new HashMap<>(SETTINGS);
        settings.put("maxBatchSize", Integer.toString(maxBatchSize));
        return model.within(settings, Optional.empty()).withClocksTo(LAST_TICK);
    }

    /// A state, and the packets that were sent since synchrony began.
    private record Moment(GlobalState state, Set<Packet<?>> late) {
        Moment after(Trace.Transition transition, boolean hasBegun) {
            var sent = new HashSet<>(late);
            if (hasBegun && transition.step() instanceof Step.Taken step) {
                sent.addAll(step.sent());
            }
            return new Moment(transition.after(), sent);
        }
    }

    private static List<Moment> run(Instance instance, Random random) {
        var generator = new SuccessorGenerator(instance.claiming(List.of()));
        var moments =
                new ArrayList<>(
                        Values.map(generator.initialStates(), it -> new Moment(it, Set.of())));
        for (int tick = 0; tick < LAST_TICK; tick++) {
            boolean isFirstLeaderUp = tick < START;
            while (true) {
                var moment = moments.getLast();
                var due =
                        generator.successors(moment.state).stream()
                                .filter(it -> isTaken(it, isFirstLeaderUp))
                                .map(it -> moment.after(it, !isFirstLeaderUp))
                                .filter(it -> !it.equals(moment))
                                .toList();
                if (due.isEmpty()) {
                    break;
                }
                moments.add(due.get(random.nextInt(due.size())));
            }
            for (var host : instance.hosts()) {
                var step = new Step.Tick(host);
                var ticks =
                        Values.filter(
                                generator.successors(moments.getLast().state),
                                it -> it.step().equals(step));
                moments.add(moments.getLast().after(ticks.getFirst(), false));
            }
        }
        return moments;
    }

    /// Omits ticks, and steps that the assumptions do not force.
    private static boolean isTaken(Trace.Transition transition, boolean isFirstLeaderUp) {
        if (!(transition.step() instanceof Step.Taken step)) {
            return false;
        }
        var source = step.received().map(it -> it.source());
        // The edited sample has its own classes, so the vote is recognized by its text.
        if (step.received().stream()
                .anyMatch(it -> it.message().toString().startsWith(LOST_VOTE))) {
            return false;
        }
        if (step.host().equals(FIRST_LEADER)) {
            return isFirstLeaderUp && !source.equals(Optional.of(LATE_CLIENT));
        }
        boolean isLost = step.host().index() == 2 || step.host().role().equals("client");
        return !(source.equals(Optional.of(FIRST_LEADER)) && isLost);
    }

    /// The states of an execution, in which claims can be evaluated.
    private static final class Execution {
        private final Tables tables;
        private final List<Moment> moments;
        private final List<int[]> vectors;

        Execution(Instance instance, List<Moment> moments) {
            this.moments = moments;
            tables = new Tables(instance.claiming(List.of()));
            var codec = new StateVectorCodec(tables);
            vectors = Values.map(moments, it -> codec.encode(it.state));
        }

        /// Returns the distinct results for all tuples of a claim, in the order of the states.
        <T> Set<T> valuesOf(ClaimType claim, Function<Claim, T> condition) {
            var tuples = new FixedTuples(tables).of(claim, () -> (_, _) -> 0);
            var results = new LinkedHashSet<T>();
            for (int i = 0; i < vectors.size(); i++) {
                var state = vectors.get(i);
                results.addAll(
                        TimelyPackets.<Packet<?>>with(moments.get(i).late::contains)
                                .call(() ->
                                        Values.map(tuples, it -> condition.apply(it.at(state)))));
            }
            return results;
        }
    }
}
