package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.body.BodyDeclaration;
import com.github.javaparser.ast.body.FieldDeclaration;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.stmt.ReturnStmt;

import dev.ironwright.protocols.generator.source.Declared;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Converts a model action into a host method that updates mutable fields.
final class ActionMethodGenerator {

    private final HelperMethodRegistry helperMethods;
    private final Declared action;
    private final MethodDeclaration stepMethod;

    ActionMethodGenerator(
            HelperMethodRegistry helperMethods, Declared action, MethodDeclaration stepMethod) {
        this.helperMethods = helperMethods;
        this.action = action;
        this.stepMethod = stepMethod;
    }

    /// @param methodName the method's name
    ActionText generate(String methodName) {
        helperMethods.beginMethodEffects();
        requireConvertible();
        var scope = newScope();
        var rewriter = new ExpressionRewriter(scope, helperMethods);
        var choiceParameters = new ChoiceParameters(helperMethods);
        var choiceParameterName = choiceParameters.parameterName(action, stepMethod);
        var fieldReads = new FieldReadAnalyzer(scope, helperMethods, stepMethod);
        var returnConverter =
                new OutcomeConverter(
                        rewriter,
                        fieldReads,
                        choiceParameterName.orElse(choiceParameters.noChoiceExpression()));
        var body = ReturnRewriter.rewriteBody(stepMethod, rewriter, returnConverter);
        var parameters = new ArrayList<String>();
        for (var component : action.components()) {
            if (scope.actionParameterNames().contains(component.getNameAsString())) {
                parameters.add(rewriter.rewriteParameter(component));
            }
        }
        var inboxFilter = inboxFilter(rewriter);
        var inboxName = pickInboxName();
        inputParameter()
                .ifPresent(inputParameter ->
                        parameters.add(
                                rewriter.rewrite(inputParameter.getType())
                                        + " "
                                        + (inboxFilter.isPresent()
                                                ? inboxName
                                                : inputName(inputParameter))));
        choiceParameterName.ifPresent(parameterName ->
                parameters.add(choiceParameters.choiceTypeName() + " " + parameterName));
        var signature = "%s(%s)".formatted(methodName, String.join(", ", parameters));
        var stepTypeName = helperMethods.typeNames().runtime("Step");
        var methodHeader =
                "%spublic %s %s ".formatted(docCommentText(action), stepTypeName, signature);
        return new ActionText(
                action.name(),
                methodName,
                signature,
                methodHeader + prependInboxFilter(body, inboxFilter, inboxName),
                "");
    }

    /// The doc comment of an action's method.
    static String docCommentText(Declared action) {
        var doc = action.doc().or("The action `" + action.name() + "` of the model.");
        return String.join("\n", doc.commentWithTags()) + "\n";
    }

    /// Throws [UnconvertibleException] if the action has nested types or a constructor, or if a
    /// local variable shadows one of its parameters.
    private void requireConvertible() {
        for (BodyDeclaration<?> member : action.node().getMembers()) {
            if (!(member instanceof MethodDeclaration)
                    && !(member instanceof FieldDeclaration field && field.isStatic())) {
                throw new UnconvertibleException(
                        "the action has members other than methods and constants");
            }
        }
        var localNames = new HashSet<>(Names.variablesDeclaredIn(stepMethod));
        if (!Collections.disjoint(localNames, action.componentNames())) {
            throw new UnconvertibleException("a local variable shadows an action parameter");
        }
    }

    private MethodScope newScope() {
        return MethodScope.ofActionMethod(
                action,
                helperMethods.role(),
                Optional.of(stepMethod.getParameter(0).getNameAsString()),
                Optional.of(stepMethod.getParameters().getLast().orElseThrow().getNameAsString()),
                helperMethods.boundsTypeName(),
                stepMethod);
    }

    /// Returns the packet or inbox parameter of the `stepMethod` method, if it has one.
    private Optional<Parameter> inputParameter() {
        return stepMethod.getParameters().size() == 3
                ? Optional.of(stepMethod.getParameter(1))
                : Optional.empty();
    }

    private static String inputName(Parameter inputParameter) {
        return inputParameter.getNameAsString().matches("_+")
                ? "packet"
                : inputParameter.getNameAsString();
    }

    private String pickInboxName() {
        var usedNames = new HashSet<>(Names.variablesDeclaredIn(stepMethod));
        usedNames.addAll(action.componentNames());
        usedNames.addAll(helperMethods.role().fields());
        return Names.pick(usedNames, "inbox", "received");
    }

    /// Returns the action's `reads` method as a lambda that filters its inbox, if it declares
    /// one.
    private Optional<String> inboxFilter(ExpressionRewriter rewriter) {
        return action.method("reads")
                .filter(method -> method.getParameters().size() == 1)
                .filter(_ ->
                        inputParameter().isPresent()
                                && !inputName(inputParameter().get()).equals("packet"))
                .map(method -> filterLambda(method, rewriter));
    }

    private String filterLambda(MethodDeclaration readsMethod, ExpressionRewriter rewriter) {
        var messageName = readsMethod.getParameter(0).getNameAsString();
        var statements = readsMethod.getBody().orElseThrow().getStatements();
        var isNameUsable =
                !messageName.equals("_") && !action.componentNames().contains(messageName);
        if (isNameUsable
                && statements.size() == 1
                && statements.getFirst().get() instanceof ReturnStmt onlyStatement) {
            return messageName
                    + " -> "
                    + rewriter.rewrite(onlyStatement.getExpression().orElseThrow());
        }
        var lambdaParameter = Names.pick(Set.copyOf(action.componentNames()), "message", "each");
        return lambdaParameter
                + " -> "
                + helperMethods
                        .inboxFilterHelper(readsMethod, action)
                        .callText(List.of(lambdaParameter));
    }

    private String prependInboxFilter(String body, Optional<String> inboxFilter, String inboxName) {
        return inboxFilter
                .map(condition ->
                        "var %s = %s.where(%s);"
                                .formatted(
                                        inputName(inputParameter().orElseThrow()),
                                        inboxName,
                                        condition))
                .map(statement -> MethodBodies.prepend(List.of(statement), body))
                .orElse(body);
    }
}
