package dev.ironwright.invariants.prover.source;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ConstantCaseLabelTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.InstanceOfTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.PatternCaseLabelTree;
import com.sun.source.tree.SwitchExpressionTree;
import com.sun.source.tree.ThrowTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.tree.UnaryTree;

import dev.ironwright.invariants.prover.library.LibraryCall;
import dev.ironwright.invariants.prover.library.ModellingMethods;
import dev.ironwright.invariants.prover.logic.Terms;
import dev.ironwright.invariants.prover.value.Choices;
import dev.ironwright.invariants.prover.value.Equality;
import dev.ironwright.invariants.prover.value.Failures;
import dev.ironwright.invariants.prover.value.UnsupportedConstructException;
import dev.ironwright.invariants.prover.value.Value;
import dev.ironwright.invariants.prover.value.Value.Lambda;
import dev.ironwright.invariants.prover.value.Value.Marker;
import dev.ironwright.protocols.Copyable;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;

/// Evaluates expressions, which have no side effects in the supported subset.
final class Expressions {
    private final SourceIndex sources;
    private final Evaluator evaluator;
    private final Operators operators;
    private final StaticFields staticFields;

    Expressions(SourceIndex sources, Evaluator evaluator) {
        this.sources = sources;
        this.evaluator = evaluator;
        operators = new Operators(sources);
        staticFields = new StaticFields(sources, evaluator);
    }

    Value evaluate(ExpressionTree expression, Bindings bindings) {
        return sources.locatedAt(
                expression,
                () ->
                        JavaTypes.convert(
                                evaluateByKind(expression, bindings), sources.typeOf(expression)));
    }

    private Value evaluateByKind(ExpressionTree expression, Bindings bindings) {
        return switch (expression) {
            case ParenthesizedTree parentheses -> evaluate(parentheses.getExpression(), bindings);
            case LiteralTree literal -> Value.constant(literal.getValue());
            case IdentifierTree name when name.getName().contentEquals("this") ->
                    bindings.receiver();
            case IdentifierTree name ->
                    readVariable(sources.elementOf(name), bindings, bindings::receiver);
            case MemberSelectTree select when select.getIdentifier().contentEquals("class") ->
                    new Value.Opaque(sources.classOf(sources.elementOf(select.getExpression())));
            case MemberSelectTree select -> readField(select, bindings);
            case TypeCastTree cast -> evaluateCast(cast, bindings);
            case UnaryTree unary ->
                    operators.applyUnary(unary, evaluate(unary.getExpression(), bindings));
            case BinaryTree binary ->
                    operators.applyBinary(
                            binary,
                            evaluate(binary.getLeftOperand(), bindings),
                            () -> evaluate(binary.getRightOperand(), bindings));
            case ConditionalExpressionTree choice ->
                    Choices.branch(
                            evaluate(choice.getCondition(), bindings).condition(),
                            () -> evaluate(choice.getTrueExpression(), bindings),
                            () -> evaluate(choice.getFalseExpression(), bindings));
            case SwitchExpressionTree choice ->
                    evaluateCases(
                            evaluate(choice.getExpression(), bindings),
                            choice.getCases(),
                            bindings);
            case InstanceOfTree test when test.getPattern() != null -> throw unsupportedPattern();
            case InstanceOfTree test ->
                    Value.of(
                            ModellingMethods.isInstance(
                                    evaluate(test.getExpression(), bindings),
                                    classOf(test.getType())));
            case NewClassTree creation -> evaluateNew(creation, bindings);
            case LambdaExpressionTree lambda -> evaluateLambda(lambda, bindings);
            case MemberReferenceTree reference -> evaluateReference(reference, bindings);
            case MethodInvocationTree call -> evaluateCall(call, bindings);
            default ->
                    throw new UnsupportedConstructException(
                            "an expression of the kind \"" + kindName(expression) + "\"");
        };
    }

