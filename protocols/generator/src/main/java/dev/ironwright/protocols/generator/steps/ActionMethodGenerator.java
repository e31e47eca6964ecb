package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.body.BodyDeclaration;
import com.github.javaparser.ast.body.FieldDeclaration;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.stmt.ReturnStmt;

import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.Symbol;
import dev.ironwright.protocols.generator.source.Symbols;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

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
        var scope = InPlaceVariables.addTo(newScope(), helperMethods, stepMethod);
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
                action.type().getSimpleName(),
                methodName,
                signature,
                methodHeader + prependInboxFilter(body, inboxFilter, inboxName),
                "");
    }

    /// The doc comment of an action's method.
    static String docCommentText(Declared action) {
        var doc =
                action.doc().or("The action `" + action.type().getSimpleName() + "` of the model.");
        return String.join("\n", doc.commentWithTags()) + "\n";
    }

    /// Throws [UnconvertibleException] if the action cannot be translated to a method of the
    /// generated host class. Examples are an action with nested types or a constructor, and
    /// one that reassigns its state parameter.
    private void requireConvertible() {
        for (BodyDeclaration<?> member : action.node().getMembers()) {
            if (!(member instanceof MethodDeclaration)
                    && !(member instanceof FieldDeclaration field && field.isStatic())) {
                throw new UnconvertibleException(
                        "the action has members other than methods and constants");
            }
        }
        if (SyntaxPatterns.hasClassBody(stepMethod)
                || Symbols.of(stepMethod.getParameter(0))
                        .filter(SyntaxPatterns::isReassigned)
                        .isPresent()) {
            throw new UnconvertibleException("the action declares a class or reassigns its state");
        }
        if (hasFilter(action) && action.apiMethod("reads").isEmpty()) {
            throw new UnconvertibleException("the action inherits its filter");
        }
        if (action.methods().stream()
                .anyMatch(method ->
                        action.componentNames().stream()
                                .anyMatch(name -> SyntaxPatterns.isAccessor(method, name)))) {
            throw new UnconvertibleException("the action has a custom accessor");
        }
        var localNames = new HashSet<>(Names.variablesDeclaredIn(stepMethod));
        if (!Collections.disjoint(localNames, action.componentNames())) {
            throw new UnconvertibleException("a local variable shadows an action parameter");
        }
    }

    /// Returns whether the action declares or inherits an override of `ReadInbox.reads`.
    static boolean hasFilter(Declared action) {
        return Stream.concat(Stream.of(action.symbol()), action.symbol().supertypes().stream())
                .flatMap(Symbol::members)
                .flatMap(method -> method.overriddenMethods().stream())
                .anyMatch(method -> method.isApi("ReadInbox.reads"));
    }

    private MethodScope newScope() {
        return MethodScope.ofActionMethod(
                action,
                helperMethods.role(),
                Symbols.of(stepMethod.getParameter(0)),
                Symbols.of(stepMethod.getParameters().getLast().orElseThrow()),
                helperMethods.model(),
                stepMethod);
    }

    /// Returns the parameter through which the action's `step` method receives a packet or an
    /// inbox, if it has one.
    private Optional<Parameter> inputParameter() {
        return stepMethod.getParameters().size() == 3
                ? Optional.of(stepMethod.getParameter(1))
                : Optional.empty();
    }

    private static String inputName(Parameter inputParameter) {
        return isUnnamed(inputParameter) ? "packet" : inputParameter.getNameAsString();
    }

    private static boolean isUnnamed(Parameter input) {
        return input.getNameAsString().matches("_+")
                && Symbols.of(input)
                        .filter(parameter -> !parameter.references().isEmpty())
                        .isEmpty();
    }

    private String pickInboxName() {
        var usedNames = new HashSet<>(Names.variablesDeclaredIn(stepMethod));
        usedNames.addAll(action.componentNames());
        usedNames.addAll(helperMethods.role().fields());
        return Names.pick(usedNames, "inbox", "received");
    }

    /// Returns the source of a lambda that selects the inbox messages that the action reads.
    /// The lambda is converted from the action's `reads` method. Returns empty if there is no
    /// such method or the inbox parameter is unnamed.
    private Optional<String> inboxFilter(ExpressionRewriter rewriter) {
        return action.apiMethod("reads")
                .filter(_ -> !isUnnamed(inputParameter().orElseThrow()))
                .map(method -> filterLambda(method, rewriter));
    }

    private String filterLambda(MethodDeclaration readsMethod, ExpressionRewriter rewriter) {
        var messageName = readsMethod.getParameter(0).getNameAsString();
        var statements = readsMethod.getBody().orElseThrow().getStatements();
        var isNameUsable =
                !messageName.equals("_") && !action.componentNames().contains(messageName);
        if (isNameUsable
                && !SyntaxPatterns.hasClassBody(readsMethod)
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
