package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.expr.NameExpr;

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
record MethodScope(
        Declared declaringType,
        Role role,
        Optional<Symbol> stateParameterName,
        Optional<Symbol> localParameterName,
        Optional<String> boundsComponentName,
        Set<String> actionParameterNames,
        Set<String> localVariableNames) {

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
                Set.copyOf(localVariables));
    }

    /// Returns the scope of a method of the state record.
    static MethodScope ofStateMethod(Role role, Node method) {
        return new MethodScope(
                role.state(),
                role,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Set.of(),
                Set.copyOf(Names.variablesDeclaredIn(method)));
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
