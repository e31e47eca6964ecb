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
final class HelperMethods {

    private final Helpers helpers;
    private final Role role;
    private final Declared owner;

    HelperMethods(Helpers helpers, Declared owner) {
        this.helpers = helpers;
        this.role = helpers.role();
        this.owner = owner;
    }

    Helper convertStateMethod(MethodDeclaration method) {
        var returnsState = SyntaxPatterns.isType(method.getType(), role.state().name());
        var name =
                helpers.reserveMethodName(
                        method.getNameAsString(), method.getNameAsString() + "Now");
        var kind = returnsState ? Helper.Kind.MUTATOR : Helper.Kind.QUERY;
        helpers.registerPlaceholder(method, placeholder(kind, name, List.of(), Set.of()));
        var rewriter = new Rewriter(Scope.ofStateMethod(role, method), helpers);
        var reads = new Reads(rewriter.scope(), helpers, method);
        var returnConverter = new ChangeEnding(new Changes(rewriter, reads));
        var body =
                returnsState
                        ? ReturnRewriter.body(method, rewriter, returnConverter)
                        : rewriter.text(method.getBody().orElseThrow());
        var signature =
                "%s %s(%s) "
                        .formatted(
                                returnsState ? "void" : rewriter.text(method.getType()),
                                name,
                                String.join(", ", parameters(method, rewriter, Set.of())));
        return new Helper(
                kind,
                name,
                List.of(),
                Set.of(),
                text(method, "", signature + body),
                reads.of(method.getBody().orElseThrow()),
                returnConverter.fields());
    }

    Helper convertActionMethod(MethodDeclaration method) {
        if (SyntaxPatterns.isType(method.getType(), role.state().name())) {
            throw new Unconvertible("a helper method of the action returns the next state");
        }
        var droppedIndexes = new ImplicitParameters(owner, role.state().name()).of(method);
        var modelName = method.getNameAsString();
        var returnsOutcome = returnsOutcome(method);
        var placeholder =
                placeholder(
                        returnsOutcome ? Helper.Kind.STEP : Helper.Kind.QUERY,
                        helpers.reserveMethodName(
                                modelName,
                                Names.method(owner.name()) + Names.capitalized(modelName)),
                        components(usedComponents(method)),
                        droppedIndexes);
        helpers.registerPlaceholder(method, placeholder);
        var rewriter = new Rewriter(scope(method, droppedIndexes), helpers);
        var reads = new Reads(rewriter.scope(), helpers, method);
        var choices = new Choices(helpers);
        var choice = choices.parameter(owner, method).filter(_ -> returnsOutcome);
        var returnConverter = new StepEnding(rewriter, reads, choice.orElse(choices.noChoice()));
        var body =
                returnsOutcome
                        ? ReturnRewriter.body(method, rewriter, returnConverter)
                        : rewriter.text(method.getBody().orElseThrow());
        var parameters = new ArrayList<String>();
        owner.components().stream()
                .filter(component ->
                        placeholder.actionComponents().contains(component.getNameAsString()))
                .forEach(component -> parameters.add(rewriter.parameter(component)));
        parameters.addAll(parameters(method, rewriter, droppedIndexes));
        choice.ifPresent(name -> parameters.add(choices.type() + " " + name));
        var result =
                returnsOutcome ? helpers.types().runtime("Step") : rewriter.text(method.getType());
        var signature =
                "%s %s(%s) ".formatted(result, placeholder.name(), String.join(", ", parameters));
        var staticModifier =
                method.isStatic() && droppedIndexes.isEmpty() && !returnsOutcome ? "static " : "";
        return placeholder.withSource(
                text(method, staticModifier, signature + body),
                reads.of(method.getBody().orElseThrow()));
    }

    /// Returns a placeholder for a helper method that is still being converted, for use by
    /// recursive calls. The placeholder is assumed to read and write every field.
    private Helper placeholder(
            Helper.Kind kind,
            String name,
            List<String> componentNames,
            Set<Integer> droppedIndexes) {
        var allFields = Set.copyOf(role.fields());
        return new Helper(kind, name, componentNames, droppedIndexes, "", allFields, allFields);
    }

    static boolean returnsOutcome(MethodDeclaration method) {
        return Stream.of("Outcome", "Move")
                .anyMatch(n -> SyntaxPatterns.isType(method.getType(), n));
    }

    private Scope scope(MethodDeclaration method, Set<Integer> droppedIndexes) {
        var self = droppedParameterName(method, droppedIndexes, role.state().name());
        var localParameter = droppedParameterName(method, droppedIndexes, "Local");
        var scope =
                Scope.ofActionMethod(
                        owner, role, self, localParameter, helpers.boundsType(), method);
        var shadowedNames = new HashSet<>(scope.actionParameters());
        shadowedNames.retainAll(scope.localVariables());
        shadowedNames.retainAll(accessors(method));
        if (!shadowedNames.isEmpty()) {
            throw new Unconvertible(
                    "a local variable shadows an action parameter that the method reads");
        }
        return scope;
    }

    private static Set<String> accessors(MethodDeclaration method) {
        var names = new HashSet<String>();
        method.walk(node -> SyntaxPatterns.ownMember(node).ifPresent(names::add));
        return names;
    }

    private static Optional<String> droppedParameterName(
            MethodDeclaration method, Set<Integer> droppedIndexes, String type) {
        return droppedIndexes.stream()
                .map(method::getParameter)
                .filter(parameter -> SyntaxPatterns.isType(parameter.getType(), type))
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

    private List<String> components(Set<String> names) {
        return owner.componentNames().stream().filter(names::contains).toList();
    }

    private void collectUsedComponents(
            MethodDeclaration method, Set<String> visitedMethods, Set<String> componentNames) {
        if (!visitedMethods.add(method.getNameAsString())) {
            return;
        }
        var localNames = Names.declaredIn(method);
        var components =
                Scope.ofActionMethod(
                                owner,
                                role,
                                Optional.empty(),
                                Optional.empty(),
                                helpers.boundsType(),
                                method)
                        .actionParameters();
        method.walk(node ->
                SyntaxPatterns.ownMember(node)
                        .filter(components::contains)
                        .ifPresent(componentNames::add));
        method.walk(
                NameExpr.class,
                name -> {
                    var text = name.getNameAsString();
                    if (components.contains(text) && !localNames.contains(text)) {
                        componentNames.add(text);
                    }
                });
        method.walk(
                MethodCallExpr.class,
                call -> {
                    if (SyntaxPatterns.isCallOnThis(call)) {
                        owner.method(call.getNameAsString())
                                .ifPresent(m ->
                                        collectUsedComponents(m, visitedMethods, componentNames));
                    }
                });
    }

    private static List<String> parameters(
            MethodDeclaration method, Rewriter rewriter, Set<Integer> droppedIndexes) {
        var parameters = new ArrayList<String>();
        for (int i = 0; i < method.getParameters().size(); i++) {
            if (!droppedIndexes.contains(i)) {
                parameters.add(rewriter.parameter(method.getParameter(i)));
            }
        }
        return parameters;
    }

    private static String text(
            MethodDeclaration method, String staticModifier, String signatureAndBody) {
        var lines = new ArrayList<>(Doc.of(method).commentWithTags());
        var generics =
                method.getTypeParameters().stream()
                        .map(TypeParameter::toString)
                        .collect(Collectors.joining(", ", "<", "> "));
        lines.add(
                "private "
                        + staticModifier
                        + (method.getTypeParameters().isEmpty() ? "" : generics)
                        + signatureAndBody);
        return String.join("\n", lines);
    }
}
