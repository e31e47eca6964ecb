package dev.ironwright.protocols.generator.compile;

import com.sun.source.tree.ArrayAccessTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;

import javax.lang.model.element.ElementKind;

/// Recognizes expressions without side effects, which rewritten code may evaluate twice.
record PureExpressions(Trees trees) {

    boolean isPure(TreePath path) {
        return switch (path.getLeaf()) {
            case IdentifierTree _, LiteralTree _ -> true;
            case MemberSelectTree it -> isChildPure(path, it.getExpression());
            case ParenthesizedTree it -> isChildPure(path, it.getExpression());
            case TypeCastTree it -> isChildPure(path, it.getExpression());
            case ArrayAccessTree it ->
                    isChildPure(path, it.getExpression()) && isChildPure(path, it.getIndex());
            case BinaryTree it ->
                    isChildPure(path, it.getLeftOperand())
                            && isChildPure(path, it.getRightOperand());
            case MethodInvocationTree it ->
                    isRecordMethod(new TreePath(path, it.getMethodSelect()))
                            && it.getArguments().isEmpty()
                            && isChildPure(path, it.getMethodSelect());
            default -> false;
        };
    }

    private boolean isChildPure(TreePath path, ExpressionTree child) {
        return isPure(new TreePath(path, child));
    }

    /// Returns whether the method is declared in a record. Such methods are assumed to have no
    /// side effects.
    private boolean isRecordMethod(TreePath method) {
        var element = trees.getElement(method);
        var owner = element == null ? null : element.getEnclosingElement();
        return owner != null && owner.getKind() == ElementKind.RECORD;
    }
}
