package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.type.TypeParameter;

import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.Doc;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Converts helper methods of a state record or action into private host methods.
final class HelperMethodConverter {

    private final HelperMethodRegistry helperMethods;
    private final Role role;
    private final Declared declaringType;

    HelperMethodConverter(HelperMethodRegistry helperMethods, Declared declaringType) {
        this.helperMethods = helperMethods;
        this.role = helperMethods.role();
        this.declaringType = declaringType;
    }

    HelperMethod convertStateMethod(MethodDeclaration method) {
        var returnsState = SyntaxPatterns.hasSimpleName(method.getType(), role.state().name());
        var hostMethodName =
                helperMethods.reserveMethodName(
                        method.getNameAsString(), method.getNameAsString() + "Now");
        var helperKind = returnsState ? HelperMethod.Kind.MUTATOR : HelperMethod.Kind.QUERY;
        helperMethods.registerPlaceholder(
                method, placeholder(helperKind, hostMethodName, List.of(), Set.of()));
        var rewriter =
                new ExpressionRewriter(MethodScope.ofStateMethod(role, method), helperMethods);
        var fieldReads = new FieldReadAnalyzer(rewriter.scope(), helperMethods, method);
        var returnConverter =
                new MutatorReturnConverter(new StateUpdateConverter(rewriter, fieldReads));
        var body =
                returnsState
                        ? ReturnRewriter.rewriteBody(method, rewriter, returnConverter)
                        : rewriter.rewrite(method.getBody().orElseThrow());
        var signature =
                "%s %s(%s) "
                        .formatted(
                                returnsState ? "void" : rewriter.rewrite(method.getType()),
                                hostMethodName,
                                String.join(
                                        ", ", parameterDeclarations(method, rewriter, Set.of())));
        return new HelperMethod(
                helperKind,
                hostMethodName,
                List.of(),
                Set.of(),
                methodSource(method, "", signature + body),
                fieldReads.fieldsReadBy(method.getBody().orElseThrow()),
                returnConverter.modifiedFields());
    }

    HelperMethod convertActionMethod(MethodDeclaration method) {
        if (SyntaxPatterns.hasSimpleName(method.getType(), role.state().name())) {
            throw new UnconvertibleException(
                    "a helper method of the action returns the next state");
        }
        var droppedIndexes =
                new ImplicitParameters(declaringType, role.state().name()).indexesIn(method);
        var modelMethodName = method.getNameAsString();
        var returnsOutcome = returnsOutcome(method);
        var placeholder =
                placeholder(
                        returnsOutcome ? HelperMethod.Kind.STEP : HelperMethod.Kind.QUERY,
                        helperMethods.reserveMethodName(
                                modelMethodName,
                                Names.method(declaringType.name())
                                        + Names.capitalized(modelMethodName)),
                        inComponentOrder(usedComponents(method)),
                        droppedIndexes);
        helperMethods.registerPlaceholder(method, placeholder);
        var rewriter = new ExpressionRewriter(newScope(method, droppedIndexes), helperMethods);
        var fieldReads = new FieldReadAnalyzer(rewriter.scope(), helperMethods, method);
        var choiceParameters = new ChoiceParameters(helperMethods);
        var choiceParameterName =
                choiceParameters.parameterName(declaringType, method).filter(_ -> returnsOutcome);
        var returnConverter =
                new OutcomeConverter(
                        rewriter,
                        fieldReads,
                        choiceParameterName.orElse(choiceParameters.noChoiceExpression()));
        var body =
                returnsOutcome
                        ? ReturnRewriter.rewriteBody(method, rewriter, returnConverter)
                        : rewriter.rewrite(method.getBody().orElseThrow());
        var parameters = new ArrayList<String>();
        declaringType.components().stream()
                .filter(component ->
                        placeholder.actionComponents().contains(component.getNameAsString()))
                .forEach(component -> parameters.add(rewriter.rewriteParameter(component)));
        parameters.addAll(parameterDeclarations(method, rewriter, droppedIndexes));
        choiceParameterName.ifPresent(
                name -> parameters.add(choiceParameters.choiceTypeName() + " " + name));
        var returnTypeText =
                returnsOutcome
                        ? helperMethods.typeNames().runtime("Step")
                        : rewriter.rewrite(method.getType());
        var signature =
                "%s %s(%s) "
                        .formatted(
                                returnTypeText, placeholder.name(), String.join(", ", parameters));
        var staticModifier =
                method.isStatic() && droppedIndexes.isEmpty() && !returnsOutcome ? "static " : "";
        return placeholder.withSource(
                methodSource(method, staticModifier, signature + body),
                fieldReads.fieldsReadBy(method.getBody().orElseThrow()));
    }

