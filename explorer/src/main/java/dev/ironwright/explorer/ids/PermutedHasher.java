package dev.ironwright.explorer.ids;

import dev.ironwright.explorer.ids.StableHash.HashingStrategy;
import dev.ironwright.protocols.internal.collect.StableMap;
import dev.ironwright.protocols.internal.collect.StableSet;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;

/// Computes the [StableHash] that a plain value would have after a permutation of some records or
/// enum constants (*points*), without building the permuted value. Not thread-safe.
///
/// One traversal reduces a value to a [HashTree]. Trees are cached by object identity, so a
/// successor costs only the parts that its step replaced.
public final class PermutedHasher {

    private static final int CACHE_SIZE = 1 << 12;
    private static final long[] NO_HASHES = {};
    private static final HashTree[] NO_CHILDREN = {};

    private final ToIntFunction<Object> pointIndexOf;
    private final HashTree[] pointTrees;
    private final int variantCount;
    private final @Nullable Object[] cachedValues = new Object[CACHE_SIZE];
    private final @Nullable HashTree[] cachedTrees = new HashTree[CACHE_SIZE];
    private final long[] cachedHashes = new long[CACHE_SIZE];

    // A stack of values: each is a tree if it contains points, and otherwise only a hash.
    private @Nullable HashTree[] treeStack = new HashTree[64];
    private long[] hashStack = new long[64];
    private int stackSize;

    private enum NodeKind {
        CONSTANT,
        POINT,
        SEQUENCE,
        SET,
        MAP,
        OPTIONAL
    }

    /// The parts of a value that contain points, with the hashes of all other parts.
    public static final class HashTree {
        private final NodeKind kind;

        /// The initial hash of a container, the hash of a constant, or the index of a point.
        private final long seed;

        private final @Nullable HashTree[] children;

        /// The hash of each part that has no entry in `children`.
        private final long[] constantHashes;

        private final long[] variantHashes;

        private HashTree(
                NodeKind kind,
                long seed,
                @Nullable HashTree[] children,
                long[] constantHashes,
                long[] variantHashes) {
            this.kind = kind;
            this.seed = seed;
            this.children = children;
            this.constantHashes = constantHashes;
            this.variantHashes = variantHashes;
        }

        /// Returns the value's hash if each point has its substitute hash with this index.
        public long variantHash(int variantIndex) {
            return kind == NodeKind.CONSTANT ? seed : variantHashes[variantIndex];
        }
    }

    /// @param pointIndexOf returns the index of a value in `points`, or -1
    /// @param substituteHashes for each point, equally many hashes for [HashTree#variantHash]
    public PermutedHasher(
            List<?> points, ToIntFunction<Object> pointIndexOf, long[][] substituteHashes) {
        this.pointIndexOf = pointIndexOf;
        variantCount = points.isEmpty() ? 0 : substituteHashes[0].length;
        pointTrees = new HashTree[points.size()];
        for (int i = 0; i < pointTrees.length; i++) {
            long[] ownHash = {StableHash.of(points.get(i))};
            pointTrees[i] =
                    new HashTree(NodeKind.POINT, i, NO_CHILDREN, ownHash, substituteHashes[i]);
        }
    }

    /// Returns the tree of a value that [FastValueHasher] accepts.
    public HashTree treeOf(Object value) {
        stackSize = 0;
        pushValue(value);
        var tree = treeStack[--stackSize];
        return tree != null
                ? tree
                : new HashTree(NodeKind.CONSTANT, hashStack[0], NO_CHILDREN, NO_HASHES, NO_HASHES);
    }

    /// Returns the hash of a value in which each point `p` is replaced by `pointImages[p]`.
    public long permutedHash(HashTree tree, int[] pointImages) {
        if (tree.kind == NodeKind.POINT) {
            return pointTrees[pointImages[(int) tree.seed]].constantHashes[0];
        }
        int start = stackSize;
        for (int i = 0; i < tree.children.length; i++) {
            var child = tree.children[i];
            pushHash(child == null ? tree.constantHashes[i] : permutedHash(child, pointImages));
        }
        long hash = combineHashes(tree.kind, tree.seed, start);
        stackSize = start;
        return hash;
    }

    private void pushHash(long hash) {
        if (stackSize == hashStack.length) {
            hashStack = Arrays.copyOf(hashStack, 2 * stackSize);
            treeStack = Arrays.copyOf(treeStack, 2 * stackSize);
        }
        hashStack[stackSize++] = hash;
    }

    private void push(@Nullable HashTree tree, long hash) {
        pushHash(hash);
        treeStack[stackSize - 1] = tree;
    }

