package dev.ironwright.explorer.hostsets;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.search.ClaimQuery;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.TreeMap;

/// Evaluates one version of a [ClaimQuery] on nodes, once for each combination of views.
///
/// The *dimensions* are the packets that the claim quantifies over, followed by the parts that it
/// reads. The cache records that a choice in the first dimensions has passed with all
/// combinations of some views of the remaining ones, so a hit can skip a whole product.
final class QueryCheck {

    private static final int WORK_PER_EVALUATION = 6;

    /// An evaluation that tracks its reads copies its arguments first.
    private static final int WORK_PER_TRACKED_EVALUATION = 100;

    /// The result of checking the members of a node, or their steps.
    enum Result {
        PASSES,
        FAILS,

        /// The claim reads more than its inputs, so the check must be repeated with new ones.
        OUTDATED
    }

    final ClaimQuery query;

    private final ClaimCheck claim;
    private final ClaimArguments arguments;
    private final int version;
    private final List<ClaimQuery.Input> centreInputs = new ArrayList<>();
    private final List<PacketProjection> packets = new ArrayList<>();
    private final List<PartProjection> parts = new ArrayList<>();
    private final BitSet readParts = new BitSet();
    private final Views[] views;
    private final int[] suffixIds;
    private final TupleIds prefixes = new TupleIds();
    private final TupleIds suffixes = new TupleIds();
    private final PairMap passed = new PairMap();

    QueryCheck(ClaimQuery query, ClaimCheck claim, NodeClaims claims) {
        this.query = query;
        this.claim = claim;
        arguments = claim.arguments;
        version = query.version();
        var inputsByPart = new TreeMap<Integer, List<ClaimQuery.Input>>();
        for (var input : new LinkedHashSet<>(query.inputs())) {
            int part = claims.parts.partOf(input);
            if (input instanceof ClaimQuery.Input.EachPacket each) {
                assert each.packetArgumentIndex() == packets.size();
                packets.add(claim.projectionOf(each));
            } else if (part < 0) {
                centreInputs.add(input);
            } else {
                inputsByPart.computeIfAbsent(part, _ -> new ArrayList<>()).add(input);
                readParts.set(part);
            }
        }
        inputsByPart.forEach((part, inputs) -> parts.add(claims.projectionOf(part, inputs)));
        views = new Views[packets.size() + parts.size()];
        suffixIds = new int[views.length + 1];
    }

    boolean readsCentre() {
        return !centreInputs.isEmpty() || !packets.isEmpty();
    }

    boolean reads(int part) {
        return readParts.get(part);
    }

    /// Returns true if the states of a part are multiplied by those of another input.
    boolean multipliesStates() {
        return parts.size() > 1 || parts.size() == 1 && readsCentre();
    }

    /// Checks the current arguments. After a failure or an exception, they show the culprit.
    Result check() {
        for (int i = 0; i < packets.size(); i++) {
            views[i] = packets.get(i).viewsOf(arguments.centreAfter());
            if (views[i].viewIds().length == 0) {
                return Result.PASSES;
            }
        }
        for (int i = 0; i < parts.size(); i++) {
            var part = parts.get(i);
            views[packets.size() + i] = part.viewsOf(arguments.setOf(part.part), claim.budget);
        }
        for (int i = views.length - 1; i >= 0; i--) {
            suffixIds[i] = suffixes.extend(suffixIds[i + 1], views[i].id());
        }
        int prefix = 0;
        for (var input : centreInputs) {
            prefix = prefixes.extend(prefix, arguments.keyOf(input));
        }
        if (passed.get(prefix, suffixIds[0]) != PairMap.ABSENT) {
            return Result.PASSES;
        }
        if (multipliesStates()
                && claim.adjustTracking(query, stateCombinations(), viewCombinations())) {
            return Result.OUTDATED;
        }
        arguments.loadFirstMember();
        return checkFrom(0, prefix);
    }

    private double stateCombinations() {
        double product = 1;
        for (var part : parts) {
            product *= arguments.setOf(part.part).size();
        }
        return product;
    }

    private double viewCombinations() {
        double product = 1;
        for (int i = packets.size(); i < views.length; i++) {
            product *= views[i].viewIds().length;
        }
        return product;
    }

    private Result checkFrom(int dimension, int prefix) {
        var result = dimension == views.length ? evaluate() : checkEachView(dimension, prefix);
        if (result == Result.PASSES) {
            passed.put(prefix, suffixIds[dimension], 0);
        }
        return result;
    }

    private Result checkEachView(int dimension, int prefix) {
        var viewIds = views[dimension].viewIds();
        claim.countWork(1 + viewIds.length / 2);
        for (int i = 0; i < viewIds.length; i++) {
            int longerPrefix = prefixes.extend(prefix, viewIds[i]);
            if (passed.get(longerPrefix, suffixIds[dimension + 1]) == PairMap.ABSENT) {
                long example = views[dimension].examples()[i];
                if (dimension < packets.size()) {
                    arguments.loadPacket(dimension, packets.get(dimension).packetOf(example));
                } else {
                    arguments.loadMove(parts.get(dimension - packets.size()).part, example);
                }
                var result = checkFrom(dimension + 1, longerPrefix);
                if (result != Result.PASSES) {
                    return result;
                }
            }
        }
        return Result.PASSES;
    }

    private Result evaluate() {
        claim.countWork(query.isNarrowed() ? WORK_PER_TRACKED_EVALUATION : WORK_PER_EVALUATION);
        boolean fails = query.fails(arguments.before, arguments.after, arguments.packets);
        if (query.version() == version) {
            return fails ? Result.FAILS : Result.PASSES;
        }
        // The arguments are reachable, so the claim may run on and show all that it reads.
        query.extendInputs(arguments.before, arguments.after, arguments.packets);
        return Result.OUTDATED;
    }
}
