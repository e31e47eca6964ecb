package dev.ironwright.reports.advice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.advice.ReductionAdvice.Kind;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Tests the suggested state-space reductions on models whose best reduction is known.
@Tag("extended")
class ReductionAdviceTest {

    record Bounds(@Default("3") int voters, @Default("NONE") Special special) {}

    /// When the first voter is treated differently from the others.
    enum Special {
        NONE,
        AT_ONCE,
        LATE
    }

    enum Colour {
        RED,
        GREEN
    }

    record Voter(Optional<Colour> vote) {}

    record Box(Set<HostId> seen, Optional<Colour> latest) {}

    record Vote(Colour colour) implements Message {}

    record Gossip() implements Message {}

    /// Each voter votes once. No action or claim reads the latest vote or the gossip.
    static final class Ballots implements Protocol<Bounds> {
        @Override
        public Setup setup(Bounds bounds) {
            var empty = new Box(Set.of(), Optional.empty());
            return new Setup()
                    .hosts(
                            Voter.class,
                            bounds.voters(),
                            _ -> Outcome.to(new Voter(Optional.empty())))
                    .hosts(Box.class, 1, _ -> Outcome.to(empty));
        }

        record Choose(Colour colour, Bounds bounds) implements HostAction<Voter> {
            @Override
            public Outcome<Voter> step(Voter self, Local at) {
                if (self.vote.isPresent()) return skip("has chosen");
                if (bounds.special() == Special.AT_ONCE && at.index() == 0) return skip("may not");
                return to(new Voter(Optional.of(colour)))
                        .send(at.host(Box.class), new Vote(colour));
            }
        }

        record Talk() implements HostAction<Voter> {
            @Override
            public Outcome<Voter> step(Voter self, Local at) {
                return to(self).send(at.host(Box.class), new Gossip());
            }
        }

        record Count(Bounds bounds) implements Receive<Box, Vote> {
            @Override
            public Outcome<Box> step(Box self, Packet<Vote> in, Local at) {
                if (self.seen.contains(in.source())) return skip("has counted it");
                if (bounds.special() == Special.LATE
                        && self.seen.size() == 2
                        && in.source().index() == 0) return skip("came too late");
                var seen = new HashSet<>(self.seen);
                seen.add(in.source());
                return to(new Box(Set.copyOf(seen), Optional.of(in.message().colour())));
            }
        }

        record Hear() implements Receive<Box, Gossip> {
            @Override
            public Outcome<Box> step(Box self, Packet<Gossip> in, Local at) {
                return skip("does not listen");
            }
        }

        record CountedHaveVoted(At<Voter> voter, At<Box> box) implements Invariant {
            @Override
            public boolean holds() {
                return !box.state().seen().contains(voter.id()) || voter.state().vote().isPresent();
            }
        }
    }

    private static final Plan PLAN = Plan.DEFAULT.withWorkers(1).withMaxTime(Duration.ofMinutes(1));

    private static StateSpaceSizeReport report(Instance instance, Plan plan) {
        return StateSpaceSizeReport.estimateAndAdvise(
                instance, plan, new Control(), Progress.Listener.SILENT);
    }

    private static Instance ballots(Map<String, String> settings) {
        return Model.of(Ballots.class).within(settings, Optional.empty());
    }

    private static Optional<ReductionAdvice> find(StateSpaceSizeReport report, String what) {
        return report.advice().stream().filter(it -> it.description().startsWith(what)).findFirst();
    }

    private static final String VOTERS = "Declare the hosts of Voter interchangeable";

    @Test
    void suggestsDeclaringSymmetricHostsAndValues() {
        var report = report(ballots(Map.of()), PLAN);
        var voters =
                find(report, VOTERS)
                        .orElseThrow(() -> new AssertionError(report.rejectionReasons()));
        assertEquals(Optional.of(".symmetric(Voter.class)"), voters.codeToAdd());
        assertTrue(
                voters.expectedGain().isMeasured() && voters.expectedGain().factor() > 4,
                voters::toString);
        assertEquals(
                Optional.of(".symmetric(List.of(Colour.values()))"),
                find(report, "Declare the values RED, GREEN").orElseThrow().codeToAdd());
    }

    @Test
    void doesNotSuggestSymmetryForAsymmetricHosts() {
        var report = report(ballots(Map.of("special", "AT_ONCE")), PLAN);
        assertEquals(Optional.empty(), find(report, VOTERS));
        assertTrue(
                report.rejectionReasons()
                        .getFirst()
                        .startsWith(
                                "Declaring the hosts of Voter interchangeable is not recommended."
                                        + " Choose:"),
                report.rejectionReasons()::toString);
    }

