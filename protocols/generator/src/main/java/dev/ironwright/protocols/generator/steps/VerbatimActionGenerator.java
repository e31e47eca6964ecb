package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Modifier;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.expr.MarkerAnnotationExpr;
import com.github.javaparser.ast.type.ClassOrInterfaceType;

import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.generator.source.CheckerOnly;
import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.Edits;
import dev.ironwright.protocols.generator.source.Indent;
import dev.ironwright.protocols.generator.source.Nodes;
import dev.ironwright.protocols.generator.source.SupportTypes;
import dev.ironwright.protocols.generator.source.Symbols;
import dev.ironwright.protocols.model.ActionType;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Copies an action record into the host and generates a method that applies its outcome. This
/// fallback works for every action, but is less readable than a rewritten method.
///
/// @param stepMethod empty if the action inherits its `step` method
record VerbatimActionGenerator(
        HelperMethodRegistry helperMethods,
        Declared action,
        Optional<MethodDeclaration> stepMethod) {

    private static final Set<String> OVERRIDDEN_METHOD_NAMES = Set.of("step", "reads");

    ActionText generate(String methodName) {
        helperMethods.beginMethodEffects();
        helperMethods.requirePerformMethod();
        helperMethods.currentEffects().callsActionRecord = true;
        // If other code uses the record too, it must have only one copy.
        var isNestedInHost = CheckerOnly.isOmitted(action.node());
        var scope = new MethodScope(action, helperMethods.role(), Set.copyOf(parameterNames()));
        var stateSnapshot = helperMethods.snapshotExpression(scope);
        var choiceParameters = new ChoiceParameters(helperMethods);
        var choiceParameterName =
                choiceParameters.parameterName(
                        action, stepMethod.<Node>map(method -> method).orElse(action.node()));
        var parameters = parameterDeclarations();
        choiceParameterName.ifPresent(parameterName ->
                parameters.add(choiceParameters.choiceTypeName() + " " + parameterName));
        var signature = methodName + "(" + String.join(", ", parameters) + ")";
        var methodSource =
                """
                %spublic %s %s {
                    var %s = new %s(%s);
                    return perform(%s.step(%s, %s%s), %s);
                }\
                """
                        .formatted(
                                ActionMethodGenerator.docCommentText(action),
                                helperMethods.typeNames().runtime("Step"),
                                signature,
                                unusedName("rule"),
                                isNestedInHost
                                        ? action.name()
                                        : helperMethods.typeNames().nameOf(action, action.node()),
                                String.join(", ", components(scope)),
                                unusedName("rule"),
                                stateSnapshot,
                                inputArgument(),
                                scope.fieldAccessText(helperMethods.role().at()),
                                choiceParameterName.orElse(choiceParameters.noChoiceExpression()));
        return new ActionText(
                action.type().getSimpleName(),
                methodName,
                signature,
                methodSource,
                isNestedInHost ? copiedRecordSource(methodName) : "");
    }

    private List<String> parameterNames() {
        return action.components().stream()
                .filter(component -> !helperMethods.model().isBounds(component))
                .map(Parameter::getNameAsString)
                .toList();
    }

    private String unusedName(String name) {
        var usedNames = new HashSet<>(parameterNames());
        usedNames.add(helperMethods.role().bounds());
        return Names.pick(usedNames, name);
    }

    private List<String> parameterDeclarations() {
        var typeNames = helperMethods.typeNames();
        var parameters = new ArrayList<String>();
        for (var component : action.components()) {
            if (!helperMethods.model().isBounds(component)) {
                parameters.add(Edits.apply(action.text(), component, typeNames));
            }
        }
        if (hasInputParameter()) {
            var type =
                    stepMethod
                            .map(method ->
                                    Edits.apply(
                                            action.text(),
                                            method.getParameter(1).getType(),
                                            typeNames))
                            .orElseGet(this::inheritedInputType);
            parameters.add(type + " " + unusedName("in"));
        }
        return parameters;
    }

    private boolean hasInputParameter() {
        return !HostAction.class.isAssignableFrom(action.type());
    }

    private String inheritedInputType() {
        var types = helperMethods.typeNames();
        var message =
                helperMethods
                        .model()
                        .model()
                        .action(action.type().getSimpleName())
                        .flatMap(ActionType::message)
                        .flatMap(helperMethods.model()::find)
                        .map(type -> types.nameOf(type, action.node()))
                        .orElse(types.runtime("Message"));
        var container = ReadInbox.class.isAssignableFrom(action.type()) ? "Inbox" : "Packet";
        return "%s<%s>".formatted(types.runtime(container), message);
    }

    /// Generates the argument that passes the received packet or the inbox to the action's
    /// `step` method, followed by a comma. Returns an empty string if `step` takes neither.
    private String inputArgument() {
        var filter =
                ActionMethodGenerator.hasFilter(action)
                        ? ".where(%s::reads)".formatted(unusedName("rule"))
                        : "";
        return hasInputParameter() ? unusedName("in") + filter + ", " : "";
    }

    private List<String> components(MethodScope scope) {
        return action.components().stream()
                .map(component ->
                        helperMethods.model().isBounds(component)
                                ? scope.fieldAccessText(helperMethods.role().bounds())
                                : component.getNameAsString())
                .toList();
    }

    private String copiedRecordSource(String methodName) {
        var types = helperMethods.typeNames().insideCopy(helperMethods.role(), action);
        var recordSource =
                Edits.apply(
                        action.text(),
                        action.node(),
                        node -> replacementFor(node).or(() -> types.replace(node)));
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
                            && OVERRIDDEN_METHOD_NAMES.stream()
                                    .flatMap(name -> action.apiMethod(name).stream())
                                    .anyMatch(apiMethod -> Nodes.same(apiMethod, method)) ->
                    Optional.of("");
            case ClassOrInterfaceType type when becomesRule(type) ->
                    Optional.of(
                            helperMethods.typeNames().runtime("Rule")
                                    + "<"
                                    + helperMethods.typeNames().state(helperMethods.role())
                                    + ">");
            default -> Optional.empty();
        };
    }

    /// Returns whether `type` is the action interface, such as `HostAction`, in the action's
    /// `implements` clause. Generated code replaces it with the runtime's `Rule` interface.
    private boolean becomesRule(ClassOrInterfaceType type) {
        return Nodes.same(type.getParentNode().orElseThrow(), action.node())
                && SupportTypes.ACTIONS.stream().anyMatch(name -> Symbols.isApi(type, name))
                && stepMethod.isPresent();
    }
}
