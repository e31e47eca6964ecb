package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Modifier;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.expr.MarkerAnnotationExpr;
import com.github.javaparser.ast.type.ClassOrInterfaceType;

import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.Edits;
import dev.ironwright.protocols.generator.source.Indent;
import dev.ironwright.protocols.generator.source.Nodes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Copies an action record into the host and generates a method that applies its outcome. This
/// fallback works for every action, but is less readable than a rewritten method.
record VerbatimActionGenerator(
        HelperMethodRegistry helperMethods, Declared action, MethodDeclaration stepMethod) {

    private static final Set<String> ACTION_INTERFACE_NAMES =
            Set.of("HostAction", "Receive", "ReadInbox");
    private static final Set<String> OVERRIDDEN_METHOD_NAMES = Set.of("step", "reads");

    ActionText generate(String methodName) {
        helperMethods.beginMethodEffects();
        helperMethods.requirePerformMethod();
        var scope = MethodScope.ofStateMethod(helperMethods.role(), stepMethod);
        var stateSnapshot = helperMethods.snapshotExpression(scope);
        var choiceParameters = new ChoiceParameters(helperMethods);
        var choiceParameterName = choiceParameters.parameterName(action, stepMethod);
        var parameters = parameterDeclarations();
        choiceParameterName.ifPresent(parameterName ->
                parameters.add(choiceParameters.choiceTypeName() + " " + parameterName));
        var signature = methodName + "(" + String.join(", ", parameters) + ")";
        var methodSource =
                """
                %spublic %s %s {
                    var rule = new %s(%s);
                    return perform(rule.step(%s, %s%s), %s);
                }\
                """
                        .formatted(
                                ActionMethodGenerator.docCommentText(action),
                                helperMethods.typeNames().runtime("Step"),
                                signature,
                                action.name(),
                                String.join(", ", constructorArguments()),
                                stateSnapshot,
                                inputArgument(),
                                helperMethods.role().at(),
                                choiceParameterName.orElse(choiceParameters.noChoiceExpression()));
        return new ActionText(
                action.name(), methodName, signature, methodSource, copiedRecordSource(methodName));
    }

    private List<String> parameterDeclarations() {
        var typeNames = helperMethods.typeNames();
        var parameters = new ArrayList<String>();
        for (var component : action.components()) {
            if (!SyntaxPatterns.hasSimpleName(
                    component.getType(), helperMethods.boundsTypeName())) {
                parameters.add(Edits.apply(action.text(), component, typeNames));
            }
        }
        if (hasInputParameter()) {
            var type = stepMethod.getParameter(1).getType();
            parameters.add(Edits.apply(action.text(), type, typeNames) + " in");
        }
        return parameters;
    }

    private boolean hasInputParameter() {
        return stepMethod.getParameters().size() == 3;
    }

    /// Returns the packet or inbox argument of `stepMethod`, followed by a comma, or "" if it has
    /// none.
    private String inputArgument() {
        var hasFilter = action.method("reads").isPresent();
        return !hasInputParameter() ? "" : hasFilter ? "in.where(rule::reads), " : "in, ";
    }

    private List<String> constructorArguments() {
        return action.components().stream()
                .map(component ->
                        SyntaxPatterns.hasSimpleName(
                                        component.getType(), helperMethods.boundsTypeName())
                                ? helperMethods.role().bounds()
                                : component.getNameAsString())
                .toList();
    }

    private String copiedRecordSource(String methodName) {
        var recordSource = Edits.apply(action.text(), action.node(), this::replacementFor);
        return "/// The model action that [#%s] evaluates.\nprivate %s"
                .formatted(
                        methodName,
                        Indent.stripContinuationLines(
                                recordSource, action.text().indent(action.node())));
    }

    private Optional<String> replacementFor(Node node) {
        return switch (node) {
            case Modifier modifier
                    when Nodes.same(modifier.getParentNode().orElseThrow(), action.node()) ->
                    Optional.of("");
            case MarkerAnnotationExpr annotation
                    when annotation.getParentNode().orElseThrow()
                                    instanceof MethodDeclaration method
                            && OVERRIDDEN_METHOD_NAMES.contains(method.getNameAsString()) ->
                    Optional.of("");
            case ClassOrInterfaceType type
                    when ACTION_INTERFACE_NAMES.contains(type.getNameAsString()) ->
                    Optional.of(
                            helperMethods.typeNames().runtime("Rule")
                                    + "<"
                                    + helperMethods.typeNames().state(helperMethods.role())
                                    + ">");
            default -> helperMethods.typeNames().replace(node);
        };
    }
}
