package dev.ironwright.prover.source;

import com.google.common.base.Ascii;
import com.sun.source.tree.AssertTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.Tree;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Finds the part of a failed proof that is to blame, by repeating it with some checks waived.
///
/// A check is identified by a clause that the user reads, such as `total >= 0 (Bank.java:9) holds`.
/// A translation with waivers only explains a failure. It never proves anything.
public final class Waivers {
    private static final ScopedValue<Predicate<Check>> WAIVED = ScopedValue.newInstance();
    private static final ScopedValue<Set<Tree>> SKIPPED = ScopedValue.newInstance();
    private static final int MAX_SHOWN_LENGTH = 160;

    /// A part of a proof that can be waived.
    ///
    /// @param isOfGoal true for a conjunct of the claim or contract itself
    public record Check(String clause, boolean isOfGoal) {}

    private Waivers() {}

    /// Returns the first check with which a failed proof fails, or empty if it fails without any.
    ///
    /// @param translation translates the proof again, which announces its checks in order
    /// @param proof translates it again, and returns true if the solver then succeeds
    public static Optional<Check> firstFailing(Runnable translation, BooleanSupplier proof) {
        var checks = announcedBy(translation);
        int provedCount = -1;
        int failedCount = checks.size();
        while (provedCount + 1 < failedCount) {
            int count = (provedCount + 1 + failedCount) / 2;
            var waived = checks.subList(count, checks.size());
            if (ScopedValue.where(WAIVED, waived::contains).call(proof::getAsBoolean)) {
                provedCount = count;
            } else {
                failedCount = count;
            }
        }
        return provedCount < 0 ? Optional.empty() : Optional.of(checks.get(provedCount));
    }

    /// Returns the checks that a translation announces, in order.
    public static List<Check> announcedBy(Runnable translation) {
        var announced = new LinkedHashSet<Check>();
        Predicate<Check> recorder =
                it -> {
                    announced.add(it);
                    return false;
                };
        ScopedValue.where(WAIVED, recorder).run(translation);
        return List.copyOf(announced);
    }

    /// Returns true while a failure is being explained.
    public static boolean areActive() {
        return WAIVED.isBound();
    }

    /// Announces a check, and returns true if the translation is to assume it instead.
    static boolean covers(String clause) {
        return covers(new Check(clause, /* isOfGoal= */ false));
    }

    private static boolean covers(Check check) {
        return areActive() && WAIVED.get().test(check);
    }

    /// Announces each conjunct of a condition as a check, and treats the waived ones as true.
    ///
    /// @param condition an expression, an `assert` statement or a boolean method
    /// @param check makes a check of a conjunct's text and location
    static <T> T byConjunct(
            SourceIndex sources,
            Tree condition,
            Function<String, Check> check,
            Supplier<T> evaluation) {
        if (!areActive()) {
            return evaluation.get();
        }
        var waived =
                conjunctsOf(condition)
                        .filter(it -> covers(check.apply(describe(sources, it))))
                        .toList();
        return ScopedValue.where(SKIPPED, Set.copyOf(waived)).call(evaluation::get);
    }

    static boolean skips(Tree conjunct) {
        return SKIPPED.isBound() && SKIPPED.get().contains(conjunct);
    }

    private static String describe(SourceIndex sources, Tree conjunct) {
        var text =
                conjunct.toString().replaceAll("\\s+", " ").replaceAll("\\((\\w+)\\)->", "$1 -> ");
        return "`"
                + Ascii.truncate(text, MAX_SHOWN_LENGTH, "…")
                + "` ("
                + sources.locationOf(conjunct)
                + ")";
    }

    private static Stream<Tree> conjunctsOf(@Nullable Tree tree) {
        return switch (tree) {
            case MethodTree it -> conjunctsOf(it.getBody());
            case BlockTree it -> it.getStatements().stream().flatMap(Waivers::conjunctsOf);
            case IfTree it ->
                    Stream.concat(
                            conjunctsOf(it.getThenStatement()), conjunctsOf(it.getElseStatement()));
            case ReturnTree it -> conjunctsOf(it.getExpression());
            case AssertTree it -> conjunctsOf(it.getCondition());
            case ParenthesizedTree it -> conjunctsOf(it.getExpression());
            case BinaryTree it when it.getKind() == Tree.Kind.CONDITIONAL_AND ->
                    Stream.concat(
                            conjunctsOf(it.getLeftOperand()), conjunctsOf(it.getRightOperand()));
            case BinaryTree it when it.getKind() == Tree.Kind.CONDITIONAL_OR ->
                    partsOr(it.getRightOperand(), it);
            case MethodInvocationTree it
                    when it.getMethodSelect() instanceof MemberSelectTree method
                            && method.getIdentifier().contentEquals("allMatch")
                            && it.getArguments().size() == 1
                            && it.getArguments().getFirst()
                                    instanceof LambdaExpressionTree lambda ->
                    partsOr(lambda.getBody(), it);
            case ExpressionTree it -> Stream.of(it);
            case null, default -> Stream.empty();
        };
    }

    private static Stream<Tree> partsOr(Tree conclusion, Tree whole) {
        var parts = conjunctsOf(conclusion).toList();
        return parts.size() > 1 ? parts.stream() : Stream.of(whole);
    }
}
