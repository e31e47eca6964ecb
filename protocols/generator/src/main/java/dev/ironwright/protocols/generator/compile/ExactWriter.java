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

    private static final Map<Tree.Kind, String> STEPS =
            Map.of(
                    Tree.Kind.PREFIX_INCREMENT, " + 1",
                    Tree.Kind.POSTFIX_INCREMENT, " + 1",
                    Tree.Kind.PREFIX_DECREMENT, " - 1",
                    Tree.Kind.POSTFIX_DECREMENT, " - 1");

    /// What stands between two operands: blanks and comments, the operator, and more of these.
    private static final Pattern BETWEEN =
            Pattern.compile("((?:\\s|//[^\n]*\n|/\\*.*?\\*/)*)[-+*/](.*)", Pattern.DOTALL);

    private final Trees trees;
    private final SourcePositions positions;
    private final CompilationUnitTree unit;
    private final Overflow overflow;
    private final PureExpressions repeatable;
    private final ExactCalls calls;
    private final ExactText.Names names;
    private final String text;
    private final List<Edit> edits = new ArrayList<>();

    ExactWriter(Trees trees, CompilationUnitTree unit, String text, ExactText.Names names) {
        this.trees = trees;
        this.positions = trees.getSourcePositions();
        this.unit = unit;
        this.overflow = new Overflow(trees);
        this.repeatable = new PureExpressions(trees);
        this.calls = new ExactCalls(trees, names);
        this.names = names;
        this.text = text;
    }

    private record Edit(int from, int to, String text) {}

    /// The file as it is after the scan.
    String written() {
        var written = new StringBuilder();
        int position = 0;
        edits.sort(Comparator.comparingInt(Edit::from));
        for (var edit : edits) {
            written.append(text, position, edit.from()).append(edit.text());
            position = edit.to();
        }
        return written.append(text, position, text.length()).toString();
    }

    @Override
    public @Nullable Void scan(@Nullable Tree tree, @Nullable Void none) {
        var isConstant =
                tree instanceof ExpressionTree
                        && overflow.isConstant(new TreePath(getCurrentPath(), tree));
        return isConstant ? null : super.scan(tree, null);
    }

    @Override
    public @Nullable Void visitMethod(MethodTree method, @Nullable Void none) {
        return method.getName().contentEquals("hashCode") ? null : super.visitMethod(method, null);
    }

    @Override
    public @Nullable Void visitBinary(BinaryTree it, @Nullable Void none) {
        var method = method(getCurrentPath());
        if (method.isEmpty()) {
            return super.visitBinary(it, null);
        }
        insert(begin(it), method + "(");
        argument(it.getLeftOperand());
        int end = end(it.getLeftOperand());
        int begin = begin(it.getRightOperand());
        edits.add(new Edit(end, begin, comma(text.substring(end, begin))));
        argument(it.getRightOperand());
        insert(end(it), ")");
        return null;
    }

    @Override
    public @Nullable Void visitTypeCast(TypeCastTree it, @Nullable Void none) {
        var method = method(getCurrentPath());
        return method.isEmpty() ? super.visitTypeCast(it, null) : call(method, it.getExpression());
    }

    @Override
    public @Nullable Void visitUnary(UnaryTree it, @Nullable Void none) {
        if (STEPS.containsKey(it.getKind())) {
            step(it);
            return null;
        }
        var method = method(getCurrentPath());
        return method.isEmpty() ? super.visitUnary(it, null) : call(method, it.getExpression());
    }

    @Override
    public @Nullable Void visitParenthesized(ParenthesizedTree it, @Nullable Void none) {
        var user = getCurrentPath().getParentPath().getLeaf();
        var isNeeded = !(user instanceof ExpressionTree) || user instanceof SwitchExpressionTree;
        if (isNeeded || method(new TreePath(getCurrentPath(), it.getExpression())).isEmpty()) {
            return super.visitParenthesized(it, null);
        }
        argument(it);
        return null;
    }

    /// The method that calculates exactly what this expression does; empty when it stays.
    private String method(TreePath path) {
        if (!overflow.isWhole(path) || overflow.isMeantAt(path) || overflow.isConstant(path)) {
            return "";
        }
        return switch (path.getLeaf()) {
            case TypeCastTree it ->
                    cast(
                            overflow.kind(new TreePath(path, it.getExpression())),
                            overflow.kind(path));
            case BinaryTree it when isHarmless(it.getKind(), it.getRightOperand()) -> "";
            case Tree it when it instanceof BinaryTree || it instanceof UnaryTree ->
                    operation(it.getKind());
            default -> "";
        };
    }

    private String operation(Tree.Kind kind) {
        var name = OPERATIONS.getOrDefault(kind, "");
        return name.isEmpty() ? "" : names.math() + "." + name;
    }

    /// Only -1 is a divisor that makes a number greater than there are.
    private static boolean isHarmless(Tree.Kind operation, ExpressionTree right) {
        return (right.getKind() == Tree.Kind.INT_LITERAL
                        || right.getKind() == Tree.Kind.LONG_LITERAL)
                && (operation == Tree.Kind.DIVIDE || operation == Tree.Kind.DIVIDE_ASSIGNMENT);
    }

    /// The method for a cast that may lose digits; empty when it cannot.
    private String cast(TypeKind from, TypeKind to) {
        var isFraction = from == TypeKind.FLOAT || from == TypeKind.DOUBLE;
        if (from == to || !from.isPrimitive()) {
            return "";
        }
        return switch (to) {
            case INT -> {
                var narrowed = isFraction ? names.exact() + ".toInt" : "";
                yield from == TypeKind.LONG ? names.math() + ".toIntExact" : narrowed;
            }
            case LONG -> isFraction ? names.exact() + ".toLong" : "";
            case BYTE -> names.exact() + ".toByte";
            case SHORT -> from == TypeKind.BYTE ? "" : names.exact() + ".toShort";
            case CHAR -> names.exact() + ".toChar";
            default -> "";
        };
    }

    /// Puts a call in the place of an operator or cast before its operand.
    private @Nullable Void call(String method, ExpressionTree operand) {
        edits.add(new Edit(begin(getCurrentPath().getLeaf()), begin(operand), method + "("));
        argument(operand);
        insert(end(operand), ")");
        return null;
    }

    /// An operand without the parentheses that it does not need between commas.
    private void argument(ExpressionTree operand) {
        if (operand instanceof ParenthesizedTree it) {
            edits.add(new Edit(begin(it), begin(it.getExpression()), ""));
            argument(it.getExpression());
            edits.add(new Edit(end(it.getExpression()), end(it), ""));
        } else {
            scan(operand, null);
        }
    }

    /// What separates two arguments where an operator did; line breaks and comments stay.
    private static String comma(String operator) {
        var parts = BETWEEN.matcher(operator);
        if (!parts.matches()) {
            throw new IllegalStateException(
                    "expected an arithmetic operator between the operands, but found: " + operator);
        }
        var isSameLine = parts.group(1).isBlank() && !parts.group(1).contains("\n");
        var gap = isSameLine ? parts.group(2) : parts.group(1) + parts.group(2).stripLeading();
        return "," + (gap.isEmpty() ? " " : gap);
    }

    /// `++` and `--`.
    private void step(UnaryTree it) {
        var variable = it.getExpression();
        var kind = overflow.kind(getCurrentPath());
        var isIndex =
                getCurrentPath().getParentPath().getLeaf() instanceof ArrayAccessTree array
                        && array.getIndex().equals(it);
        if (!overflow.isWhole(getCurrentPath())
                || isIndex
                || !repeatable.isSoAt(new TreePath(getCurrentPath(), variable))
                || LoopCounter.isSteppedAt(getCurrentPath(), overflow)) {
            scan(variable, null);
            return;
        }
        var isUp = STEPS.getOrDefault(it.getKind(), "").equals(" + 1");
        var value =
                kind == TypeKind.INT || kind == TypeKind.LONG
                        ? "%s.%s(%s)"
                                .formatted(
                                        names.math(),
                                        isUp ? "incrementExact" : "decrementExact",
                                        text(variable))
                        : "%s(%s%s)"
                                .formatted(
                                        cast(TypeKind.INT, kind),
                                        text(variable),
                                        STEPS.get(it.getKind()));
        var isOldValue = begin(it) == begin(variable) && !isValueIgnored();
        var isNarrow = kind != TypeKind.INT && kind != TypeKind.LONG;
        var type = isNarrow ? "(%s) (".formatted(kind.name().toLowerCase(Locale.ROOT)) : "";
        var before = isOldValue ? "(" + type + "(" : isStatement() ? "" : "(";
        var back = (isUp ? ") - 1)" : ") + 1)") + (isNarrow ? ")" : "");
        var after = isOldValue ? back : isStatement() ? "" : ")";
        edits.add(new Edit(begin(it), begin(variable), before));
        scan(variable, null);
        edits.add(new Edit(end(variable), end(it), " = " + value + after));
    }

    @Override
    public @Nullable Void visitCompoundAssignment(CompoundAssignmentTree it, @Nullable Void none) {
        var variable = it.getVariable();
        var value = it.getExpression();
        var method = operation(it.getKind());
        if (method.isEmpty()
                || !overflow.isWhole(getCurrentPath())
                || isHarmless(it.getKind(), value)
                || !repeatable.isSoAt(new TreePath(getCurrentPath(), variable))) {
            return super.visitCompoundAssignment(it, null);
        }
        var to = overflow.kind(getCurrentPath());
        var from = promoted(to, overflow.kind(new TreePath(getCurrentPath(), value)));
        var cast = cast(from, to);
        var isFraction = from == TypeKind.DOUBLE;
        var operator = text.substring(end(variable), begin(value)).replaceAll("[^-+*/]", "");
        var head =
                isFraction
                        ? "%s(%s %s (".formatted(cast, text(variable), operator)
                        : (cast.isEmpty() ? "" : cast + "(")
                                + "%s(%s, ".formatted(method, text(variable));
        insert(begin(it), isStatement() ? "" : "(");
        scan(variable, null);
        edits.add(new Edit(end(variable), begin(value), " = " + head));
        argument(value);
        insert(end(it), (cast.isEmpty() ? ")" : "))") + (isStatement() ? "" : ")"));
        return null;
    }

    /// The type in which two numbers are calculated with; `float` is taken for `double`.
    private static TypeKind promoted(TypeKind one, TypeKind other) {
        var both = Set.of(one).contains(other) ? Set.of(one) : Set.of(one, other);
        if (both.contains(TypeKind.DOUBLE) || both.contains(TypeKind.FLOAT)) {
            return TypeKind.DOUBLE;
        }
        return both.contains(TypeKind.LONG) ? TypeKind.LONG : TypeKind.INT;
    }

    /// True where an assignment needs no parentheses.
    private boolean isStatement() {
        var user = getCurrentPath().getParentPath().getLeaf();
        return user instanceof ExpressionStatementTree || user instanceof LambdaExpressionTree;
    }

    private boolean isValueIgnored() {
        var user = getCurrentPath().getParentPath();
        return user.getLeaf() instanceof ExpressionStatementTree
                || user.getLeaf() instanceof LambdaExpressionTree
                        && trees.getTypeMirror(user) instanceof DeclaredType type
                        && type.asElement().getEnclosedElements().stream()
                                .filter(it -> it.getModifiers().contains(Modifier.ABSTRACT))
                                .anyMatch(it -> ExactCalls.returned(it) == TypeKind.VOID);
    }

    @Override
    public @Nullable Void visitMethodInvocation(MethodInvocationTree it, @Nullable Void none) {
        var select = it.getMethodSelect();
        var narrowing = calls.narrowing(new TreePath(getCurrentPath(), select));
        if (!narrowing.isEmpty()
                && select instanceof MemberSelectTree member
                && !overflow.goesIntoBits(getCurrentPath())) {
            insert(begin(it), names.exact() + "." + narrowing + "(");
            super.visitMethodInvocation(it, null);
            replace(end(member.getExpression()), end(it), ")");
            return null;
        }
        super.visitMethodInvocation(it, null);
        var exact = calls.of(new TreePath(getCurrentPath(), select));
        if (exact.startsWith("reduce(")) {
            edits.add(new Edit(end(select) - "sum".length(), end(it), exact));
        } else if (!exact.isEmpty()) {
            edits.add(new Edit(begin(select), end(select), exact));
        }
        return null;
    }

    @Override
    public @Nullable Void visitMemberReference(MemberReferenceTree it, @Nullable Void none) {
        var narrowing = calls.narrowing(getCurrentPath());
        var qualifier = new TreePath(getCurrentPath(), it.getQualifierExpression());
        var narrows = !narrowing.isEmpty() && trees.getElement(qualifier) instanceof TypeElement;
        var exact = narrows ? names.exact() + "." + narrowing : calls.of(getCurrentPath());
        if (exact.isEmpty() || exact.startsWith("reduce(")) {
            return super.visitMemberReference(it, null);
        }
        edits.add(new Edit(begin(it), end(it), exact.replaceFirst("\\.(\\w+)$", "::$1")));
        return null;
    }

    void replace(int from, int to, String replacement) {
        edits.add(new Edit(from, to, replacement));
    }

    void insert(int place, String added) {
        edits.add(new Edit(place, place, added));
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
