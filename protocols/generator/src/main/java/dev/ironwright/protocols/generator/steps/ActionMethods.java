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
final class ActionMethods {

    private final Helpers helpers;
    private final Declared action;
    private final MethodDeclaration step;

    ActionMethods(Helpers helpers, Declared action, MethodDeclaration step) {
        this.helpers = helpers;
        this.action = action;
        this.step = step;
    }

    /// @param name the method's name
    ActionText generate(String name) {
        helpers.beginMethod();
        requireConvertible();
        var scope = scope();
        var rewriter = new Rewriter(scope, helpers);
        var choices = new Choices(helpers);
        var choice = choices.parameter(action, step);
        var reads = new Reads(scope, helpers, step);
        var returnConverter = new StepEnding(rewriter, reads, choice.orElse(choices.noChoice()));
        var body = ReturnRewriter.body(step, rewriter, returnConverter);
        var parameters = new ArrayList<String>();
        for (var component : action.components()) {
            if (scope.actionParameters().contains(component.getNameAsString())) {
                parameters.add(rewriter.parameter(component));
            }
        }
        var filter = filter(rewriter);
        var inboxName = inboxName();
        inputParameter()
                .ifPresent(input ->
                        parameters.add(
                                rewriter.text(input.getType())
                                        + " "
                                        + (filter.isPresent() ? inboxName : inputName(input))));
        choice.ifPresent(it -> parameters.add(choices.type() + " " + it));
        var signature = "%s(%s)".formatted(name, String.join(", ", parameters));
        var step = helpers.types().runtime("Step");
        var text = "%spublic %s %s ".formatted(doc(action), step, signature);
        return new ActionText(
                action.name(), name, signature, text + withFilter(body, filter, inboxName), "");
    }

    /// The doc comment of an action's method.
    static String doc(Declared action) {
        var doc = action.doc().or("The action `" + action.name() + "` of the model.");
        return String.join("\n", doc.commentWithTags()) + "\n";
    }

    /// Throws [Unconvertible] if the action has nested types or a constructor, or if a local
    /// variable shadows one of its parameters.
    private void requireConvertible() {
        for (BodyDeclaration<?> member : action.node().getMembers()) {
            if (!(member instanceof MethodDeclaration)
                    && !(member instanceof FieldDeclaration field && field.isStatic())) {
                throw new Unconvertible("the action has members other than methods and constants");
            }
        }
        var localNames = new HashSet<>(Names.declaredIn(step));
        if (!Collections.disjoint(localNames, action.componentNames())) {
            throw new Unconvertible("a local variable shadows an action parameter");
        }
    }

    private Scope scope() {
        return Scope.ofActionMethod(
                action,
                helpers.role(),
                Optional.of(step.getParameter(0).getNameAsString()),
                Optional.of(step.getParameters().getLast().orElseThrow().getNameAsString()),
                helpers.boundsType(),
                step);
    }

    /// Returns the packet or inbox parameter of the `step` method, if it has one.
    private Optional<Parameter> inputParameter() {
        return step.getParameters().size() == 3
                ? Optional.of(step.getParameter(1))
                : Optional.empty();
    }

    private static String inputName(Parameter input) {
        return input.getNameAsString().matches("_+") ? "packet" : input.getNameAsString();
    }

    private String inboxName() {
        var usedNames = new HashSet<>(Names.declaredIn(step));
        usedNames.addAll(action.componentNames());
        usedNames.addAll(helpers.role().fields());
        return Names.pick(usedNames, "inbox", "received");
    }

    /// Returns the action's `reads` method as a lambda that filters its inbox, if it declares
    /// one.
    private Optional<String> filter(Rewriter rewriter) {
        return action.method("reads")
                .filter(method -> method.getParameters().size() == 1)
                .filter(_ ->
                        inputParameter().isPresent()
                                && !inputName(inputParameter().get()).equals("packet"))
                .map(method -> filter(method, rewriter));
    }

    private String filter(MethodDeclaration readsMethod, Rewriter rewriter) {
        var message = readsMethod.getParameter(0).getNameAsString();
        var statements = readsMethod.getBody().orElseThrow().getStatements();
        var isNameUsable = !message.equals("_") && !action.componentNames().contains(message);
        if (isNameUsable
                && statements.size() == 1
                && statements.getFirst().get() instanceof ReturnStmt onlyStatement) {
            return message + " -> " + rewriter.text(onlyStatement.getExpression().orElseThrow());
        }
        var name = Names.pick(Set.copyOf(action.componentNames()), "message", "each");
        return name + " -> " + helpers.filter(readsMethod, action).call(List.of(name));
    }

    private String withFilter(String body, Optional<String> filter, String inboxName) {
        return filter.map(condition ->
                        "var %s = %s.where(%s);"
                                .formatted(
                                        inputName(inputParameter().orElseThrow()),
                                        inboxName,
                                        condition))
                .map(statement -> Bodies.prepend(List.of(statement), body))
                .orElse(body);
    }
}
