package dev.ironwright.explorer.hostsets;

import com.google.common.collect.Lists;

import dev.ironwright.protocols.model.MistakeException;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Closes and expands the pending nodes of one centre. It changes no centre, so that several can
/// be expanded at once, and so that an expansion can be abandoned and repeated.
final class CentreExpansion {

    private static final int WORK_PER_CENTRE = 16;
    private static final int WORK_PER_SUCCESSOR = 6;

    /// The number of comparisons of two nodes that count as one unit of work.
    private static final int COMPARISONS_PER_WORK = 4;

    final Centre centre;

    /// The new value of [Centre#nodes].
    final List<Node> nodes;

    final List<Visit> visits = new ArrayList<>();
    final List<Node> successors = new ArrayList<>();
    BigInteger memberCount;

    /// The constraints that the members violate.
    List<Integer> violated;

    @Nullable Suspect failure;

    private final LocalGraphs graphs;
    private final Function<Centre.Key, Centre> centres;
    private final LocalGraph[] graphsByPart;

    /// @param centres returns the one centre for a key
    CentreExpansion(Centre centre, LocalGraphs graphs, Function<Centre.Key, Centre> centres) {
        this.centre = centre;
        this.graphs = graphs;
        this.centres = centres;
        nodes = new ArrayList<>(centre.nodes);
        memberCount = centre.memberCount;
        violated = centre.key.violatedByHosts();
        graphsByPart = new LocalGraph[graphs.parts.count()];
    }

    void run() {
        graphs.budget.spend(WORK_PER_CENTRE + (long) graphsByPart.length * centre.pending.size());
        try {
            var byCentre = graphs.constraints.violatedByCentre(centre.vector());
            violated = violated.isEmpty() ? byCentre : union(violated, byCentre);
        } catch (MistakeException e) {
            var node = centre.pending.getFirst();
            var state = graphs.parts.firstMember(centre.vector(), node.sets());
            failure = new Suspect(node, state, false, Optional.of(e.mistake()));
            return;
        }
        var candidates = centre.pending;
        if (violated.isEmpty()) {
            Arrays.setAll(graphsByPart, part -> graphs.at(part, centre.vector()));
            candidates = Lists.transform(candidates, this::close);
        }
        var newNodes = withoutContained(candidates);
        for (int part = 0; part < graphsByPart.length && newNodes.size() > 1; part++) {
            newNodes = mergeAt(part, newNodes);
        }
        for (var node : withoutContained(newNodes)) {
            nodes.removeIf(node::contains);
            nodes.add(node);
            visits.add(violated.isEmpty() ? expand(node) : new Visit(node, true, List.of(), null));
        }
        if (!visits.isEmpty()) {
            memberCount = MemberCounter.count(nodes, graphs.budget);
        }
    }

    private static List<Integer> union(List<Integer> first, List<Integer> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }

    private Node close(Node seeds) {
        var sets = new LocalSet[graphsByPart.length];
        for (int part = 0; part < sets.length; part++) {
            sets[part] = graphsByPart[part].close(seeds.sets()[part]);
        }
        return new Node(centre, sets, new Node.Closed(seeds));
    }

    /// Drops the nodes that another one or an expanded one contains.
    private List<Node> withoutContained(List<Node> candidates) {
        var kept = new ArrayList<Node>();
        for (var node : candidates) {
            int comparisons = centre.nodes.size() + 2 * kept.size();
            if (comparisons >= COMPARISONS_PER_WORK) {
                graphs.budget.spend(comparisons / COMPARISONS_PER_WORK);
            }
            if (!isContained(node, kept) && !isContained(node, centre.nodes)) {
                kept.removeIf(node::contains);
                kept.add(node);
            }
        }
        return kept;
    }

    private static boolean isContained(Node node, List<Node> others) {
        for (var other : others) {
            if (other.contains(node)) {
                return true;
            }
        }
        return false;
    }

    /// Unites the nodes that differ only in the set of one part.
    private List<Node> mergeAt(int part, List<Node> candidates) {
        var byOtherSets = new LinkedHashMap<List<LocalSet>, Node>();
        for (var node : candidates) {
            var otherSets = new ArrayList<>(Arrays.asList(node.sets()));
            otherSets.remove(part);
            byOtherSets.merge(otherSets, node, (first, second) -> merge(part, first, second));
        }
        graphs.budget.spend(2L * candidates.size());
        return new ArrayList<>(byOtherSets.values());
    }

    private Node merge(int part, Node first, Node second) {
        var union = new LocalSet.Builder().addAll(first.sets()[part]).addAll(second.sets()[part]);
        return new Node(
                centre, first.setsWith(part, graphs.intern(union)), new Node.Merged(first, second));
    }

    private Visit expand(Node node) {
        var transitions = new ArrayList<Visit.Transition>();
        var stuck = new LocalSet[graphsByPart.length];
        boolean areAllStuck = true;
        int successorsBefore = successors.size();
        for (int part = 0; part < stuck.length; part++) {
            var steps = graphsByPart[part].stepsFrom(node.sets()[part]);
            if (steps.silentMoves().size() > 0) {
                transitions.add(new Visit.Transition(part, steps.silentMoves(), centre.vector()));
            }
            for (var branch : steps.branches()) {
                var exit = branch.exit();
                var key = new Centre.Key(centre.vector().with(exit.writes()), exit.violated());
                var next = centres.apply(key);
                var sets = node.setsWith(part, branch.targets());
                successors.add(new Node(next, sets, new Node.Exited(node, part, exit)));
                if (branch.moves().size() > 0) {
                    transitions.add(new Visit.Transition(part, branch.moves(), next.vector()));
                }
            }
            if (steps.failure() instanceof LocalGraph.Failure(int partState, var mistake)) {
                var state = graphs.parts.firstMember(centre.vector(), node.sets());
                graphs.parts.write(state, part, partState);
                failure = new Suspect(node, state, true, Optional.of(mistake));
            }
            stuck[part] = steps.stuck();
            areAllStuck &= stuck[part].size() > 0;
        }
        graphs.budget.spend((long) WORK_PER_SUCCESSOR * (successors.size() - successorsBefore));
        return new Visit(node, false, transitions, areAllStuck ? stuck : null);
    }
}
