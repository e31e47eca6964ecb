package dev.ironwright.samples;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import static dev.ironwright.explorer.Progress.Listener.SILENT;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableSet;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Plan.PartialOrder;
import dev.ironwright.explorer.Plan.Symmetry;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.partialorder.PartialOrderSupport;
import dev.ironwright.explorer.reference.ReferenceExplorer.Findings;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.liveness.LivenessChecker;
import dev.ironwright.protocols.loader.Library;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.model.Instance;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Tests that each seeded bug yields the verdict in its variant file, with a counterexample no
/// longer than expected.
@TestInstance(Lifecycle.PER_CLASS)
abstract class SeededBugsTest {

    /// The state limit for each variant in the default tests.
    private static final long MAX_DEFAULT_STATES = 5_000;

    /// The variants that exceed that limit, and run in the long tests.
    private static final ImmutableSet<String> LARGE =
            """
            abd-register:hasty-readers
            abd-register:one-register
            chain-store:accepts-old-updates
            chain-store:faults
            chain-store:trusts-joiner
            iron-kv:conditional-writes
            iron-kv:host-down
            iron-kv:moves-twice
            iron-kv:one-map
            iron-kv:round-robin
            iron-kv:three-hosts
            iron-kv:two-clients
            iron-rsl:batches
            iron-rsl:forgets-the-requests
            iron-rsl:keeps-log
            iron-rsl:key-value
            iron-rsl:mixes-ballots
            iron-rsl:needs-everybody
            iron-rsl:next-leader
            iron-rsl:one-machine
            iron-rsl:own-value
            iron-rsl:round-robin
            iron-rsl:server-settings
            iron-rsl:skips-slot
            iron-rsl:starts-at-zero
            iron-rsl:truncation
            iron-rsl:view-change
            leader-lease:in-time
            leader-lease:lends-for-longer
            multi-paxos:any-vote
            multi-paxos:leaves-the-gap
            multi-paxos:one-ballot-only
            multi-paxos:own-value
            multi-paxos:trusts-stale-promises
            paxos:mixes-ballots
            paxos:oldest-vote
            paxos:own-value
            paxos:small-quorum
            pbft:faulty-successor
            pbft:forgets-certificate
            pbft:trusts-primary
            pbft:unsigned-certificate
            raft-service:applies-twice
            raft-service:conditional-writes
            raft-service:reads-at-once
            raft-service:reads-too-early
            raft:commits-unseen
            raft:counts-old-entries
            raft:figure-8
            raft:ignores-the-log
            raft:keeps-one-entry
            raft:loses-its-log
            raft:replaces-own-entry
            raft:skips-the-check
            raft:truncates-always
            viewstamped-replication:answers-too-early
            viewstamped-replication:durable-view
            viewstamped-replication:longest-log
            viewstamped-replication:service
            viewstamped-replication:state-transfer
            viewstamped-replication:two-crashes
            """
                    .lines()
                    .collect(toImmutableSet());

    /// Returns this subclass's share of the variants. Two subclasses split them to run in
    /// parallel.
    abstract Stream<String> variants();

    Stream<String> smallVariants() {
        return variants().filter(it -> !LARGE.contains(it) && !isOfTheCourse(it));
    }

    /// The small variants that [VariantsTest] searches for each push.
    Stream<String> courseVariants() {
        return variants().filter(it -> !LARGE.contains(it) && isOfTheCourse(it));
    }

    private static boolean isOfTheCourse(String modelName) {
        return Stream.of("lock:", "paxos:", "two-phase-commit:").anyMatch(modelName::startsWith);
    }

    Stream<String> largeVariants() {
        return variants().filter(LARGE::contains);
    }

