package dev.ironwright.invariants.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Lasso;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.invariants.liveness.ProofLinkReport.FlawKind;
import dev.ironwright.invariants.liveness.RandomTokenProtocol.Resending;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Chain;
import dev.ironwright.protocols.Fairness;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Link;
import dev.ironwright.protocols.Link.Helper;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// Compares the liveness checker with a reference implementation on random protocols.
class RandomProtocolLivenessTest {

    private static final Plan PLAN = Plan.DEFAULT.withWorkers(2).withDeadlock(false);

    private static final String ALL_OUTCOMES =
            "Arrives Arrives-not Goes Goes-not Leads Leads-not Recurs Recurs-not Settles"
                + " Settles-not Visits Visits-not back disabled gap no_help sound starved unfair";

    @Tag("integration")
    @Test
    void livenessVerdictMatchesReferenceOnRandomProtocols() {
        var seen = new TreeSet<String>();
        // Seed 25 produces an outcome that the first seeds do not.
        Sweeps.forEach(
                LongStream.concat(Sweeps.anchoredRange(0, 17), LongStream.of(25)),
                seed -> seen.addAll(run(seed)));
        assertEquals(ALL_OUTCOMES, String.join(" ", seen));
    }

    @Test
    @Tag("long")
    void livenessVerdictMatchesReferenceOnManyRandomProtocols() {
        Sweeps.forEach(Sweeps.share(17, 3000).parallel(), RandomProtocolLivenessTest::run);
    }

    @Tag("integration")
    @Test
    void verdictMatchesReferenceWhereFairLossMatters() {
        var seen = new TreeSet<String>();
        Sweeps.forEach(Sweeps.anchoredRange(0, 40), seed -> seen.addAll(runResending(seed)));
        assertTrue(seen.containsAll(List.of("needs fair loss", "receives a lost packet")));
    }

    @Tag("long")
    @Test
    void verdictMatchesReferenceOnManyLossyProtocols() {
        Sweeps.forEach(Sweeps.share(40, 2000).parallel(), RandomProtocolLivenessTest::runResending);
    }

    /// Compares a protocol that resends, with and without fair loss. Returns the outcomes that
    /// occurred with it.
    private static Set<String> runResending(long seed) {
        var unfair = new Comparison(new RandomTokenProtocol.Bounds(seed, Resending.UNFAIR_LOSS));
        var fair = new Comparison(new RandomTokenProtocol.Bounds(seed, Resending.FAIR_LOSS));
        unfair.compare();
        fair.compare();
        assertTrue(unfair.violatedClaims.containsAll(fair.violatedClaims));
        if (!unfair.violatedClaims.equals(fair.violatedClaims)) {
            fair.seen.add("needs fair loss");
        }
        return fair.seen;
    }

    /// Compares the liveness checker with the reference on one random protocol. Returns the
    /// names of the verdicts and proof errors that occurred.
    private static Set<String> run(long seed) {
        var comparison = new Comparison(new RandomTokenProtocol.Bounds(seed));
        comparison.compare();
        return comparison.seen;
    }

    /// The comparison for one random protocol.
    private static final class Comparison {

        private final RandomTokenProtocol.Bounds bounds;
        private final Instance instance;
        private final ReferenceLivenessGraph graph;
        private final Set<String> seen = new TreeSet<>();
        private final Set<String> violatedClaims = new TreeSet<>();

        Comparison(RandomTokenProtocol.Bounds bounds) {
            this.bounds = bounds;
            instance = Model.of(RandomTokenProtocol.class).within(bounds);
            graph =
                    new ReferenceLivenessGraph(
                            instance,
                            state ->
                                    new RandomTokenProtocol.Walled(hostsIn(state), bounds).holds());
        }

        void compare() {
            var found =
                    LivenessChecker.check(instance, PLAN, new Control(), Progress.Listener.SILENT);
            assertEquals(graph.states().size(), found.report().census().distinct(), this::toString);
            if (graph.states().isEmpty()) {
                assertInstanceOf(Verdict.Failed.class, found.report().verdict(), this::toString);
                return;
            }
            for (var claim : found.claimResults()) {
                assertEquals(
                        holds(claim.claimName()),
                        !(claim.verdict() instanceof LivenessVerdict.Violated),
                        () -> claim.claimName() + " " + this);
                seen.add(claim.claimName() + (holds(claim.claimName()) ? "" : "-not"));
                if (claim.verdict() instanceof LivenessVerdict.Violated(var _, var lasso)) {
                    violatedClaims.add(claim.claimName());
                    assertTrue(graph.isFairLasso(lasso), () -> claim.claimName() + " " + this);
                    assertReceiptsAreShown(lasso);
                }
                claim.chainReports().forEach(this::compare);
            }
            assertEquals(6, found.claimResults().size());
        }

