package dev.ironwright.protocols.generator.source;

import com.github.javaparser.ast.Node;

/// Compares syntax nodes by identity, because JavaParser's `equals` is structural.
public final class Nodes {

    private Nodes() {}

    /// True when both are the same node of the same tree.
    @SuppressWarnings("ReferenceEquality")
    public static boolean same(Node firstNode, Node secondNode) {
        return firstNode == secondNode;
    }
}
