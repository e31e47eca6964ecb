package dev.ironwright.protocols.generator.compile;

import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;

import dev.ironwright.protocols.internal.collect.PersistentList;

import org.jspecify.annotations.Nullable;

import java.util.function.UnaryOperator;

import javax.lang.model.element.ExecutableElement;

/// Redirects `List.copyOf` to [PersistentList#copyOf], so that a defensive copy of a server's large
/// list takes constant time. It adds edits to an [OverflowCheckRewriter].
final class ListCopyWriter extends TreePathScanner<@Nullable Void, @Nullable Void> {

    private final Trees trees;
    private final OverflowCheckRewriter rewriter;
    private final String listClass;

    /// @param runtimeNameMapper maps the simple name of a runtime class to its name in the project
    ListCopyWriter(
            Trees trees, OverflowCheckRewriter rewriter, UnaryOperator<String> runtimeNameMapper) {
        this.trees = trees;
        this.rewriter = rewriter;
        listClass = runtimeNameMapper.apply(PersistentList.class.getSimpleName());
    }

    @Override
    public @Nullable Void visitMethodInvocation(MethodInvocationTree tree, @Nullable Void unused) {
        var select = tree.getMethodSelect();
        if (trees.getElement(new TreePath(getCurrentPath(), select))
                        instanceof ExecutableElement method
                && method.getSimpleName().contentEquals("copyOf")
                && String.valueOf(method.getEnclosingElement()).equals("java.util.List")) {
            int start = rewriter.startOffsetOf(select);
            if (select instanceof MemberSelectTree member) {
                rewriter.replaceRange(
                        start, rewriter.endOffsetOf(member.getExpression()), listClass);
            } else {
                rewriter.replaceRange(start, rewriter.endOffsetOf(select), listClass + ".copyOf");
            }
        }
        return super.visitMethodInvocation(tree, null);
    }
}