    static String kindName(Tree tree) {
        return tree.getKind().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static UnsupportedConstructException unsupportedPattern() {
        return new UnsupportedConstructException(
                "a pattern", "Use instanceof without a variable, and a cast.");
    }

    private Class<?> classOf(Tree typeTree) {
        if (!(sources.typeOf(typeTree) instanceof DeclaredType declaredType)) {
            throw new UnsupportedConstructException(
                    "a cast or a type test with the type " + typeTree);
        }
        return sources.classOf(declaredType.asElement());
    }

    /// A cast between integers keeps the value, because an overflow is an error in a model.
    private Value evaluateCast(TypeCastTree cast, Bindings bindings) {
        var operand = evaluate(cast.getExpression(), bindings);
        if (JavaTypes.isInteger(sources.typeOf(cast))
                && JavaTypes.isInteger(sources.typeOf(cast.getExpression()))) {
            return operand;
        }
        var targetClass = classOf(cast.getType());
        return Choices.mapAlternatives(
                operand,
                alternative -> {
                    var isInstance = ModellingMethods.isInstance(alternative, targetClass);
                    Failures.failIf(Terms.not(isInstance));
                    return isInstance.isTrue() ? alternative : Marker.UNDEFINED;
                });
    }

    private Value readField(MemberSelectTree select, Bindings bindings) {
        var field = sources.elementOf(select);
        if (field.getModifiers().contains(Modifier.STATIC)) {
            requireTypeQualifier(select);
        }
        return readVariable(field, bindings, () -> evaluate(select.getExpression(), bindings));
    }

    private void requireTypeQualifier(MemberSelectTree staticMember) {
        if (!isTypeName(staticMember.getExpression())) {
            throw new UnsupportedConstructException(
                    "a static member that is selected from a value", "Select it from its class.");
        }
    }

    private boolean isTypeName(ExpressionTree expression) {
        return !(expression instanceof NewClassTree)
                && sources.findElement(expression)
                        .filter(TypeElement.class::isInstance)
                        .isPresent();
    }

    private Value readVariable(Element variable, Bindings bindings, Supplier<Value> owner) {
        var name = variable.getSimpleName().toString();
        if (JavaTypes.isStream(variable.asType())
                && !new LocalVariables(sources).isUsedAtMostOnce(variable)) {
            throw new UnsupportedConstructException(
                    "a stream that may be used twice", "Store it with toList().");
        }
        var localValue = bindings.find(variable);
        if (localValue.isPresent()) {
            return localValue.get();
        }
        if (variable.getKind() == ElementKind.ENUM_CONSTANT) {
            var constants = sources.classOf(SourceIndex.ownerOf(variable)).getEnumConstants();
            return Value.constant(
                    Arrays.stream(constants)
                            .filter(constant -> ((Enum<?>) constant).name().equals(name))
                            .findFirst()
                            .orElseThrow());
        }
        if (variable instanceof VariableElement field && field.getConstantValue() != null) {
            return Value.constant(field.getConstantValue());
        }
        if (variable.getModifiers().contains(Modifier.STATIC)) {
            return staticFields.read(variable);
        }
        if (variable.getKind() != ElementKind.FIELD
                || name.equals("super")
                || name.equals("this")) {
            throw new UnsupportedConstructException("the variable " + name);
        }
        return Choices.mapAlternatives(
                owner.get(),
                value ->
                        Evaluator.componentOf(value, name)
                                .orElseThrow(() ->
                                        new UnsupportedConstructException(
                                                "the field "
                                                        + name
                                                        + ", which is not a record component")));
    }

    private Value evaluateNew(NewClassTree creation, Bindings bindings) {
        if (creation.getClassBody() != null) {
            throw new UnsupportedConstructException(
                    "an anonymous class", "Use a lambda or a record.");
        }
        if (classOf(creation) == TreeSet.class && !hasNaturallyOrderedElements(creation)) {
            throw new UnsupportedConstructException(
                    "a TreeSet with a custom order", "Use plus from Values, or a HashSet.");
        }
        return evaluator.construct(
                (ExecutableElement) sources.elementOf(creation),
                evaluateAll(creation.getArguments(), bindings));
    }

    private boolean hasNaturallyOrderedElements(NewClassTree creation) {
        var typeArguments = ((DeclaredType) sources.typeOf(creation)).getTypeArguments();
        return typeArguments.size() == 1 && JavaTypes.isNaturallyOrdered(typeArguments.getFirst());
    }

    private List<Value> evaluateAll(List<? extends ExpressionTree> arguments, Bindings bindings) {
        return arguments.stream().map(argument -> evaluate(argument, bindings)).toList();
    }

    private Value evaluateLambda(LambdaExpressionTree lambda, Bindings bindings) {
        var parameters = lambda.getParameters().stream().map(sources::elementOf).toList();
        return function(
                lambda,
                arguments ->
                        evaluator.evaluateBody(
                                lambda.getBody(),
                                Evaluator.bind(bindings, parameters, arguments),
                                _ -> Marker.UNDEFINED));
    }

    private Value evaluateReference(MemberReferenceTree reference, Bindings bindings) {
        if (!(sources.elementOf(reference) instanceof ExecutableElement method)
                || SourceIndex.ownerOf(method).getSimpleName().contentEquals("TreeSet")) {
            throw new UnsupportedConstructException("the method reference " + reference);
        }
        if (method.getKind() == ElementKind.CONSTRUCTOR) {
            return function(reference, arguments -> evaluator.construct(method, arguments));
        }
        if (method.getModifiers().contains(Modifier.STATIC)) {
            return function(
                    reference, arguments -> evaluator.invoke(method, Marker.UNDEFINED, arguments));
        }
        if (isTypeName(reference.getQualifierExpression())) {
            return function(
                    reference,
                    arguments ->
                            evaluator.invoke(
                                    method,
                                    arguments.getFirst(),
                                    arguments.subList(1, arguments.size())));
        }
        var receiver = evaluate(reference.getQualifierExpression(), bindings);
        return function(reference, arguments -> evaluator.invoke(method, receiver, arguments));
    }

    private Value function(Tree declaration, Function<List<Value>, Value> body) {
        if (sources.overridesWithDefaultMethod(sources.typeOf(declaration))) {
            throw new UnsupportedConstructException(
                    "a lambda whose interface overrides a method with a default method",
                    "Use a record, or an interface that extends no other.");
        }
        return new Lambda(arguments ->
                sources.locatedAt(
                        declaration, () -> Failures.possiblySkipped(() -> body.apply(arguments))));
    }

    private Value evaluateCall(MethodInvocationTree call, Bindings bindings) {
        var method = (ExecutableElement) sources.elementOf(call);
        var receiver = bindings.receiver();
        if (call.getMethodSelect() instanceof MemberSelectTree select) {
            if (method.getModifiers().contains(Modifier.STATIC)) {
                requireTypeQualifier(select);
            } else if (method.getSimpleName().contentEquals("equals")
                    && JavaTypes.isStream(sources.typeOf(select.getExpression()))) {
                throw new UnsupportedConstructException(
                        "equals on a stream", "Compare the results of toList().");
            } else {
                receiver = evaluate(select.getExpression(), bindings);
            }
        }
        if (method.getSimpleName().contentEquals("with")
                && SourceIndex.ownerOf(method).toString().equals(Copyable.class.getName())) {
            return evaluateWith(receiver, call, bindings);
        }
        return evaluator.invoke(method, receiver, evaluateAll(call.getArguments(), bindings));
    }

    private Value evaluateWith(Value receiver, MethodInvocationTree call, Bindings bindings) {
        if (!(call.getArguments().getFirst() instanceof MemberReferenceTree accessor)
                || !isTypeName(accessor.getQualifierExpression())) {
            throw new UnsupportedConstructException(
                    "with without an accessor reference", "Write with(Type::component, value).");
        }
        return evaluator.copyWith(
                receiver,
                accessor.getName().toString(),
                evaluate(call.getArguments().get(1), bindings));
    }

    /// Evaluates the arguments of a call to a library method.
    LibraryCall libraryCall(MethodInvocationTree call, Bindings bindings) {
        return evaluator.libraryCall(
                (ExecutableElement) sources.elementOf(call),
                evaluateAll(call.getArguments(), bindings));
    }

    /// A switch expression is exhaustive, so its last case needs no test.
    private Value evaluateCases(Value selector, List<? extends CaseTree> cases, Bindings bindings) {
        var firstCase = cases.getFirst();
        if (firstCase.getLabels().stream().anyMatch(PatternCaseLabelTree.class::isInstance)) {
            throw unsupportedPattern();
        }
        boolean isDefault =
                !firstCase.getLabels().stream().allMatch(ConstantCaseLabelTree.class::isInstance);
        if (isDefault && cases.size() > 1) {
            throw new UnsupportedConstructException(
                    "a default case that is not the last", "Move it to the end.");
        }
        Supplier<Value> caseResult =
                switch (firstCase.getBody()) {
                    case ExpressionTree body -> () -> evaluate(body, bindings);
                    case ThrowTree body ->
                            () ->
                                    evaluator
                                            .statements()
                                            .execute(body, bindings, _ -> Marker.UNDEFINED);
                    case null, default ->
                            throw new UnsupportedConstructException(
                                    "a case with statements",
                                    "Move them to a method, and write case … -> method(…).");
                };
        if (cases.size() == 1) {
            return caseResult.get();
        }
        var matches =
                Terms.or(
                        firstCase.getExpressions().stream()
                                .map(label -> Equality.of(selector, evaluate(label, bindings)))
                                .toList());
        return Choices.branch(
                matches,
                caseResult,
                () -> evaluateCases(selector, cases.subList(1, cases.size()), bindings));
    }
}
