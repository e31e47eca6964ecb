package dev.ironwright.protocols.generator.compile;

import com.sun.source.tree.ArrayAccessTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.SwitchExpressionTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;

/// Rewrites a source file to check for overflow: `a + b` becomes `Math.addExact(a, b)`.
final class ExactWriter extends TreePathScanner<@Nullable Void, @Nullable Void> {

    private static final Map<Tree.Kind, String> OPERATIONS =
            Map.ofEntries(
                    Map.entry(Tree.Kind.PLUS, "addExact"),
                    Map.entry(Tree.Kind.MINUS, "subtractExact"),
                    Map.entry(Tree.Kind.MULTIPLY, "multiplyExact"),
                    Map.entry(Tree.Kind.DIVIDE, "divideExact"),
                    Map.entry(Tree.Kind.UNARY_MINUS, "negateExact"),
                    Map.entry(Tree.Kind.PLUS_ASSIGNMENT, "addExact"),
                    Map.entry(Tree.Kind.MINUS_ASSIGNMENT, "subtractExact"),
                    Map.entry(Tree.Kind.MULTIPLY_ASSIGNMENT, "multiplyExact"),
                    Map.entry(Tree.Kind.DIVIDE_ASSIGNMENT, "divideExact"));

    private static final Map<Tree.Kind, String> INCREMENTS =
            Map.of(
                    Tree.Kind.PREFIX_INCREMENT, " + 1",
                    Tree.Kind.POSTFIX_INCREMENT, " + 1",
                    Tree.Kind.PREFIX_DECREMENT, " - 1",
                    Tree.Kind.POSTFIX_DECREMENT, " - 1");

    /// Matches the text between two operands: the operator, and whitespace and comments
    /// around it.
    private static final Pattern OPERATOR_TEXT =
            Pattern.compile("((?:\\s|//[^\n]*\n|/\\*.*?\\*/)*)[-+*/](.*)", Pattern.DOTALL);

    private final Trees trees;
    private final SourcePositions positions;
    private final CompilationUnitTree unit;
    private final Overflow overflow;
    private final PureExpressions pureExpressions;
    private final ExactCalls calls;
    private final ExactText.Names names;
    private final String text;
    private final List<Edit> edits = new ArrayList<>();

    ExactWriter(Trees trees, CompilationUnitTree unit, String text, ExactText.Names names) {
        this.trees = trees;
        this.positions = trees.getSourcePositions();
        this.unit = unit;
        this.overflow = new Overflow(trees);
        this.pureExpressions = new PureExpressions(trees);
        this.calls = new ExactCalls(trees, names);
        this.names = names;
        this.text = text;
    }

    private record Edit(int from, int to, String text) {}

    /// Returns the source text with all recorded edits applied.
    String editedText() {
        var result = new StringBuilder();
        int position = 0;
        edits.sort(Comparator.comparingInt(Edit::from));
        for (var edit : edits) {
            result.append(text, position, edit.from()).append(edit.text());
            position = edit.to();
        }
        return result.append(text, position, text.length()).toString();
    }

