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
            case MemberSelectTree tree -> isChildPure(path, tree.getExpression());
            case ParenthesizedTree tree -> isChildPure(path, tree.getExpression());
            case TypeCastTree tree -> isChildPure(path, tree.getExpression());
            case ArrayAccessTree tree ->
                    isChildPure(path, tree.getExpression()) && isChildPure(path, tree.getIndex());
            case BinaryTree tree ->
                    isChildPure(path, tree.getLeftOperand())
                            && isChildPure(path, tree.getRightOperand());
            case MethodInvocationTree tree ->
                    isRecordMethod(new TreePath(path, tree.getMethodSelect()))
                            && tree.getArguments().isEmpty()
                            && isChildPure(path, tree.getMethodSelect());
            default -> false;
        };
    }

    private boolean isChildPure(TreePath parentPath, ExpressionTree child) {
        return isPure(new TreePath(parentPath, child));
    }

    /// Returns whether the method is declared in a record. Such methods are assumed to have no
    /// side effects.
    private boolean isRecordMethod(TreePath methodPath) {
        var element = trees.getElement(methodPath);
        var declaringType = element == null ? null : element.getEnclosingElement();
        return declaringType != null && declaringType.getKind() == ElementKind.RECORD;
    }
}