    /// Returns a placeholder for a helper method that is still being converted, for use by
    /// recursive calls. The placeholder is assumed to read and write every field.
    private HelperMethod placeholder(
            HelperMethod.Kind helperKind,
            String methodName,
            List<String> componentNames,
            Set<Integer> droppedIndexes) {
        var allFields = Set.copyOf(role.fields());
        return new HelperMethod(
                helperKind, methodName, componentNames, droppedIndexes, "", allFields, allFields);
    }

    static boolean returnsOutcome(MethodDeclaration method) {
        return Stream.of("Outcome", "Move")
                .anyMatch(typeName -> SyntaxPatterns.hasSimpleName(method.getType(), typeName));
    }

    private MethodScope newScope(MethodDeclaration method, Set<Integer> droppedIndexes) {
        var stateParameter = droppedParameterName(method, droppedIndexes, role.state().name());
        var localParameter = droppedParameterName(method, droppedIndexes, "Local");
        var scope =
                MethodScope.ofActionMethod(
                        declaringType,
                        role,
                        stateParameter,
                        localParameter,
                        helperMethods.boundsTypeName(),
                        method);
        var shadowedNames = new HashSet<>(scope.actionParameterNames());
        shadowedNames.retainAll(scope.localVariableNames());
        shadowedNames.retainAll(accessedMemberNames(method));
        if (!shadowedNames.isEmpty()) {
            throw new UnconvertibleException(
                    "a local variable shadows an action parameter that the method reads");
        }
        return scope;
    }

    private static Set<String> accessedMemberNames(MethodDeclaration method) {
        var memberNames = new HashSet<String>();
        method.walk(node -> SyntaxPatterns.thisMemberName(node).ifPresent(memberNames::add));
        return memberNames;
    }

    private static Optional<String> droppedParameterName(
            MethodDeclaration method, Set<Integer> droppedIndexes, String typeName) {
        return droppedIndexes.stream()
                .map(method::getParameter)
                .filter(parameter -> SyntaxPatterns.hasSimpleName(parameter.getType(), typeName))
                .map(Parameter::getNameAsString)
                .findFirst();
    }

    /// Returns the names of the action's record components that the method reads, directly or
    /// through other methods.
    private Set<String> usedComponents(MethodDeclaration method) {
        var componentNames = new TreeSet<String>();
        collectUsedComponents(method, new HashSet<>(), componentNames);
        return componentNames;
    }

    private List<String> inComponentOrder(Set<String> componentNames) {
        return declaringType.componentNames().stream().filter(componentNames::contains).toList();
    }

    private void collectUsedComponents(
            MethodDeclaration method, Set<String> visitedMethods, Set<String> componentNames) {
        if (!visitedMethods.add(method.getNameAsString())) {
            return;
        }
        var localNames = Names.variablesDeclaredIn(method);
        var actionParameters =
                MethodScope.ofActionMethod(
                                declaringType,
                                role,
                                Optional.empty(),
                                Optional.empty(),
                                helperMethods.boundsTypeName(),
                                method)
                        .actionParameterNames();
        method.walk(node ->
                SyntaxPatterns.thisMemberName(node)
                        .filter(actionParameters::contains)
                        .ifPresent(componentNames::add));
        method.walk(
                NameExpr.class,
                nameExpression -> {
                    var identifier = nameExpression.getNameAsString();
                    if (actionParameters.contains(identifier) && !localNames.contains(identifier)) {
                        componentNames.add(identifier);
                    }
                });
        method.walk(
                MethodCallExpr.class,
                call -> {
                    if (SyntaxPatterns.isCallOnThis(call)) {
                        declaringType
                                .method(call.getNameAsString())
                                .ifPresent(calledMethod ->
                                        collectUsedComponents(
                                                calledMethod, visitedMethods, componentNames));
                    }
                });
    }

    private static List<String> parameterDeclarations(
            MethodDeclaration method, ExpressionRewriter rewriter, Set<Integer> droppedIndexes) {
        var parameters = new ArrayList<String>();
        for (int i = 0; i < method.getParameters().size(); i++) {
            if (!droppedIndexes.contains(i)) {
                parameters.add(rewriter.rewriteParameter(method.getParameter(i)));
            }
        }
        return parameters;
    }

    private static String methodSource(
            MethodDeclaration method, String staticModifier, String signatureAndBody) {
        var lines = new ArrayList<>(Doc.of(method).commentWithTags());
        var typeParametersText =
                method.getTypeParameters().stream()
                        .map(TypeParameter::toString)
                        .collect(Collectors.joining(", ", "<", "> "));
        lines.add(
                "private "
                        + staticModifier
                        + (method.getTypeParameters().isEmpty() ? "" : typeParametersText)
                        + signatureAndBody);
        return String.join("\n", lines);
    }
}