        private void assertReceiptsAreShown(Lasso lasso) {
            for (var duty : lasso.duties()) {
                if (duty.condition().startsWith("receipt after")) {
                    var step =
                            (Step.Taken) lasso.trace().transitions().get(duty.state() - 1).step();
                    assertEquals(FairLoss.label(step.received().orElseThrow()), duty.condition());
                    seen.add("receives a lost packet");
                }
            }
        }

        private boolean holds(String claim) {
            return switch (claim) {
                case "Leads" ->
                        pairs().allMatch(pair ->
                                leadsTo(
                                        s -> leadsToClaim(s, pair).from(),
                                        s -> leadsToClaim(s, pair).to()));
                case "Arrives" -> packets().stream().allMatch(this::arrives);
                case "Recurs" ->
                        forAllHosts(host ->
                                !violatesLeadsTo(
                                        _ -> true,
                                        s ->
                                                new RandomTokenProtocol.Recurs(at(s, host), bounds)
                                                        .holds()));
                case "Visits" ->
                        forAllHosts(host ->
                                leadsTo(
                                        graph::isInitial,
                                        s ->
                                                new RandomTokenProtocol.Visits(at(s, host), bounds)
                                                        .holds()));
                case "Settles" -> forAllHosts(this::settles);
                default ->
                        forAllHosts(
                                host -> leadsTo(s -> rank(s, host) >= 0, s -> rank(s, host) == 2));
            };
        }

        private static boolean forAllHosts(IntPredicate hosts) {
            return IntStream.range(0, 2).allMatch(hosts);
        }

        private static IntStream pairs() {
            return IntStream.range(0, 4);
        }

        private RandomTokenProtocol.Leads leadsToClaim(int state, int pair) {
            return new RandomTokenProtocol.Leads(at(state, pair / 2), at(state, pair % 2), bounds);
        }

        private boolean arrives(Packet<RandomTokenProtocol.Token> token) {
            return leadsTo(
                    s -> graph.states().get(s).network().contains(token),
                    s -> new RandomTokenProtocol.Arrives(token, hostsIn(s), bounds).to());
        }

        private boolean settles(int host) {
            return !graph.hasFairBehaviour(
                    _ -> true,
                    _ -> true,
                    s -> !new RandomTokenProtocol.Settles(at(s, host), bounds).holds());
        }

        private boolean leadsTo(IntPredicate from, IntPredicate to) {
            return !violatesLeadsTo(from, to);
        }

        private boolean violatesLeadsTo(IntPredicate from, IntPredicate to) {
            return graph.hasFairBehaviour(
                    s -> from.test(s) && !to.test(s), to.negate(), to.negate());
        }

        private void compare(ProofChainReport report) {
            int host = ((RandomTokenProtocol.Goes) report.chainInstance()).host().id().index();
            for (int link = 0; link < report.linkReports().size(); link++) {
                var kinds = EnumSet.noneOf(FlawKind.class);
                report.linkReports().get(link).flaws().forEach(flaw -> kinds.add(flaw.kind()));
                kinds.forEach(kind -> seen.add(kind.name().toLowerCase(Locale.ROOT)));
                int linkIndex = link;
                assertEquals(
                        flaws(link, host), kinds, () -> "link=%d of %s".formatted(linkIndex, this));
            }
            if (report.areAllLinksValid()) {
                seen.add("sound");
                assertTrue(
                        leadsTo(s -> rank(s, host) >= 0, s -> rank(s, host) == 2), this::toString);
            }
        }

        private Set<FlawKind> flaws(int link, int host) {
            var kinds = EnumSet.noneOf(FlawKind.class);
            for (int state = 0; state < graph.states().size(); state++) {
                if (rank(state, host) == link) {
                    var helper = chain(state, host).links().get(link).helper();
                    kinds.addAll(enablingFlaws(helper, state, link, host));
                    for (var edge : graph.edges(state)) {
                        if (edge.to() >= 0) {
                            boolean helps = helps(helper, edge.step());
                            kinds.addAll(transitionFlaws(helps, rank(edge.to(), host), link));
                        }
                    }
                }
            }
            return kinds;
        }

