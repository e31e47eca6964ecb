package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.stmt.SwitchEntry;
import com.github.javaparser.ast.type.ClassOrInterfaceType;

import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.Nodes;
import dev.ironwright.protocols.generator.source.Symbols;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Detects nondeterministic actions, whose generated methods need a `Choice` parameter.
record ChoiceParameters(HelperMethodRegistry helperMethods) {

    private static final List<String> CHOICE_FACTORIES =
            List.of("Action.oneOf", "Outcome.oneOf", "Outcome.OneOf");

    /// Returns the `Choice` expression for a deterministic action.
    String noChoiceExpression() {
        return choiceTypeName() + ".NONE";
    }

    String choiceTypeName() {
        return helperMethods.typeNames().runtime("Choice");
    }

    /// Returns a name for the method's `Choice` parameter, or empty if the action is
    /// deterministic.
    Optional<String> parameterName(Declared action, Node method) {
        return isNondeterministic(action)
                ? Optional.of(Names.pick(usedNames(action, method), "choice", "chooser"))
                : Optional.empty();
    }

    private static boolean isNondeterministic(Declared action) {
        return Stream.concat(Stream.of(action.symbol()), action.symbol().supertypes().stream())
                .flatMap(type -> type.declaration().stream())
                .anyMatch(ChoiceParameters::isNondeterministic);
    }

    /// Returns whether the code, or code that it uses, may create a choice between outcomes.
    static boolean isNondeterministic(Node syntaxNode) {
        var symbols = Symbols.reachableFrom(syntaxNode);
        return symbols.stream()
                .filter(symbol -> CHOICE_FACTORIES.stream().anyMatch(symbol::isApi))
                .flatMap(symbol -> symbol.references().stream())
                .filter(use ->
                        syntaxNode.isAncestorOf(use)
                                || symbols.stream()
                                        .anyMatch(
                                                member -> !member.isType() && member.encloses(use)))
                .anyMatch(use -> !handlesExistingChoice(use));
    }

    /// Returns whether the node is inside a `case Outcome.OneOf` branch of a switch. Such a
    /// branch only handles a nondeterministic choice that other code has created.
    private static boolean handlesExistingChoice(Node node) {
        return Nodes.ancestors(node, SwitchEntry.class)
                .map(SwitchEntry::getLabels)
                .anyMatch(labels ->
                        labels.size() == 1
                                && labels.get(0)
                                        .findFirst(ClassOrInterfaceType.class)
                                        .filter(type -> Symbols.isApi(type, "Outcome.OneOf"))
                                        .isPresent());
    }

    private Set<String> usedNames(Declared action, Node method) {
        var usedNames = new HashSet<>(helperMethods.role().fields());
        usedNames.addAll(action.componentNames());
        usedNames.addAll(Names.variablesDeclaredIn(method));
        return usedNames;
    }
}