    /// A variant that exceeds the state limit fails here, and belongs in [#LARGE].
    @Tag("extended")
    @ParameterizedTest
    @MethodSource("smallVariants")
    void smallVariantHasItsExpectedVerdict(String modelName) {
        assertFound(modelName, MAX_DEFAULT_STATES);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("largeVariants")
    void largeVariantHasItsExpectedVerdict(String modelName) {
        assertFound(modelName, Long.MAX_VALUE);
    }

    /// Returns the variants with an expected verdict. The others may be too large for tests.
    static Stream<String> all() {
        return Library.builtIn().entries().stream()
                .flatMap(entry ->
                        entry.variants().stream()
                                .filter(variant -> variant.expect().isPresent())
                                .map(variant -> entry.name() + ":" + variant.name()));
    }

    /// Returns the variants that are searched only in the long tests, or not at all.
    static Stream<String> slowVariants() {
        var small = all().filter(modelName -> !LARGE.contains(modelName)).collect(toImmutableSet());
        return Library.builtIn().entries().stream()
                .flatMap(entry ->
                        entry.variants().stream()
                                .map(variant -> entry.name() + ":" + variant.name()))
                .filter(modelName -> !small.contains(modelName));
    }

    /// Returns whether the variant belongs to IronRSL or IronKV, which have half of all
    /// variants.
    static boolean isIronFleetVariant(String modelName) {
        return modelName.startsWith("iron-");
    }

    /// Asserts that checking the named model, which has a seeded bug, gives the expected
    /// verdict. Repeats the check with partial-order reduction and symmetry reduction where
    /// they apply.
    ///
    /// @param maxStates the maximum number of states to search
    private static void assertFound(String modelName, long maxStates) {
        var plan = Plan.DEFAULT.withMaxStates(maxStates);
        var loaded = Loader.load(modelName);
        var variant = loaded.variant().orElseThrow();
        var instance = loaded.model().within(variant.settings(), Optional.empty());
        var expected = variant.expect().orElseThrow();
        assertEquals(List.of(), loaded.warnings());
        var defaultReport = LivenessChecker.check(instance, plan, new Control(), SILENT);
        assertEquals(expected, formatVerdict(defaultReport.report()), modelName);
        // Liveness is checked only after safety holds, and the reduced searches skip it.
        var safetyVerdict = defaultReport.claimResults().isEmpty() ? expected : "holds";
        if (PartialOrderSupport.whyUnsupported(instance).isEmpty()) {
            var reduced = Plan.DEFAULT.withPartialOrder(PartialOrder.ON);
            assertEquals(
                    safetyVerdict,
                    formatVerdict(check(instance, reduced)),
                    () -> modelName + " reduced");
        }
        if (SymmetricSamplesTest.isSmall(modelName) && !instance.setup().symmetries().isEmpty()) {
            assertFoundBySymmetry(instance, safetyVerdict, defaultReport.report());
        }
    }

    /// Asserts that a search with symmetry reduction gives the expected verdict, misses the
    /// same goals as the default search, and reports only valid traces.
    ///
    /// @param defaultReport the report of the default search, which enables symmetry for large
    /// state spaces
    private static void assertFoundBySymmetry(
            Instance instance, String expected, Report defaultReport) {
        if (defaultReport.symmetry().reduced()) {
            var unreducedPlan = Plan.DEFAULT.withSymmetry(Symmetry.OFF);
            assertEquals(expected, formatVerdict(check(instance, unreducedPlan)));
        }
        var reduced = check(instance, Plan.DEFAULT.withSymmetry(Symmetry.ON));
        assertEquals(expected, formatVerdict(reduced));
        assertEquals(Findings.of(defaultReport).unreached(), Findings.of(reduced).unreached());
        SymmetricSamplesTest.assertTracesAreValid(reduced);
    }

    static Report check(Instance instance, Plan plan) {
        return Checker.check(instance, plan, new Control(), SILENT);
    }

    /// Formats the verdict as in the `expect:` line of a variant.
    static String formatVerdict(Report report) {
        return switch (report.verdict()) {
            case Verdict.Violated(var property, var _, var trace, var _) ->
                    "violated " + property + " " + trace.length();
            case Verdict.NotLive(var property, var _, var lasso) ->
                    "liveness " + property + " " + lasso.trace().length();
            case Verdict.BrokenLink(var property, var _, var _, var _, var trace) ->
                    "liveness " + property + " " + trace.length();
            case Verdict.Deadlock(var trace) -> "deadlock " + trace.length();
            case Verdict.Holds _, Verdict.HoldsWithin _ -> report.verdict().label();
            case Verdict.Unreached(var goals) -> "unreached " + String.join(" ", goals);
            case Verdict.Failed _ -> report.verdict().toString();
        };
    }
}
