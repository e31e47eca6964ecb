package dev.ironwright.prover.source;

import com.google.common.collect.Iterables;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;

import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.Values;

import java.util.Optional;

import javax.lang.model.element.Element;

/// Recognizes the code in a setup that only computes the initial ghost variables.
record GhostCode(SourceIndex sources, OpaqueCode opaqueCode) {

    /// Returns true for a call of `Setup.ghost` that declares an omitted ghost.
    boolean isGhostCall(Tree tree) {
        return tree instanceof MethodInvocationTree call
                && sources.elementOf(call).getSimpleName().contentEquals("ghost")
                && SourceIndex.ownerOf(sources.elementOf(call))
                        .toString()
                        .equals(Setup.class.getName())
                && opaqueCode.hidesGhost(
                        sources.erasureOf(sources.typeOf(call.getArguments().getFirst())))
                && changesNothing(call.getArguments().getFirst());
    }

    /// Returns true if only such a call reads the value that a local variable gets.
    boolean feedsOnlyGhost(Element variable, Tree newValue) {
        var reads = Values.filter(sources.usesOf(variable), it -> !isInAssignmentTo(variable, it));
        return !reads.isEmpty()
                && reads.stream().allMatch(this::isInGhostArgument)
                && changesNothing(newValue);
    }

    private boolean isInAssignmentTo(Element variable, TreePath use) {
        return Iterables.any(
                use,
                it ->
                        it instanceof AssignmentTree assignment
                                && sources.findElement(assignment.getVariable())
                                        .equals(Optional.of(variable))
                                && changesNothing(assignment.getExpression()));
    }

    private boolean isInGhostArgument(TreePath use) {
        return Iterables.any(
                use,
                it ->
                        isGhostCall(it)
                                && Iterables.contains(
                                        use,
                                        ((MethodInvocationTree) it).getArguments().getFirst()));
    }

    private boolean changesNothing(Tree tree) {
        return new Updates(sources).allIn(tree).isEmpty();
    }
}