    @Override
    public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
        var isConstant =
                tree instanceof ExpressionTree
                        && overflow.isConstant(new TreePath(getCurrentPath(), tree));
        return isConstant ? null : super.scan(tree, null);
    }

    @Override
    public @Nullable Void visitMethod(MethodTree method, @Nullable Void unused) {
        return method.getName().contentEquals("hashCode") ? null : super.visitMethod(method, null);
    }

    @Override
    public @Nullable Void visitBinary(BinaryTree tree, @Nullable Void unused) {
        var method = checkedMethod(getCurrentPath());
        if (method.isEmpty()) {
            return super.visitBinary(tree, null);
        }
        insert(begin(tree), method + "(");
        rewriteAsArgument(tree.getLeftOperand());
        int end = end(tree.getLeftOperand());
        int begin = begin(tree.getRightOperand());
        edits.add(new Edit(end, begin, operatorToComma(text.substring(end, begin))));
        rewriteAsArgument(tree.getRightOperand());
        insert(end(tree), ")");
        return null;
    }

    @Override
    public @Nullable Void visitTypeCast(TypeCastTree tree, @Nullable Void unused) {
        var method = checkedMethod(getCurrentPath());
        return method.isEmpty()
                ? super.visitTypeCast(tree, null)
                : replaceWithCall(method, tree.getExpression());
    }

    @Override
    public @Nullable Void visitUnary(UnaryTree tree, @Nullable Void unused) {
        if (INCREMENTS.containsKey(tree.getKind())) {
            rewriteIncrement(tree);
            return null;
        }
        var method = checkedMethod(getCurrentPath());
        return method.isEmpty()
                ? super.visitUnary(tree, null)
                : replaceWithCall(method, tree.getExpression());
    }

    @Override
    public @Nullable Void visitParenthesized(ParenthesizedTree tree, @Nullable Void unused) {
        var parent = getCurrentPath().getParentPath().getLeaf();
        var isNeeded =
                !(parent instanceof ExpressionTree) || parent instanceof SwitchExpressionTree;
        if (isNeeded
                || checkedMethod(new TreePath(getCurrentPath(), tree.getExpression())).isEmpty()) {
            return super.visitParenthesized(tree, null);
        }
        rewriteAsArgument(tree);
        return null;
    }

    /// Returns the overflow-checking method that replaces the expression's operator or cast,
    /// or "" if no check is needed.
    private String checkedMethod(TreePath path) {
        if (!overflow.isIntegral(path)
                || overflow.isWrapAroundIntended(path)
                || overflow.isConstant(path)) {
            return "";
        }
        return switch (path.getLeaf()) {
            case TypeCastTree tree ->
                    checkedCast(
                            overflow.kind(new TreePath(path, tree.getExpression())),
                            overflow.kind(path));
            case BinaryTree tree when isDivisionByLiteral(tree.getKind(), tree.getRightOperand()) ->
                    "";
            case Tree tree when tree instanceof BinaryTree || tree instanceof UnaryTree ->
                    checkedOperation(tree.getKind());
            default -> "";
        };
    }

    private String checkedOperation(Tree.Kind kind) {
        var name = OPERATIONS.getOrDefault(kind, "");
        return name.isEmpty() ? "" : names.math() + "." + name;
    }

    /// Returns whether the operation divides by an integer literal. Such a division is assumed
    /// not to overflow, because overflow requires the divisor -1.
    private static boolean isDivisionByLiteral(Tree.Kind operation, ExpressionTree right) {
        return (right.getKind() == Tree.Kind.INT_LITERAL
                        || right.getKind() == Tree.Kind.LONG_LITERAL)
                && (operation == Tree.Kind.DIVIDE || operation == Tree.Kind.DIVIDE_ASSIGNMENT);
    }

    /// Returns the overflow-checking method for a cast, or "" if the cast cannot overflow.
    private String checkedCast(TypeKind from, TypeKind to) {
        var isFloatingPoint = from == TypeKind.FLOAT || from == TypeKind.DOUBLE;
        if (from == to || !from.isPrimitive()) {
            return "";
        }
        return switch (to) {
            case INT -> {
                var floatConversion = isFloatingPoint ? names.exact() + ".toInt" : "";
                yield from == TypeKind.LONG ? names.math() + ".toIntExact" : floatConversion;
            }
            case LONG -> isFloatingPoint ? names.exact() + ".toLong" : "";
            case BYTE -> names.exact() + ".toByte";
            case SHORT -> from == TypeKind.BYTE ? "" : names.exact() + ".toShort";
            case CHAR -> names.exact() + ".toChar";
            default -> "";
        };
    }

    /// Replaces the unary or cast expression being visited with the call `method(operand)`.
    private @Nullable Void replaceWithCall(String method, ExpressionTree operand) {
        edits.add(new Edit(begin(getCurrentPath().getLeaf()), begin(operand), method + "("));
        rewriteAsArgument(operand);
        insert(end(operand), ")");
        return null;
    }

    /// Rewrites an operand as a method argument, dropping its enclosing parentheses.
    private void rewriteAsArgument(ExpressionTree operand) {
        if (operand instanceof ParenthesizedTree tree) {
            edits.add(new Edit(begin(tree), begin(tree.getExpression()), ""));
            rewriteAsArgument(tree.getExpression());
            edits.add(new Edit(end(tree.getExpression()), end(tree), ""));
        } else {
            scan(operand, null);
        }
    }

    /// Replaces the operator between two operands with a comma, keeping line breaks and
    /// comments.
    private static String operatorToComma(String operator) {
        var matcher = OPERATOR_TEXT.matcher(operator);
        if (!matcher.matches()) {
            throw new IllegalStateException(
                    "expected an arithmetic operator between the operands, but found: " + operator);
        }
        var isSameLine = matcher.group(1).isBlank() && !matcher.group(1).contains("\n");
        var whitespace =
                isSameLine ? matcher.group(2) : matcher.group(1) + matcher.group(2).stripLeading();
        return "," + (whitespace.isEmpty() ? " " : whitespace);
    }

    /// Rewrites `++` or `--` as an assignment that checks for overflow.
    private void rewriteIncrement(UnaryTree tree) {
        var variable = tree.getExpression();
        var kind = overflow.kind(getCurrentPath());
        var isIndex =
                getCurrentPath().getParentPath().getLeaf() instanceof ArrayAccessTree array
                        && array.getIndex().equals(tree);
        if (!overflow.isIntegral(getCurrentPath())
                || isIndex
                || !pureExpressions.isPure(new TreePath(getCurrentPath(), variable))
                || LoopCounter.isSafeUpdate(getCurrentPath(), overflow)) {
            scan(variable, null);
            return;
        }
        var isIncrement = INCREMENTS.getOrDefault(tree.getKind(), "").equals(" + 1");
        var value =
                kind == TypeKind.INT || kind == TypeKind.LONG
                        ? "%s.%s(%s)"
                                .formatted(
                                        names.math(),
                                        isIncrement ? "incrementExact" : "decrementExact",
                                        text(variable))
                        : "%s(%s%s)"
                                .formatted(
                                        checkedCast(TypeKind.INT, kind),
                                        text(variable),
                                        INCREMENTS.get(tree.getKind()));
        var isOldValue = begin(tree) == begin(variable) && !isValueIgnored();
        var isNarrow = kind != TypeKind.INT && kind != TypeKind.LONG;
        var type = isNarrow ? "(%s) (".formatted(kind.name().toLowerCase(Locale.ROOT)) : "";
        var prefix = isOldValue ? "(" + type + "(" : isStatement() ? "" : "(";
        var undoIncrement = (isIncrement ? ") - 1)" : ") + 1)") + (isNarrow ? ")" : "");
        var suffix = isOldValue ? undoIncrement : isStatement() ? "" : ")";
        edits.add(new Edit(begin(tree), begin(variable), prefix));
        scan(variable, null);
        edits.add(new Edit(end(variable), end(tree), " = " + value + suffix));
    }

    @Override
    public @Nullable Void visitCompoundAssignment(
            CompoundAssignmentTree tree, @Nullable Void unused) {
        var variable = tree.getVariable();
        var value = tree.getExpression();
        var method = checkedOperation(tree.getKind());
        if (method.isEmpty()
                || !overflow.isIntegral(getCurrentPath())
                || isDivisionByLiteral(tree.getKind(), value)
                || !pureExpressions.isPure(new TreePath(getCurrentPath(), variable))) {
            return super.visitCompoundAssignment(tree, null);
        }
        var to = overflow.kind(getCurrentPath());
        var from = promotedType(to, overflow.kind(new TreePath(getCurrentPath(), value)));
        var cast = checkedCast(from, to);
        var isFloatingPoint = from == TypeKind.DOUBLE;
        var operator = text.substring(end(variable), begin(value)).replaceAll("[^-+*/]", "");
        var assignmentPrefix =
                isFloatingPoint
                        ? "%s(%s %s (".formatted(cast, text(variable), operator)
                        : (cast.isEmpty() ? "" : cast + "(")
                                + "%s(%s, ".formatted(method, text(variable));
        insert(begin(tree), isStatement() ? "" : "(");
        scan(variable, null);
        edits.add(new Edit(end(variable), begin(value), " = " + assignmentPrefix));
        rewriteAsArgument(value);
        insert(end(tree), (cast.isEmpty() ? ")" : "))") + (isStatement() ? "" : ")"));
        return null;
    }

    /// Returns the type of an arithmetic operation on two operands, treating `float` as
    /// `double`.
    private static TypeKind promotedType(TypeKind leftType, TypeKind rightType) {
        var operandTypes =
                Set.of(leftType).contains(rightType)
                        ? Set.of(leftType)
                        : Set.of(leftType, rightType);
        if (operandTypes.contains(TypeKind.DOUBLE) || operandTypes.contains(TypeKind.FLOAT)) {
            return TypeKind.DOUBLE;
        }
        return operandTypes.contains(TypeKind.LONG) ? TypeKind.LONG : TypeKind.INT;
    }

    /// Returns whether the current expression is a statement or a lambda body, where an
    /// assignment needs no parentheses.
    private boolean isStatement() {
        var parent = getCurrentPath().getParentPath().getLeaf();
        return parent instanceof ExpressionStatementTree || parent instanceof LambdaExpressionTree;
    }

    private boolean isValueIgnored() {
        var parent = getCurrentPath().getParentPath();
        return parent.getLeaf() instanceof ExpressionStatementTree
                || parent.getLeaf() instanceof LambdaExpressionTree
                        && trees.getTypeMirror(parent) instanceof DeclaredType type
                        && type.asElement().getEnclosedElements().stream()
                                .filter(tree -> tree.getModifiers().contains(Modifier.ABSTRACT))
                                .anyMatch(tree -> ExactCalls.returnKind(tree) == TypeKind.VOID);
    }

    @Override
    public @Nullable Void visitMethodInvocation(MethodInvocationTree tree, @Nullable Void unused) {
        var select = tree.getMethodSelect();
        var narrowingMethod = calls.narrowingMethod(new TreePath(getCurrentPath(), select));
        if (!narrowingMethod.isEmpty()
                && select instanceof MemberSelectTree member
                && !overflow.isBitwiseOperand(getCurrentPath())) {
            insert(begin(tree), names.exact() + "." + narrowingMethod + "(");
            super.visitMethodInvocation(tree, null);
            replace(end(member.getExpression()), end(tree), ")");
            return null;
        }
        super.visitMethodInvocation(tree, null);
        var checkedCall = calls.replacement(new TreePath(getCurrentPath(), select));
        if (checkedCall.startsWith("reduce(")) {
            edits.add(new Edit(end(select) - "sum".length(), end(tree), checkedCall));
        } else if (!checkedCall.isEmpty()) {
            edits.add(new Edit(begin(select), end(select), checkedCall));
        }
        return null;
    }

    @Override
    public @Nullable Void visitMemberReference(MemberReferenceTree tree, @Nullable Void unused) {
        var narrowingMethod = calls.narrowingMethod(getCurrentPath());
        var qualifier = new TreePath(getCurrentPath(), tree.getQualifierExpression());
        var isNarrowing =
                !narrowingMethod.isEmpty() && trees.getElement(qualifier) instanceof TypeElement;
        var checkedCall =
                isNarrowing
                        ? names.exact() + "." + narrowingMethod
                        : calls.replacement(getCurrentPath());
        if (checkedCall.isEmpty() || checkedCall.startsWith("reduce(")) {
            return super.visitMemberReference(tree, null);
        }
        edits.add(new Edit(begin(tree), end(tree), checkedCall.replaceFirst("\\.(\\w+)$", "::$1")));
        return null;
    }

    void replace(int from, int to, String replacement) {
        edits.add(new Edit(from, to, replacement));
    }

    void insert(int offset, String insertion) {
        edits.add(new Edit(offset, offset, insertion));
    }

    String text(Tree tree) {
        return text.substring(begin(tree), end(tree));
    }

    int begin(Tree tree) {
        return (int) positions.getStartPosition(unit, tree);
    }

    int end(Tree tree) {
        return (int) positions.getEndPosition(unit, tree);
    }
}
