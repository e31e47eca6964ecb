package dev.ironwright.prover.source;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CatchTree;
import com.sun.source.tree.DoWhileLoopTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.LabeledStatementTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewArrayTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.SynchronizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TryTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.tree.WhileLoopTree;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.value.Chosen;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Rejections;
import dev.ironwright.prover.value.UnknownValues;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Marker;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.BaseStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

/// Stands in for rejected code while [Rejections] are collected, so that the constructs inside it
/// and after it are found in the same run.
final class Substitutes {
    private final SourceIndex sources;
    private final Evaluator evaluator;

    /// Searching each tree once keeps nested rejections from taking exponential time.
    private final Set<Tree> searchedCode = new HashSet<>();

    private int valueCount;

    Substitutes(SourceIndex sources, Evaluator evaluator) {
        this.sources = sources;
        this.evaluator = evaluator;
    }

    /// Returns an arbitrary value, with which no later branch or call is skipped. It is undefined
    /// for a type that no state could hold.
    Value valueOf(TypeMirror type) {
        boolean isBoolean = type.getKind() == TypeKind.BOOLEAN;
        if (isBoolean || JavaTypes.isInteger(type)) {
            return JavaTypes.convert(Value.of(Term.freshVariable(isBoolean)), type);
        }
        if (!(type instanceof DeclaredType)) {
            return Marker.UNDEFINED;
        }
        // These rejections would concern the substitute, and not the model.
        var obstacles = new ArrayList<UnsupportedConstructException>();
        var values = new ArrayList<Value>();
        Rejections.collect(
                obstacles,
                () -> values.add(Rejections.recover(() -> read(type), () -> Marker.UNDEFINED)));
        return obstacles.isEmpty() ? values.getFirst() : Marker.UNDEFINED;
    }

    private Value read(TypeMirror type) {
        var value =
                new UnknownValues("", Map.of(), _ -> {})
                        .read(storedTypeOf(type), "substitute.v" + valueCount++, List.of());
        var _ = Equality.isRepresentable(value); // It visits the elements, which are lazy.
        return value;
    }

    private Type storedTypeOf(TypeMirror type) {
        var raw = sources.erasureOf(type);
        if (raw == IntStream.class || raw == LongStream.class) {
            return Chosen.generic(
                    List.class, List.of(raw == IntStream.class ? Integer.class : Long.class));
        }
        var general =
                Stream.<Class<?>>of(List.class, Set.class, Map.class)
                        .filter(it -> it.isAssignableFrom(raw))
                        .findFirst()
                        .orElse(BaseStream.class.isAssignableFrom(raw) ? List.class : raw);
        return type instanceof DeclaredType declared
                ? Chosen.generic(
                        general, Values.map(declared.getTypeArguments(), this::storedTypeOf))
                : raw;
    }

    /// Searches rejected code, and returns the variables afterwards. Those that it declares or
    /// changes have arbitrary values.
    Bindings skip(Tree code, Bindings bindings) {
        var result = bindings;
        for (var variable : new Updates(sources).variablesChangedIn(code)) {
            if (bindings.find(variable).isPresent()) {
                result = result.with(variable, valueOf(variable.asType()));
            }
        }
        for (var tree : SourceIndex.subtreesOf(code)) {
            if (tree instanceof VariableTree) {
                var variable = sources.elementOf(tree);
                result = result.with(variable, valueOf(variable.asType()));
            }
        }
        search(code, result);
        return result;
    }

    /// Like [#skip], for a condition, which may then be true or false.
    Patterns.Match skipTest(ExpressionTree condition, Bindings bindings) {
        return new Patterns.Match(Term.freshVariable(true), skip(condition, bindings));
    }

    /// Evaluates the parts of rejected code, for their own rejections.
    void search(Tree code, Bindings bindings) {
        if (!searchedCode.add(code)) {
            return;
        }
        var inner =
                bindings.withJump(code, Tree.Kind.BREAK, _ -> Marker.UNDEFINED)
                        .withJump(code, Tree.Kind.CONTINUE, _ -> Marker.UNDEFINED);
        for (var part : partsOf(code)) {
            var _ =
                    sources.locatedAt(
                            part,
                            () ->
                                    Rejections.recover(
                                            () -> run(part, inner), () -> Marker.UNDEFINED));
        }
    }

    private Value run(Tree part, Bindings bindings) {
        if (part instanceof StatementTree statement) {
            return evaluator.statements().execute(statement, bindings, _ -> Marker.UNDEFINED);
        }
        if (part instanceof LambdaExpressionTree lambda) {
            return run(lambda.getBody(), skip(lambda, bindings));
        }
        if (part instanceof ExpressionTree effect && isStatement(effect)) {
            return evaluator.statements().executeEffect(effect, bindings, _ -> Marker.UNDEFINED);
        }
        if (part instanceof MemberReferenceTree
                && sources.elementOf(part) instanceof ExecutableElement method
                && evaluator.hasBody(method)) {
            var receiver =
                    method.getModifiers().contains(Modifier.STATIC)
                            ? Marker.UNDEFINED
                            : valueOf(SourceIndex.ownerOf(method).asType());
            return evaluator.invoke(
                    method,
                    receiver,
                    Values.map(method.getParameters(), it -> valueOf(it.asType())));
        }
        return part.getKind() == Tree.Kind.NULL_LITERAL
                ? Marker.NULL
                : evaluator.expressions().evaluateNullable((ExpressionTree) part, bindings);
    }

    /// Returns true for a call that is the body of a lambda, whose result may be unused.
    private boolean isStatement(ExpressionTree expression) {
        return expression instanceof MethodInvocationTree
                && sources.parentOf(expression) instanceof LambdaExpressionTree;
    }

    /// Returns the parts that the rejection of some code may have kept from being evaluated.
    private static List<? extends Tree> partsOf(Tree code) {
        return switch (code) {
            case VariableTree variable when variable.getInitializer() != null ->
                    partsOf(variable.getInitializer());
            case MethodInvocationTree call -> call.getArguments();
            case NewClassTree creation -> creation.getArguments();
            case NewArrayTree array ->
                    Objects.requireNonNullElse(array.getInitializers(), List.of());
            case BinaryTree operation -> List.of(operation.getRightOperand());
            case DoWhileLoopTree loop -> List.of(loop.getStatement(), loop.getCondition());
            case WhileLoopTree loop -> List.of(loop.getCondition(), loop.getStatement());
            case ForLoopTree loop -> List.of(loop.getStatement());
            case EnhancedForLoopTree loop -> List.of(loop.getStatement());
            case LabeledStatementTree labeled -> List.of(labeled.getStatement());
            case SynchronizedTree locked -> List.of(locked.getBlock());
            case TryTree attempt ->
                    Stream.concat(
                                    Stream.of(attempt.getBlock(), attempt.getFinallyBlock()),
                                    attempt.getCatches().stream().map(CatchTree::getBlock))
                            .filter(Objects::nonNull)
                            .toList();
            default -> List.of();
        };
    }
}
