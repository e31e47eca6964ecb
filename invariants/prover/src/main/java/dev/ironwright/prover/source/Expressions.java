package dev.ironwright.prover.source;

import com.sun.source.tree.ArrayAccessTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewArrayTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.SwitchExpressionTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.tree.UnaryTree;

import dev.ironwright.prover.library.LibraryCall;
import dev.ironwright.prover.library.ModellingMethods;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Nulls;
import dev.ironwright.prover.value.Rejections;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Lambda;
import dev.ironwright.prover.value.Value.Marker;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;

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

    /// Returns the ghost code, if the translation omits it.
    Optional<GhostCode> omittedGhost() {
        return Optional.of(new GhostCode(sources, evaluator.opaqueCode()))
                .filter(_ -> evaluator.opaqueCode().hidesGhost());
    }

    Patterns patterns() {
        return new Patterns(sources, evaluator, this);
    }

    /// Evaluates an expression, and records a failure if it is null.
    Value evaluate(ExpressionTree expression, Bindings bindings) {
        return sources.locatedAt(
                expression,
                () -> requireNonNull(expression, evaluateNullable(expression, bindings)));
    }

    private Value requireNonNull(Tree expression, Value value) {
        if (Nulls.mayBeNull(value) && isComputedEntry(expression)) {
            return value;
        }
        if (Nulls.mayBeNull(value)
                && !(sources.parentOf(expression) instanceof BinaryTree
                        || sources.parentOf(expression) instanceof MemberSelectTree)) {
            Translation.noteNullEscape(
                    sources.locate(
                            new UnsupportedConstructException(
                                    "passing on the null that Map.get returns",
                                    "Test containsKey first, or use getOrDefault or"
                                            + " Optional.ofNullable."),
                            expression));
        }
        return Nulls.requireNonNull(value);
    }

    /// Returns true for the lambda of `compute` or a relative, and for its results, which may be null.
    private boolean isComputedEntry(Tree tree) {
        var parent = sources.parentOf(tree);
        return switch (parent) {
            case MethodInvocationTree call ->
                    tree instanceof LambdaExpressionTree
                            && new Updates(sources).isMutatingCall(call)
                            && sources.elementOf(call)
                                    .getSimpleName()
                                    .toString()
                                    .startsWith("compute");
            case ConditionalExpressionTree choice ->
                    !tree.equals(choice.getCondition())
                            && !sources.typeOf(choice).getKind().isPrimitive()
                            && isComputedEntry(choice);
            case ParenthesizedTree _, ReturnTree _ -> isComputedEntry(parent);
            // A lambda that is itself a result must not return null.
            case LambdaExpressionTree _ ->
                    !(tree instanceof LambdaExpressionTree)
                            && sources.parentOf(parent) instanceof MethodInvocationTree
                            && isComputedEntry(parent);
            case StatementTree _ -> tree instanceof StatementTree && isComputedEntry(parent);
            default -> false;
        };
    }

    Value evaluateNullable(ExpressionTree expression, Bindings bindings) {
        Supplier<Value> evaluation =
                () ->
                        JavaTypes.convert(
                                operators.wrapped(expression, evaluateByKind(expression, bindings)),
                                sources.typeOf(expression));
        Supplier<Value> skipped =
                () -> {
                    evaluator.substitutes().search(expression, bindings);
                    return Marker.UNDEFINED;
                };
        var value = sources.locatedAt(expression, () -> Rejections.recover(evaluation, skipped));
        if (value instanceof Value.Scalar scalar) {
            Translation.limitSize(scalar.term());
        }
        if (value == Marker.UNDEFINED && Rejections.areCollected()) {
            value = evaluator.substitutes().valueOf(sources.typeOf(expression));
        }
        return evaluator.sortedCollections().withOrder(expression, value);
    }

    private Value evaluateByKind(ExpressionTree expression, Bindings bindings) {
        if (Waivers.skips(expression)) {
            return Value.constant(true);
        }
        if (Patterns.isTypeTest(expression)) {
            return Value.of(patterns().test(expression, bindings).condition());
        }
        return switch (expression) {
            case ParenthesizedTree parentheses ->
                    evaluateNullable(parentheses.getExpression(), bindings);
            case LiteralTree literal when literal.getValue() == null && isComputedEntry(literal) ->
                    Marker.NULL;
            case LiteralTree literal -> Value.constant(literal.getValue());
            case IdentifierTree name when name.getName().contentEquals("this") ->
                    bindings.receiver();
            case IdentifierTree name ->
                    readVariable(sources.elementOf(name), bindings, bindings::receiver);
            case MemberSelectTree select when select.getIdentifier().contentEquals("class") ->
                    new Value.Internal(sources.classOf(sources.elementOf(select.getExpression())));
            case MemberSelectTree select -> readField(select, bindings);
            case TypeCastTree cast -> evaluateCast(cast, bindings);
            case UnaryTree unary ->
                    Choices.resolve(
                            evaluate(unary.getExpression(), bindings),
                            it -> operators.applyUnary(unary, it));
            case BinaryTree binary ->
                    operators.applyBinary(
                            binary,
                            evaluateOperand(binary, binary.getLeftOperand(), bindings),
                            () -> evaluateOperand(binary, binary.getRightOperand(), bindings));
            case ConditionalExpressionTree choice ->
                    patterns()
                            .branch(
                                    choice.getCondition(),
                                    bindings,
                                    it -> evaluate(choice.getTrueExpression(), it),
                                    it -> evaluate(choice.getFalseExpression(), it));
            case SwitchExpressionTree choice ->
                    new Switches(sources, this, evaluator.statements()).evaluate(choice, bindings);
            case NewClassTree creation -> evaluateNew(creation, bindings);
            case ArrayAccessTree access ->
                    elementsOf(access.getExpression(), bindings)
                            .get(evaluate(access.getIndex(), bindings).term());
            case NewArrayTree _ ->
                    throw new UnsupportedConstructException("an array", "Use a List.");
            case LambdaExpressionTree lambda -> evaluateLambda(lambda, bindings);
            case MemberReferenceTree reference -> evaluateReference(reference, bindings);
            case MethodInvocationTree call ->
                    new Calls(sources, evaluator, this).evaluate(call, bindings);
            default ->
                    throw new UnsupportedConstructException(
                            "an expression of the kind \"" + kindName(expression) + "\"",
                            "Make it a statement.");
        };
    }

    private SymbolicCollection elementsOf(ExpressionTree array, Bindings bindings) {
        return evaluate(array, bindings).payloadAs(LibraryCall.Array.class).elements();
    }

    static String kindName(Tree tree) {
        return tree.getKind().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /// Only a comparison of two references and a string concatenation accept null.
    private Value evaluateOperand(BinaryTree operation, ExpressionTree operand, Bindings bindings) {
        boolean comparesReferences =
                (operation.getKind() == Tree.Kind.EQUAL_TO
                                || operation.getKind() == Tree.Kind.NOT_EQUAL_TO)
                        && !sources.typeOf(operation.getLeftOperand()).getKind().isPrimitive()
                        && !sources.typeOf(operation.getRightOperand()).getKind().isPrimitive();
        if (!comparesReferences && sources.typeOf(operation).getKind().isPrimitive()) {
            return evaluate(operand, bindings);
        }
        return operand.getKind() == Tree.Kind.NULL_LITERAL
                ? Marker.NULL
                : evaluateNullable(operand, bindings);
    }

    Class<?> classOf(Tree typeTree) {
        if (!(sources.typeOf(typeTree) instanceof DeclaredType declaredType)) {
            throw new UnsupportedConstructException(
                    "a cast or a type test with the type " + typeTree);
        }
        return sources.classOf(declaredType.asElement());
    }

    /// A cast between integers keeps the value. See [Operators#wrapped] for its overflow.
    private Value evaluateCast(TypeCastTree cast, Bindings bindings) {
        var operand = evaluate(cast.getExpression(), bindings);
        if (JavaTypes.isInteger(sources.typeOf(cast))
                && JavaTypes.isInteger(sources.typeOf(cast.getExpression()))) {
            return operand;
        }
        return ModellingMethods.cast(operand, classOf(cast.getType()));
    }

    private Value readField(MemberSelectTree select, Bindings bindings) {
        if (sources.typeOf(select.getExpression()).getKind() == TypeKind.ARRAY) {
            return Value.of(elementsOf(select.getExpression(), bindings).size());
        }
        var field = sources.elementOf(select);
        if (field.getModifiers().contains(Modifier.STATIC)) {
            requireTypeQualifier(select);
        }
        return readVariable(field, bindings, () -> evaluate(select.getExpression(), bindings));
    }

    void requireTypeQualifier(MemberSelectTree staticMember) {
        if (!isTypeName(staticMember.getExpression())) {
            throw new UnsupportedConstructException(
                    "a static member that is selected from a value", "Select it from its class.");
        }
    }

    boolean isTypeName(ExpressionTree expression) {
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
        if (evaluator.opaqueCode().hides(variable)) {
            return Choices.mapAlternatives(
                    owner.get(), it -> evaluator.opaqueCode().read(variable, it));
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
        evaluator.sortedCollections().requireNaturalOrder(creation);
        var arguments = evaluateAll(creation.getArguments(), bindings);
        if (classOf(creation).isRecord()) {
            arguments.forEach(it -> noteStored(it, creation));
        }
        return evaluator.construct((ExecutableElement) sources.elementOf(creation), arguments);
    }

    /// Takes note of a value that some code puts into a record.
    void noteStored(Value value, Tree code) {
        if (value instanceof SymbolicCollection list && !list.isSet() && !list.isOrdered()) {
            Translation.noteStoredUnorderedList(
                    () -> sources.locate(new UnsupportedConstructException("a list"), code));
        }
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
                || method.getKind() == ElementKind.CONSTRUCTOR
                        && SourceIndex.ownerOf(method)
                                .toString()
                                .matches("java\\.util\\.Tree(Set|Map)")) {
            throw new UnsupportedConstructException(
                    "the method reference " + reference, "Use a lambda.");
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
        var guardedBody = evaluator.callStack().guardLambda(declaration, body);
        return new Lambda(arguments ->
                sources.locatedAt(
                        declaration,
                        () ->
                                Failures.possiblySkipped(() ->
                                        requireNonNull(
                                                declaration, guardedBody.apply(arguments)))));
    }
}
