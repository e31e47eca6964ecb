import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.*;
import java.util.function.*;
import java.util.stream.*;

/// A B-tree with lookup, insertion and update, one request at a time.
/// After btree.tla of tlaplus/Examples, which has no action that splits an inner node below the root.
public class BTree implements Protocol<BTree.Bounds> {

    record Bounds(@Default("4") int lastKey, @Default("8") int nodes, @Default("2") int capacity,
            @Default("3") int valueCount) {
        List<Integer> keys() {
            return range(1, lastKey);
        }

        List<Value> values() {
            return map(range(0, valueCount - 1), Value::new);
        }
    }

    static final int NONE = -1;

    enum Phase { READY, LOOKUP, DESCEND, PLAN, ADD, SPLIT_LEAF, SPLIT_INNER, SPLIT_ROOT_LEAF, SPLIT_ROOT_INNER, UPDATE }

    enum Kind { GET, INSERT, UPDATE }

    sealed interface Reply {}

    enum Status implements Reply { PENDING, OK, ERROR, MISSING }

    record Value(int id) implements Reply {}

    record Request(Kind kind, int key, Optional<Value> value) {}

    record Node(boolean leaf, Set<Integer> keys, Map<Integer, Integer> children, int last, Map<Integer, Value> values) implements Copyable<Node> {
        boolean free() {
            return leaf && keys.isEmpty();
        }

        int pivot() {
            return keys.stream().sorted().toList().get(keys.size() / 2);
        }

        Node part(Predicate<Integer> keeps) {
            return with(Node::keys, filter(keys, keeps)).with(Node::values, restrict(values, keeps));
        }
    }

    record Tree(List<Node> nodes, int root, int focus, List<Integer> toSplit, Optional<Request> request, Reply reply, Phase phase) implements Copyable<Tree> {
        Tree withNode(int index, Node node) {
            return with(Tree::nodes, replace(nodes, index, node));
        }

        Tree begin(Kind kind, int key, Optional<Value> value, Phase first) {
            return with(Tree::request, Optional.of(new Request(kind, key, value))).with(Tree::reply, Status.PENDING).with(Tree::phase, first);
        }

        Tree answer(Reply result) {
            return with(Tree::reply, result).with(Tree::phase, Phase.READY);
        }

        Tree store() {
            var node = nodes.get(focus);
            return withNode(focus, node.with(Node::keys, plus(node.keys, key())).with(Node::values, put(node.values, key(), request.get().value.get())));
        }

        int key() {
            return request.orElseThrow().key;
        }

        int leafFor(int key) {
            int index = root;
            while (!nodes.get(index).leaf) {
                var node = nodes.get(index);
                index = node.keys.stream().filter(k -> k > key).min(Integer::compare).map(node.children::get).orElse(node.last);
            }
            return index;
        }

        int parentOf(int child) {
            return IntStream.range(0, nodes.size())
                    .filter(i -> nodes.get(i).last == child || nodes.get(i).children.containsValue(child)).findFirst().orElseThrow();
        }

        int free(int skipped) {
            return IntStream.range(0, nodes.size()).filter(i -> nodes.get(i).free()).skip(skipped).findFirst().orElseThrow();
        }

        /// Moves the upper keys of the first leaf to split into a free node.
        Tree halved() {
            int left = toSplit.getFirst(), right = free(0), pivot = nodes.get(left).pivot();
            return withNode(left, nodes.get(left).part(k -> k < pivot)).withNode(right, nodes.get(left).part(k -> k >= pivot))
                    .with(Tree::focus, key() < pivot ? left : right).with(Tree::phase, Phase.ADD);
        }
    }

    @Override
    public Setup setup(Bounds bounds) {
        var nodes = Collections.nCopies(bounds.nodes(), new Node(true, Set.of(), Map.of(), NONE, Map.of()));
        return new Setup()
                .shared(new Tree(nodes, 0, NONE, List.of(), Optional.empty(), Status.PENDING, Phase.READY))
                .symmetric(bounds.values());
    }

    record Get(int key) implements SharedAction<Tree> {
        @Override
        public Outcome<Tree> step(Tree tree) {
            if (tree.phase != Phase.READY) return skip("is busy");
            return to(tree.begin(Kind.GET, key, Optional.empty(), Phase.LOOKUP));
        }
    }

    record Insert(int key, Value value) implements SharedAction<Tree> {
        @Override
        public Outcome<Tree> step(Tree tree) {
            if (tree.phase != Phase.READY) return skip("is busy");
            return to(tree.begin(Kind.INSERT, key, Optional.of(value), Phase.DESCEND));
        }
    }

    record Update(int key, Value value) implements SharedAction<Tree> {
        @Override
        public Outcome<Tree> step(Tree tree) {
            if (tree.phase != Phase.READY) return skip("is busy");
            return to(tree.begin(Kind.UPDATE, key, Optional.of(value), Phase.UPDATE).with(Tree::focus, tree.leafFor(key)));
        }
    }

    record Lookup() implements SharedAction<Tree> {
        @Override
        public Outcome<Tree> step(Tree tree) {
            if (tree.phase != Phase.LOOKUP) return skip("another phase");
            var leaf = tree.nodes.get(tree.leafFor(tree.key()));
            return to(tree.answer(leaf.keys.contains(tree.key()) ? leaf.values.get(tree.key()) : Status.MISSING));
        }
    }

