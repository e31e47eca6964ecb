package dev.ironwright.prover.source;

import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;

import dev.ironwright.protocols.Copyable;
import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Nulls;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.SymbolicMap;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Marker;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;

/// Evaluates the receivers and arguments of method calls, and then the calls.
record Calls(SourceIndex sources, Evaluator evaluator, Expressions expressions) {
    /// The static methods whose arguments may be null.
    private static final Set<String> NULL_TESTS =
            Set.of(
                    "java.util.Objects.equals",
                    "java.util.Objects.isNull",
                    "java.util.Objects.nonNull",
                    "java.util.Optional.ofNullable");

    Value evaluate(MethodInvocationTree call, Bindings bindings) {
        var method = (ExecutableElement) sources.elementOf(call);
        if (new LocalVariables(sources).isForEachCall(call)) {
            throw new UnsupportedConstructException(
                    "forEach inside an expression", "Make it a statement.");
        }
        var receiver = bindings.receiver();
        if (call.getMethodSelect() instanceof MemberSelectTree select) {
            if (method.getModifiers().contains(Modifier.STATIC)) {
                expressions.requireTypeQualifier(select);
            } else if (Translation.unfolds()
                    && select.getExpression().toString().endsWith(".super")
                    && evaluator.hasBody(method)) {
                var passed =
                        Values.map(call.getArguments(), it -> expressions.evaluate(it, bindings));
                return evaluator.inline(method, receiver, passed, _ -> Marker.UNDEFINED);
            } else if (method.getSimpleName().contentEquals("equals")
                    && JavaTypes.isStream(sources.typeOf(select.getExpression()))) {
                throw new UnsupportedConstructException(
                        "equals on a stream", "Compare the results of toList().");
            } else {
                receiver = expressions.evaluate(select.getExpression(), bindings);
            }
        }
        if (method.getSimpleName().contentEquals("with")
                && SourceIndex.ownerOf(method).toString().equals(Copyable.class.getName())) {
            return evaluateWith(receiver, call, bindings);
        }
        if (expressions.omittedGhost().filter(it -> it.isGhostCall(call)).isPresent()) {
            return receiver;
        }
        receiver = prepared(receiver, call);
        if (method.getSimpleName().contentEquals("findFirst")) {
            if (receiver instanceof SymbolicCollection stream
                    && stream.isOrdered()
                    && Translation.mayUseOrder(call)) {
                return firstOf(stream.evaluated(), method);
            }
            if (receiver != Marker.UNDEFINED) {
                Translation.noteUnordered(call);
            }
        }
        if (receiver instanceof Value.OptionalValue
                && method.getSimpleName().contentEquals("orElse")
                && call.getArguments().getFirst().getKind() == Tree.Kind.NULL_LITERAL) {
            return evaluator.invoke(method, receiver, List.of(Marker.NULL));
        }
        var arguments = new ArrayList<Value>();
        for (var argument : call.getArguments()) {
            arguments.add(
                    acceptsNull(method, arguments.size())
                            ? expressions.evaluateNullable(argument, bindings)
                            : expressions.evaluate(argument, bindings));
        }
        if (mayMapToNull(method, call)) {
            arguments.replaceAll(Calls::testingForNull);
        }
        return evaluator.invoke(method, receiver, arguments);
    }

    /// Rejects a change that [Mutations] has not taken, and passes on what the source tells about
    /// the receiver.
    private Value prepared(Value receiver, MethodInvocationTree call) {
        if ((receiver instanceof SymbolicCollection || receiver instanceof SymbolicMap)
                && new Updates(sources).isMutatingCall(call)) {
            throw new UnsupportedConstructException(
                    "a change to a collection inside an expression",
                    "Make the call a statement, the condition of an if, or the value of a local"
                            + " variable. In a stream, use a loop instead.");
        }
        return receiver instanceof SymbolicCollection stream
                        && !Translation.unfolds()
                        && evaluator.sortedCollections().sortsDistinctElements(call)
                ? stream.asDistinctSet()
                : receiver;
    }

    /// `Optional.map` turns null into an empty value.
    private boolean mayMapToNull(ExecutableElement method, MethodInvocationTree call) {
        if (!method.getSimpleName().contentEquals("map")
                || !SourceIndex.ownerOf(method).toString().equals(Optional.class.getName())) {
            return false;
        }
        var function = call.getArguments().getFirst();
        boolean isVisible =
                function instanceof LambdaExpressionTree || function instanceof MemberReferenceTree;
        return !isVisible || !NullResults.excludeNull(sources, function);
    }

    private static Value testingForNull(Value function) {
        return new Value.Lambda(arguments -> {
            var result = function.call(arguments.toArray(Value[]::new));
            var _ = Nulls.test(result);
            return result;
        });
    }

    private static Value firstOf(SymbolicCollection stream, ExecutableElement method) {
        var isPresent =
                stream.isIndexed()
                        ? Terms.less(Terms.ZERO, stream.size())
                        : Terms.not(stream.isEmpty());
        var first =
                Failures.guarded(isPresent, Marker.UNDEFINED, () -> stream.elementAt(Terms.ZERO));
        boolean isLong = SourceIndex.ownerOf(method).getSimpleName().contentEquals("LongStream");
        return new Value.OptionalValue(
                isPresent, isLong ? new Value.Scalar(first.term(), Long.class) : first);
    }

    private boolean acceptsNull(ExecutableElement method, int parameterIndex) {
        var qualifiedName = method.getEnclosingElement() + "." + method.getSimpleName();
        return NULL_TESTS.contains(qualifiedName)
                || qualifiedName.equals("java.util.Objects.requireNonNullElse")
                        && parameterIndex == 0
                || method.getSimpleName().contentEquals("equals")
                        && method.getParameters().size() == 1
                        && sources.declarationOf(method) == null;
    }

    private Value evaluateWith(Value receiver, MethodInvocationTree call, Bindings bindings) {
        if (!(call.getArguments().getFirst() instanceof MemberReferenceTree accessor)
                || !expressions.isTypeName(accessor.getQualifierExpression())) {
            throw new UnsupportedConstructException(
                    "with without an accessor reference", "Write with(Type::component, value).");
        }
        var newValue = expressions.evaluate(call.getArguments().get(1), bindings);
        expressions.noteStored(newValue, call);
        return evaluator.copyWith(receiver, accessor.getName().toString(), newValue);
    }
}
