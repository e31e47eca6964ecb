package dev.ironwright.reports.explain;

import com.sun.source.tree.ArrayAccessTree;
import com.sun.source.tree.AssertTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.DoWhileLoopTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.InstanceOfTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.tree.WhileLoopTree;
import com.sun.source.tree.YieldTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;

import dev.ironwright.protocols.Part;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.IntersectionType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;

/// Classifies resolved expressions: which are conditions, and which operands explain them.

record Expressions(Trees trees, Elements elements) {

    /// Replaces the middle of a long text by an ellipsis.
    static String abbreviate(String text, int maxLength) {
        if (text.codePointCount(0, text.length()) <= maxLength) {
            return text;
        }
        return text.substring(0, text.offsetByCodePoints(0, maxLength / 2))
                + " … "
                + text.substring(text.offsetByCodePoints(text.length(), 3 - maxLength / 2));
    }

    boolean isPrimitive(TreePath path) {
        var type = trees.getTypeMirror(path);
        return type != null && type.getKind().isPrimitive();
    }

    private String typeName(TreePath path) {
        var type = trees.getTypeMirror(path);
        if (type instanceof DeclaredType declared) {
            return declared.asElement().toString();
        }
        return type != null && type.getKind() == TypeKind.BOOLEAN ? Boolean.class.getName() : "";
    }

    boolean createsPart(TreePath path) {
        return path.getLeaf() instanceof MethodInvocationTree
                && typeName(path).equals(Part.class.getName());
    }

    /// Returns the kind of type that a method or lambda is declared to return.
    TypeKind resultKind(TreePath path) {
        if (path.getLeaf() instanceof MethodTree) {
            return ((ExecutableElement) trees.getElement(path)).getReturnType().getKind();
        }
        var type = trees.getTypeMirror(path);
        var interfaces = type instanceof IntersectionType both ? both.getBounds() : List.of(type);
        return interfaces.stream()
                .map(it -> (TypeElement) ((DeclaredType) it).asElement())
                .flatMap(it -> ElementFilter.methodsIn(elements.getAllMembers(it)).stream())
                .filter(it ->
                        it.getModifiers().contains(Modifier.ABSTRACT)
                                && !isObjectMethod(it.getSimpleName()))
                .findFirst()
                .orElseThrow()
                .getReturnType()
                .getKind();
    }

    static boolean isObjectMethod(CharSequence name) {
        return Set.of("equals", "hashCode", "toString").contains(name.toString());
    }

    /// A constant gets no probe, because reachability and conversions depend on its being one.
    boolean isConstant(TreePath path) {
        return switch (path.getLeaf()) {
            case LiteralTree _ -> true;
            case ParenthesizedTree it -> areConstant(path, it.getExpression());
            case UnaryTree it -> areConstant(path, it.getExpression());
            case TypeCastTree it -> areConstant(path, it.getExpression());
            case BinaryTree it -> areConstant(path, it.getRightOperand(), it.getLeftOperand());
            case ConditionalExpressionTree it ->
                    areConstant(
                            path,
                            it.getCondition(),
                            it.getTrueExpression(),
                            it.getFalseExpression());
            case IdentifierTree _, MemberSelectTree _ ->
                    trees.getElement(path) instanceof VariableElement variable
                            && variable.getConstantValue() != null;
            default -> false;
        };
    }

    private boolean areConstant(TreePath parent, Tree... children) {
        return Arrays.stream(children).allMatch(it -> isConstant(new TreePath(parent, it)));
    }

    boolean isCondition(TreePath path) {
        boolean isCandidate =
                switch (path.getLeaf()) {
                    case InstanceOfTree _ -> true;
                    case BinaryTree it -> !isShortCircuit(it);
                    case MethodInvocationTree _, ArrayAccessTree _ -> isTested(path);
                    case IdentifierTree _, MemberSelectTree _ -> isVariable(path) && isTested(path);
                    default -> false;
                };
        return isCandidate && typeName(path).equals(Boolean.class.getName()) && !isConstant(path);
    }

    private static boolean isShortCircuit(Tree tree) {
        return tree.getKind() == Tree.Kind.CONDITIONAL_AND
                || tree.getKind() == Tree.Kind.CONDITIONAL_OR;
    }

    /// Returns false for a value that is only passed on, discarded or assigned to.
    private boolean isTested(TreePath path) {
        var parent = path.getParentPath();
        return switch (parent.getLeaf()) {
            case ParenthesizedTree _ -> isTested(parent);
            case IfTree _,
                    WhileLoopTree _,
                    DoWhileLoopTree _,
                    ForLoopTree _,
                    AssertTree _,
                    CaseTree _,
                    ConditionalExpressionTree _,
                    ReturnTree _,
                    YieldTree _,
                    UnaryTree _,
                    VariableTree _ ->
                    true;
            case BinaryTree it -> isShortCircuit(it);
            case AssignmentTree it -> it.getExpression().equals(path.getLeaf());
            case CompoundAssignmentTree it -> it.getExpression().equals(path.getLeaf());
            case LambdaExpressionTree _ -> resultKind(parent) != TypeKind.VOID;
            default -> createsPart(parent);
        };
    }

    private boolean isVariable(TreePath path) {
        return trees.getElement(path) instanceof VariableElement variable
                && variable.getKind() != ElementKind.ENUM_CONSTANT
                && !Set.of("this", "super", "class").contains(variable.getSimpleName().toString());
    }

    /// Returns the expressions whose values explain a condition.
    List<Tree> operands(TreePath condition) {
        var operands = new ArrayList<Tree>();
        Consumer<Tree> add = tree -> addOperand(new TreePath(condition, tree), operands);
        switch (condition.getLeaf()) {
            case BinaryTree it -> List.of(it.getLeftOperand(), it.getRightOperand()).forEach(add);
            case InstanceOfTree it -> add.accept(it.getExpression());
            case ArrayAccessTree it -> add.accept(it.getIndex());
            case MethodInvocationTree it when !isAccessor(condition) -> {
                addReceiver(condition, operands);
                it.getArguments().forEach(add);
            }
            default -> {}
        }
        return operands;
    }

    private boolean isAccessor(TreePath call) {
        return trees.getElement(call) instanceof ExecutableElement method
                && elements.recordComponentFor(method) != null;
    }

    private void addReceiver(TreePath call, List<Tree> operands) {
        if (((MethodInvocationTree) call.getLeaf()).getMethodSelect()
                instanceof MemberSelectTree select) {
            addOperand(new TreePath(new TreePath(call, select), select.getExpression()), operands);
        }
    }

    private void addOperand(TreePath path, List<Tree> operands) {
        switch (path.getLeaf()) {
            case ParenthesizedTree it ->
                    addOperand(new TreePath(path, it.getExpression()), operands);
            case MethodInvocationTree _ when typeName(path).startsWith("java.util.stream.") ->
                    addReceiver(path, operands);
            case IdentifierTree _, MemberSelectTree _ when isVariable(path) ->
                    operands.add(path.getLeaf());
            case MethodInvocationTree _,
                    ArrayAccessTree _,
                    BinaryTree _,
                    UnaryTree _,
                    TypeCastTree _,
                    NewClassTree _
                    when !isConstant(path) ->
                    operands.add(path.getLeaf());
            default -> {}
        }
    }
}
