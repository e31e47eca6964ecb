package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.Parameter;

import dev.ironwright.protocols.generator.source.Declared;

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
        Optional<String> stateParameterName,
        Optional<String> localParameterName,
        Optional<String> boundsComponentName,
        Set<String> actionParameterNames,
        Set<String> localVariableNames) {

    /// Returns the scope of a method of an action.
    static MethodScope ofActionMethod(
            Declared declaringType,
            Role role,
            Optional<String> stateParameterName,
            Optional<String> localParameterName,
            String boundsTypeName,
            Node method) {
        var boundsComponentName =
                declaringType.components().stream()
                        .filter(component ->
                                SyntaxPatterns.hasSimpleName(component.getType(), boundsTypeName))
                        .map(Parameter::getNameAsString)
                        .findFirst();
        var actionParameterNames = new HashSet<>(declaringType.componentNames());
        boundsComponentName.ifPresent(actionParameterNames::remove);
        var localVariableNames = Names.variablesDeclaredIn(method);
        stateParameterName.ifPresent(localVariableNames::remove);
        localParameterName.ifPresent(localVariableNames::remove);
        return new MethodScope(
                declaringType,
                role,
                stateParameterName,
                localParameterName,
                boundsComponentName,
                Set.copyOf(actionParameterNames),
                Set.copyOf(localVariableNames));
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