    record Overwrite() implements SharedAction<Tree> {
        @Override
        public Outcome<Tree> step(Tree tree) {
            if (tree.phase != Phase.UPDATE) return skip("another phase");
            boolean present = tree.nodes.get(tree.focus).keys.contains(tree.key());
            return to((present ? tree.store().answer(Status.OK) : tree.answer(Status.ERROR)).with(Tree::focus, NONE));
        }
    }

    record Descend(Bounds bounds) implements SharedAction<Tree> {
        @Override
        public Outcome<Tree> step(Tree tree) {
            if (tree.phase != Phase.DESCEND) return skip("another phase");
            int leaf = tree.leafFor(tree.key());
            boolean full = tree.nodes.get(leaf).keys.size() == bounds.capacity;
            return to(tree.with(Tree::focus, leaf).with(Tree::toSplit, full ? List.of(leaf) : List.of()).with(Tree::phase, full ? Phase.PLAN : Phase.ADD));
        }
    }

    record Plan(Bounds bounds) implements SharedAction<Tree> {
        @Override
        public Outcome<Tree> step(Tree tree) {
            if (tree.phase != Phase.PLAN) return skip("another phase");
            int node = tree.toSplit.getFirst();
            boolean leaf = tree.nodes.get(node).leaf;
            if (node == tree.root) return to(tree.with(Tree::phase, leaf ? Phase.SPLIT_ROOT_LEAF : Phase.SPLIT_ROOT_INNER));
            int parent = tree.parentOf(node);
            if (tree.nodes.get(parent).keys.size() == bounds.capacity) return to(tree.with(Tree::toSplit, prepend(parent, tree.toSplit)));
            return to(tree.with(Tree::phase, leaf ? Phase.SPLIT_LEAF : Phase.SPLIT_INNER));
        }
    }

    record Add() implements SharedAction<Tree> {
        @Override
        public Outcome<Tree> step(Tree tree) {
            if (tree.phase != Phase.ADD) return skip("another phase");
            boolean present = tree.nodes.get(tree.focus).keys.contains(tree.key());
            return to(present ? tree.answer(Status.ERROR) : tree.store().answer(Status.OK));
        }
    }

    record SplitRootLeaf() implements SharedAction<Tree> {
        @Override
        public Outcome<Tree> step(Tree tree) {
            if (tree.phase != Phase.SPLIT_ROOT_LEAF) return skip("another phase");
            int left = tree.toSplit.getFirst(), pivot = tree.nodes.get(left).pivot(), top = tree.free(1);
            return to(tree.halved().with(Tree::root, top).withNode(top, new Node(false, Set.of(pivot), Map.of(pivot, left), tree.free(0), Map.of())));
        }
    }

    record SplitLeaf() implements SharedAction<Tree> {
        @Override
        public Outcome<Tree> step(Tree tree) {
            if (tree.phase != Phase.SPLIT_LEAF) return skip("another phase");
            int left = tree.toSplit.getFirst(), right = tree.free(0), pivot = tree.nodes.get(left).pivot(), above = tree.parentOf(left);
            var old = tree.nodes.get(above);
            var parent = old.with(Node::keys, plus(old.keys, pivot)).with(Node::children, put(old.children, pivot, left));
            if (old.last == left) return to(tree.halved().withNode(above, parent.with(Node::last, right)));
            int bound = Collections.min(filter(old.keys, k -> old.children.get(k) == left));
            return to(tree.halved().withNode(above, parent.with(Node::children, put(parent.children, bound, right))));
        }
    }

    record SplitRootInner() implements SharedAction<Tree> {
        @Override
        public Outcome<Tree> step(Tree tree) {
            if (tree.phase != Phase.SPLIT_ROOT_INNER) return skip("another phase");
            int left = tree.toSplit.getFirst(), right = tree.free(0), top = tree.free(1);
            var old = tree.nodes.get(left);
            int pivot = old.pivot();
            var upper = filter(old.keys, k -> k > pivot);
            return to(tree.with(Tree::root, top).with(Tree::toSplit, List.of()).with(Tree::phase, Phase.ADD)
                    .withNode(top, new Node(false, Set.of(pivot), Map.of(pivot, left), right, Map.of()))
                    .withNode(right, new Node(false, upper, restrict(old.children, upper::contains), old.last, Map.of()))
                    .withNode(left, new Node(false, filter(old.keys, k -> k < pivot),
                            restrict(old.children, k -> !upper.contains(k)), old.children.get(pivot), Map.of())));
        }
    }

    record OnlyInnerNodesHaveLast(Tree tree) implements Invariant {
        @Override
        public boolean holds() {
            return tree.nodes.stream().allMatch(node -> node.leaf == (node.last == NONE));
        }
    }

    record KeysAreOrdered(Tree tree) implements Invariant {
        @Override
        public boolean holds() {
            return tree.nodes.stream().allMatch(node -> node.leaf || node.keys.stream()
                    .allMatch(k -> tree.nodes.get(node.children.get(k)).keys.stream().allMatch(below -> below < k)));
        }
    }

    record LeafKeysAreUnique(Tree tree) implements Invariant {
        @Override
        public boolean holds() {
            var keys = tree.nodes.stream().filter(Node::leaf).flatMap(node -> node.keys.stream()).toList();
            return Set.copyOf(keys).size() == keys.size();
        }
    }

    record SomeNodeIsFree(Tree tree) implements Invariant {
        @Override
        public boolean holds() {
            return tree.nodes.stream().anyMatch(Node::free);
        }
    }
}
