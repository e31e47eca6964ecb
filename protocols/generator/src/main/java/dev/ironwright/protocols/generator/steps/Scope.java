package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.Parameter;

import dev.ironwright.protocols.generator.source.Declared;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// The names in scope in a model method that is being converted to a host method.
///
/// @param owner the action or state record that declares the method
/// @param self the parameter that holds the host's state
/// @param at the `Local` parameter
/// @param bounds the component that holds the bounds
/// @param actionParameters the components that become method parameters
/// @param localVariables the local variables, which may shadow fields
record Scope(
        Declared owner,
        Role role,
        Optional<String> self,
        Optional<String> at,
        Optional<String> bounds,
        Set<String> actionParameters,
        Set<String> localVariables) {

    /// Returns the scope of a method of an action.
    static Scope ofActionMethod(
            Declared owner,
            Role role,
            Optional<String> self,
            Optional<String> at,
            String boundsType,
            Node method) {
        var bounds =
                owner.components().stream()
                        .filter(component -> SyntaxPatterns.isType(component.getType(), boundsType))
                        .map(Parameter::getNameAsString)
                        .findFirst();
        var actionParameters = new HashSet<>(owner.componentNames());
        bounds.ifPresent(actionParameters::remove);
        var localVariables = Names.declaredIn(method);
        self.ifPresent(localVariables::remove);
        at.ifPresent(localVariables::remove);
        return new Scope(
                owner,
                role,
                self,
                at,
                bounds,
                Set.copyOf(actionParameters),
                Set.copyOf(localVariables));
    }

    /// Returns the scope of a method of the state record.
    static Scope ofStateMethod(Role role, Node method) {
        return new Scope(
                role.state(),
                role,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Set.of(),
                Set.copyOf(Names.declaredIn(method)));
    }

    boolean isStateMethod() {
        return owner.type() == role.state().type();
    }

    /// Returns whether the name is a state field of the host.
    boolean isField(String name) {
        return role.hasFields() && role.fields().contains(name);
    }

    /// Returns the field's name, qualified with `this` if a variable shadows it.
    String field(String name) {
        return localVariables.contains(name) || actionParameters.contains(name)
                ? "this." + name
                : name;
    }
}