    /// The asymmetry lies beyond the state limit, so only a complete search with fewer voters
    /// finds it.
    @Test
    void doesNotSuggestSymmetryThatFailsOnlyInDeepStates() {
        var limitedPlan = PLAN.withMaxStates(2_500);
        var late = report(ballots(Map.of("voters", "6", "special", "LATE")), limitedPlan);
        assertEquals(Optional.empty(), find(late, VOTERS));
        assertTrue(
                late.rejectionReasons().toString().contains("not recommended. Count:"),
                late.rejectionReasons()::toString);
        var symmetric = report(ballots(Map.of("voters", "6")), limitedPlan);
        assertFalse(symmetric.baselineEstimate().complete());
        assertFalse(find(symmetric, VOTERS).orElseThrow().expectedGain().isMeasured());
    }

    @Test
    void suggestsRemovingUnreadFieldsAndMessages() {
        // With three voters, the latest vote adds too few states to be worth a suggestion.
        var report = report(ballots(Map.of("voters", "4")), PLAN);
        assertEquals(
                16,
                find(report, "Remove Gossip packets").orElseThrow().expectedGain().factor(),
                0.3);
        assertEquals(Kind.REMOVE_FIELD, find(report, "Remove Box.latest").orElseThrow().kind());
        assertEquals(Optional.empty(), find(report, "Remove Box.seen"));
        assertEquals(Optional.empty(), find(report, "Remove Vote packets"));
    }

    @Test
    void applyingBestAdviceSkipsAdviceThatRequiresAModelChange() {
        var instance = ballots(Map.of());
        var report = report(instance, PLAN);
        var applied =
                report.applyBestAdvice(instance, PLAN, new Control(), Progress.Listener.SILENT);
        var chosen = applied.orElseThrow();
        var rest = new ArrayList<>(chosen.skippedAdvice());
        rest.add(chosen.advice());
        assertEquals(report.advice().subList(0, rest.size()), rest);
        assertTrue(chosen.skippedAdvice().stream().allMatch(it -> it.searchOverride().isEmpty()));
        double fewer =
                report.baselineCount().census().distinct()
                        / chosen.advice().expectedGain().factor();
        assertEquals(fewer, (double) chosen.countAfter().census().distinct(), 1e-6);
    }

    /// A counter that increases without a guard.
    static final class Watch implements Protocol<Watch.Nothing> {
        record Nothing() {}

        record Hand(long ticks) {}

        @Override
        public Setup setup(Nothing bounds) {
            return new Setup().hosts(Hand.class, 1, _ -> Outcome.to(new Hand(0)));
        }

        record Tick() implements HostAction<Hand> {
            @Override
            public Outcome<Hand> step(Hand self, Local at) {
                return to(new Hand(self.ticks + 1));
            }
        }
    }

    /// Interchangeable counters that increase without a guard.
    static final class Watches implements Protocol<Watches.Dials> {
        record Dials(@Default("3") int dials) {}

        record Dial(long ticks) {}

        @Override
        public Setup setup(Dials bounds) {
            return new Setup()
                    .hosts(Dial.class, bounds.dials(), _ -> Outcome.to(new Dial(0)))
                    .symmetric(Dial.class);
        }

        record Turn() implements HostAction<Dial> {
            @Override
            public Outcome<Dial> step(Dial self, Local at) {
                return to(new Dial(self.ticks + 1));
            }
        }
    }

    @Test
    void promisesNoReductionWhileTheModelStaysUnbounded() {
        var instance = Model.of(Watches.class).within(Map.of(), Optional.empty());
        var report = report(instance, PLAN.withMaxStates(20_000));
        assertEquals(
                List.of("Limit Dial.ticks", "Remove Dial.ticks, which no step and no claim reads"),
                report.advice().stream().map(ReductionAdvice::description).toList());
        assertTrue(report.rejectionReasons().getFirst().contains("unbounded model"));
    }

    @Test
    void suggestsLimitingUnboundedField() {
        var instance = Model.of(Watch.class).within(Map.of(), Optional.empty());
        var report = report(instance, PLAN.withMaxStates(2_000));
        var first = report.advice().getFirst();
        assertEquals("Limit Hand.ticks", first.description());
        assertEquals(Double.POSITIVE_INFINITY, first.expectedGain().factor());
        var applied =
                report.applyBestAdvice(instance, PLAN, new Control(), Progress.Listener.SILENT);
        assertEquals(Optional.empty(), applied);
    }
}
