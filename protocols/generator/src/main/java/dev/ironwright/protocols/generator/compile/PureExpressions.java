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

    boolean isSoAt(TreePath path) {
        return switch (path.getLeaf()) {
            case IdentifierTree _, LiteralTree _ -> true;
            case MemberSelectTree it -> isSo(path, it.getExpression());
            case ParenthesizedTree it -> isSo(path, it.getExpression());
            case TypeCastTree it -> isSo(path, it.getExpression());
            case ArrayAccessTree it -> isSo(path, it.getExpression()) && isSo(path, it.getIndex());
            case BinaryTree it ->
                    isSo(path, it.getLeftOperand()) && isSo(path, it.getRightOperand());
            case MethodInvocationTree it ->
                    isOfRecord(new TreePath(path, it.getMethodSelect()))
                            && it.getArguments().isEmpty()
                            && isSo(path, it.getMethodSelect());
            default -> false;
        };
    }

    private boolean isSo(TreePath path, ExpressionTree part) {
        return isSoAt(new TreePath(path, part));
    }

    /// What a record says of itself is taken for a component, or made of components.
    private boolean isOfRecord(TreePath method) {
        var element = trees.getElement(method);
        var owner = element == null ? null : element.getEnclosingElement();
        return owner != null && owner.getKind() == ElementKind.RECORD;
    }
}