    // A pattern switch is slower until it is compiled.
    @SuppressWarnings({"ReferenceEquality", "IfChainToSwitch"})
    private void pushValue(@Nullable Object value) {
        if (value instanceof Integer number) {
            push(null, RecordHasher.ofInt(number));
        } else if (value == null) {
            push(null, StableHash.NULL_HASH);
        } else if (value instanceof Optional<?> optional) {
            int start = stackSize;
            if (optional.isPresent()) {
                pushValue(optional.get());
            }
            replaceByContainer(NodeKind.OPTIONAL, 1, start);
        } else {
            int cacheIndex = System.identityHashCode(value) & CACHE_SIZE - 1;
            if (cachedValues[cacheIndex] == value) {
                push(cachedTrees[cacheIndex], cachedHashes[cacheIndex]);
            } else {
                pushUncachedValue(value);
                cachedValues[cacheIndex] = value;
                cachedTrees[cacheIndex] = treeStack[stackSize - 1];
                cachedHashes[cacheIndex] = hashStack[stackSize - 1];
            }
        }
    }

    @SuppressWarnings("IfChainToSwitch") // A pattern switch is slower until it is compiled.
    private void pushUncachedValue(Object value) {
        int pointIndex = pointIndexOf.applyAsInt(value);
        if (pointIndex >= 0) {
            push(pointTrees[pointIndex], 0);
            return;
        }
        int start = stackSize;
        var strategy = StableHash.STRATEGY_BY_CLASS.get(value.getClass());
        if (strategy instanceof HashingStrategy.OfRecord) {
            var recordHasher = RecordHasher.of(value.getClass());
            for (int i = 0; i < recordHasher.componentFields.length; i++) {
                pushValue(recordHasher.componentValue(value, i));
            }
            replaceByContainer(NodeKind.SEQUENCE, recordHasher.classHash, start);
        } else if (strategy instanceof HashingStrategy.OfOrderedCollection) {
            pushElements((Collection<?>) value);
            replaceByContainer(NodeKind.SEQUENCE, StableHash.EMPTY_LIST_HASH, start);
        } else if (strategy instanceof HashingStrategy.OfUnorderedCollection) {
            pushElements(StableSet.unordered((Collection<?>) value));
            replaceByContainer(NodeKind.SET, StableHash.EMPTY_SET_HASH, start);
        } else if (strategy instanceof HashingStrategy.OfMap) {
            for (var entry : StableMap.unordered((Map<?, ?>) value).entrySet()) {
                pushValue(entry.getKey());
                pushValue(entry.getValue());
            }
            replaceByContainer(NodeKind.MAP, StableHash.EMPTY_MAP_HASH, start);
        } else {
            push(null, StableHash.of(value));
        }
    }

    private void pushElements(Collection<?> elements) {
        for (var element : elements.toArray()) {
            pushValue(element);
        }
    }

    /// Replaces the values on the stack from `start` on by the container that holds them.
    private void replaceByContainer(NodeKind kind, long seed, int start) {
        int firstWithPoints = start;
        while (firstWithPoints < stackSize && treeStack[firstWithPoints] == null) {
            firstWithPoints++;
        }
        var tree = firstWithPoints < stackSize ? buildTree(kind, seed, start) : null;
        long hash = tree == null ? combineHashes(kind, seed, start) : 0;
        stackSize = start;
        push(tree, hash);
    }

    private HashTree buildTree(NodeKind kind, long seed, int start) {
        var children = new HashTree[stackSize - start];
        System.arraycopy(treeStack, start, children, 0, children.length);
        var constantHashes = Arrays.copyOfRange(hashStack, start, stackSize);
        var variantHashes = new long[variantCount];
        for (int variantIndex = 0; variantIndex < variantCount; variantIndex++) {
            for (int i = 0; i < children.length; i++) {
                if (children[i] != null) {
                    hashStack[start + i] = children[i].variantHashes[variantIndex];
                }
            }
            variantHashes[variantIndex] = combineHashes(kind, seed, start);
        }
        return new HashTree(kind, seed, children, constantHashes, variantHashes);
    }

    /// Combines the hashes on the stack from `start` on, as [StableHash] does.
    private long combineHashes(NodeKind kind, long seed, int start) {
        long hash = seed;
        if (kind == NodeKind.SEQUENCE) {
            for (int i = start; i < stackSize; i++) {
                hash = StableHash.sequence(hash, hashStack[i]);
            }
            return hash;
        }
        if (kind == NodeKind.SET) {
            for (int i = start; i < stackSize; i++) {
                hash += StableHash.mix(hashStack[i]);
            }
        } else if (kind == NodeKind.MAP) {
            for (int i = start; i < stackSize; i += 2) {
                hash += StableHash.sequence(hashStack[i], hashStack[i + 1]);
            }
        } else if (start < stackSize) {
            hash += hashStack[start];
        }
        return kind == NodeKind.CONSTANT ? hash : StableHash.mix(hash);
    }
}