        private static Set<FlawKind> transitionFlaws(boolean helps, int rank, int link) {
            if (rank < 0) return EnumSet.of(FlawKind.GAP);
            if (rank < link) return EnumSet.of(FlawKind.BACK);
            return helps && rank == link
                    ? EnumSet.of(FlawKind.NO_HELP)
                    : EnumSet.noneOf(FlawKind.class);
        }

        /// Returns the flaws, in one state, of the action `helper` that must make progress in
        /// step `link` of a liveness proof. The possible flaws are that the action has no
        /// fairness condition, is disabled, or can stay disabled forever.
        private Set<FlawKind> enablingFlaws(Helper helper, int state, int link, int host) {
            IntPredicate waits = s -> rank(s, host) == link && !enabled(helper, s);
            if (isStronglyFair(helper).isEmpty()) return EnumSet.of(FlawKind.UNFAIR);
            if (!waits.test(state)) return EnumSet.noneOf(FlawKind.class);
            if (!isStronglyFair(helper).get()) return EnumSet.of(FlawKind.DISABLED);
            return graph.hasFairBehaviour(waits, waits, waits)
                    ? EnumSet.of(FlawKind.STARVED)
                    : EnumSet.noneOf(FlawKind.class);
        }

        private boolean enabled(Helper helper, int state) {
            return graph.edges(state).stream().anyMatch(edge -> helps(helper, edge.step()));
        }

        private static boolean helps(Helper helper, Step step) {
            if (!(step instanceof Step.Taken(var by, var action, var received, var _))) {
                return false;
            }
            return switch (helper) {
                case Helper.Act(var type, var host) ->
                        action.getClass() == type && host.equals(Optional.of(by));
                case Helper.Deliver(var packet) -> received.equals(Optional.of(packet));
                case Helper.Pass _ -> false;
            };
        }

        /// Returns true if the action that `helper` describes is strongly fair, false if it is
        /// only weakly fair, and empty if it has no fairness condition.
        private Optional<Boolean> isStronglyFair(Helper helper) {
            return instance.setup().fairness().stream()
                    .filter(each ->
                            switch (helper) {
                                case Helper.Act(var type, var _) ->
                                        each.equals(new Fairness.Weak(type))
                                                || each.equals(new Fairness.Strong(type))
                                                || each instanceof Fairness.RoundRobin;
                                case Helper.Deliver _ -> each instanceof Fairness.Delivery;
                                case Helper.Pass _ -> each instanceof Fairness.Clocks;
                            })
                    .map(each ->
                            each instanceof Fairness.Strong || each instanceof Fairness.Delivery)
                    .max(Boolean::compare);
        }

        private Chain chain(int state, int host) {
            return new RandomTokenProtocol.Goes(at(state, host), hostsIn(state), bounds);
        }

        private int rank(int state, int host) {
            var chain = chain(state, host);
            if (chain.reached()) return 2;
            var in = chain.links().stream().map(Link::in).toList();
            return in.get(1) ? 1 : in.get(0) ? 0 : -1;
        }

        @SuppressWarnings("unchecked")
        private At<RandomTokenProtocol.Host> at(int state, int host) {
            return (At<RandomTokenProtocol.Host>) graph.states().get(state).hosts().get(host);
        }

        private Hosts<RandomTokenProtocol.Host> hostsIn(int state) {
            return hostsIn(graph.states().get(state));
        }

        @SuppressWarnings("unchecked")
        private static Hosts<RandomTokenProtocol.Host> hostsIn(GlobalState state) {
            return new Hosts<>((List<At<RandomTokenProtocol.Host>>) (List<?>) state.hosts());
        }

        @SuppressWarnings("unchecked")
        private List<Packet<RandomTokenProtocol.Token>> packets() {
            return graph.states().stream()
                    .flatMap(state -> state.network().stream())
                    .distinct()
                    .map(packet -> (Packet<RandomTokenProtocol.Token>) packet)
                    .toList();
        }

        @Override
        public String toString() {
            return bounds + " over " + bounds.network();
        }
    }
}
