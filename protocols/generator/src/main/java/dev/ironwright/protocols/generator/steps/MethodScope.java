package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.ThisExpr;

import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.ModelSource;
import dev.ironwright.protocols.generator.source.Symbol;
import dev.ironwright.protocols.generator.source.Symbols;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// The names in scope in a model method that is being converted to a host method.
///
/// @param declaringType the action or state record that declares the method
/// @param stateParameterName the parameter that holds the host's state
/// @param localParameterName the `Local` parameter
/// @param boundsComponentName the component that holds the bounds
/// @param actionParameterNames the components that become method parameters
/// @param localVariableNames the local variables, which may shadow fields
/// @param inPlaceVariables the local copies of the state that the fields stand for
record MethodScope(
        Declared declaringType,
        Role role,
        Optional<Symbol> stateParameterName,
        Optional<Symbol> localParameterName,
        Optional<String> boundsComponentName,
        Set<String> actionParameterNames,
        Set<String> localVariableNames,
        Set<Symbol> inPlaceVariables) {

    /// Creates the scope of code without a state parameter or action components.
    MethodScope(Declared declaringType, Role role, Set<String> localVariableNames) {
        this(
                declaringType,
                role,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Set.of(),
                localVariableNames,
                Set.of());
    }

    /// Returns the scope of a method of an action.
    static MethodScope ofActionMethod(
            Declared owner,
            Role role,
            Optional<Symbol> self,
            Optional<Symbol> at,
            ModelSource model,
            Node method) {
        var bounds =
                owner.components().stream()
                        .filter(model::isBounds)
                        .map(Parameter::getNameAsString)
                        .findFirst();
        var actionParameters = new HashSet<>(owner.componentNames());
        bounds.ifPresent(actionParameters::remove);
        var localVariables = Names.variablesDeclaredIn(method);
        self.map(Symbol::name).ifPresent(localVariables::remove);
        at.map(Symbol::name).ifPresent(localVariables::remove);
        return new MethodScope(
                owner,
                role,
                self,
                at,
                bounds,
                Set.copyOf(actionParameters),
                Set.copyOf(localVariables),
                Set.of());
    }

    /// Returns the scope of a method of the state record.
    static MethodScope ofStateMethod(Role role, Node method) {
        return new MethodScope(role.state(), role, Set.copyOf(Names.variablesDeclaredIn(method)));
    }

    MethodScope withInPlaceVariable(Symbol variable) {
        var variables = new HashSet<>(inPlaceVariables);
        variables.add(variable);
        return new MethodScope(
                declaringType,
                role,
                stateParameterName,
                localParameterName,
                boundsComponentName,
                actionParameterNames,
                localVariableNames,
                Set.copyOf(variables));
    }

    /// Returns whether the node is a use of a variable that the host's fields stand for.
    boolean isStateVariable(Node node) {
        return SyntaxPatterns.isVariable(node, stateParameterName)
                || node instanceof NameExpr
                        && Symbols.of(node).filter(inPlaceVariables::contains).isPresent();
    }

    /// Returns whether the node is such a variable, or `this` in a method of the state.
    boolean isCurrentState(Node node) {
        return isStateVariable(node) || isStateMethod() && node instanceof ThisExpr;
    }

    /// Returns the name in `self.name` or `self.name()`, where `self` is the current state.
    Optional<String> stateMemberName(Node node) {
        return SyntaxPatterns.accessedMemberName(node, this::isStateVariable)
                .or(() -> SyntaxPatterns.thisMemberName(node).filter(_ -> isStateMethod()));
    }

    boolean isStateMethod() {
        return declaringType.type() == role.state().type();
    }

    boolean isActionMethod() {
        return declaringType.symbol().isAction();
    }

    /// Returns the component of the owner that an unqualified name refers to, if any.
    Optional<String> component(NameExpr name) {
        return Symbols.of(name)
                .filter(member -> member.isMemberOf(declaringType.symbol()) && !member.isStatic())
                .map(Symbol::name);
    }

    /// Returns whether the name is a state field of the host.
    boolean isField(String name) {
        return role.hasFields() && role.fields().contains(name);
    }

    /// Returns the field's name, qualified with `this` if a variable shadows it.
    String fieldAccessText(String name) {
        return localVariableNames.contains(name) || actionParameterNames.contains(name)
                ? "this." + name
                : name;
    }
}
