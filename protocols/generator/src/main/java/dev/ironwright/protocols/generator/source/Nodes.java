package dev.ironwright.protocols.generator.source;

import com.github.javaparser.ast.Node;

import java.util.stream.Stream;

/// Compares and navigates syntax nodes.
public final class Nodes {

    private Nodes() {}

    /// True when both are the same node of the same tree. JavaParser's `equals` is structural.
    @SuppressWarnings("ReferenceEquality")
    public static boolean same(Node firstNode, Node secondNode) {
        return firstNode == secondNode;
    }

    /// Returns the node's ancestors of the given class, innermost first.
    public static <T> Stream<T> ancestors(Node node, Class<T> kind) {
        return node.stream(Node.TreeTraversal.PARENTS).filter(kind::isInstance).map(kind::cast);
    }
}
