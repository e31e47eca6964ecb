package dev.ironwright.explorer.hostsets;

import dev.ironwright.explorer.search.ClaimQuery;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import org.jspecify.annotations.Nullable;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;

/// Checks one claim on the visited nodes, and decides when to track the fields that it reads. One
/// thread uses it at a time.
final class ClaimCheck {

    /// The work from which on it pays to load the classes that track reads.
    private static final int MIN_WORK_FOR_TRACKING = 1 << 16;

    /// The work after which tracking must have shown its gain.
    private static final int TRACKING_TRIAL_WORK = 1 << 20;

    /// The least factor by which tracking must reduce the combinations.
    private static final int MIN_TRACKING_GAIN = 4;

    /// Work is passed to the shared budget in amounts of this size.
    private static final int WORK_BATCH = 1 << 10;

    final ClaimQuery.Kind kind;
    final ClaimArguments arguments;
    final Budget budget;

    private final NodeClaims claims;
    private final List<ClaimQuery> queries;
    private final Map<List<Object>, PacketProjection> packetProjections = new HashMap<>();
    private List<QueryCheck> checks = List.of();
    private @Nullable Suspect suspect;

    /// The index of the next visit, which survives an exhausted budget.
    private int nextVisit;

    private long work;
    private long reportedWork;
    private long workAtNarrowing = -1;
    private double statesSinceNarrowing;
    private double viewsSinceNarrowing;

    ClaimCheck(ClaimQuery.Kind kind, List<ClaimQuery> queries, NodeClaims claims) {
        this.kind = kind;
        this.queries = queries;
        this.claims = claims;
        budget = claims.budget;
        arguments = new ClaimArguments(claims.tables, claims.parts);
    }

    /// Returns the first member for which the claim is false or throws. A goal is false where it
    /// is reached.
    Optional<Suspect> suspect() {
        return Optional.ofNullable(suspect);
    }

    /// Checks the visits, except those that an interrupted call with the same list has checked.
    void check(List<Visit> visits) {
        if (checks.isEmpty()) {
            readInputs();
        }
        for (; nextVisit < visits.size() && suspect == null; nextVisit++) {
            var visit = visits.get(nextVisit);
            if (!visit.isPruned() || kind == ClaimQuery.Kind.INVARIANT) {
                checkVisit(visit);
            }
        }
    }

    /// Prepares for a new list of visits.
    void rewind() {
        nextVisit = 0;
    }

    private void readInputs() {
        checks = queries.stream().map(it -> new QueryCheck(it, this, claims)).toList();
    }

    private void checkVisit(Visit visit) {
        Optional<Mistake> mistake = Optional.empty();
        try {
            var result = checkQueries(visit);
            // Earlier nodes passed without reading the new inputs, so they need no second check.
            for (; result == QueryCheck.Result.OUTDATED; result = checkQueries(visit)) {
                readInputs();
            }
            if (result == QueryCheck.Result.PASSES) {
                return;
            }
        } catch (MistakeException e) {
            mistake = Optional.of(e.mistake());
        }
        suspect =
                new Suspect(
                        visit.node(),
                        arguments.before.clone(),
                        kind == ClaimQuery.Kind.STEP,
                        mistake);
    }

    private QueryCheck.Result checkQueries(Visit visit) {
        if (kind != ClaimQuery.Kind.STEP) {
            arguments.select(visit.node(), null);
            return checkEach(_ -> true);
        }
        // All steps that change no input of a query look alike to it, so one of them is enough.
        var hasStuttered = new BitSet();
        for (var steps : visit.transitions()) {
            arguments.select(visit.node(), steps);
            boolean changesCentre = !steps.centreAfter().equals(visit.node().centre().vector());
            var result =
                    checkEach(i -> {
                        var check = checks.get(i);
                        if (check.reads(steps.part()) || changesCentre && check.readsCentre()) {
                            return true;
                        }
                        boolean isFirst = !hasStuttered.get(i);
                        hasStuttered.set(i);
                        return isFirst;
                    });
            if (result != QueryCheck.Result.PASSES) {
                return result;
            }
        }
        return QueryCheck.Result.PASSES;
    }

    private QueryCheck.Result checkEach(IntPredicate isDue) {
        countWork(1 + checks.size() / 2);
        for (int i = 0; i < checks.size(); i++) {
            var result = isDue.test(i) ? checks.get(i).check() : QueryCheck.Result.PASSES;
            if (result != QueryCheck.Result.PASSES) {
                return result;
            }
        }
        return QueryCheck.Result.PASSES;
    }

    void countWork(int units) {
        work += units;
        if (work - reportedWork >= WORK_BATCH) {
            long unreported = work - reportedWork;
            reportedWork = work;
            budget.spend(unreported);
        }
    }

    /// Starts or stops tracking reads before a product is enumerated, and returns true if it did.
    ///
    /// @param states the number of combinations of the parts' states
    /// @param views the number of combinations of their views
    boolean adjustTracking(ClaimQuery query, double states, double views) {
        if (workAtNarrowing < 0) {
            int threshold = claims.tables.optimizations().threshold(MIN_WORK_FOR_TRACKING, 1);
            if (work + views < threshold) {
                return false;
            }
            workAtNarrowing = work;
            return query.narrow();
        }
        statesSinceNarrowing += states;
        viewsSinceNarrowing += views;
        boolean isWasteful =
                work - workAtNarrowing > TRACKING_TRIAL_WORK
                        && statesSinceNarrowing < MIN_TRACKING_GAIN * viewsSinceNarrowing
                        && query.isNarrowed();
        if (isWasteful) {
            query.widen();
        }
        return isWasteful;
    }

    PacketProjection projectionOf(ClaimQuery.Input.EachPacket input) {
        return packetProjections.computeIfAbsent(
                List.of(input.messageType(), input.senderIndex()),
                _ ->
                        new PacketProjection(
                                claims.tables,
                                claims.readerOf(input.messageType()),
                                input.senderIndex()));
    }
}
