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
/// @param given the components that become method parameters
/// @param declared the local variables, which may shadow fields
record Scope(
        Declared owner,
        Role role,
        Optional<String> self,
        Optional<String> at,
        Optional<String> bounds,
        Set<String> given,
        Set<String> declared) {

    /// In a method of an action.
    static Scope action(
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
        var given = new HashSet<>(owner.componentNames());
        bounds.ifPresent(given::remove);
        var declared = Names.declaredIn(method);
        self.ifPresent(declared::remove);
        at.ifPresent(declared::remove);
        return new Scope(owner, role, self, at, bounds, Set.copyOf(given), Set.copyOf(declared));
    }

    /// In a method of the state record.
    static Scope state(Role role, Node method) {
        return new Scope(
                role.state(),
                role,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Set.of(),
                Set.copyOf(Names.declaredIn(method)));
    }

    boolean inState() {
        return owner.type() == role.state().type();
    }

    /// True for a field of the host.
    boolean isField(String name) {
        return role.hasFields() && role.fields().contains(name);
    }

    /// A field of the host, as it is named here.
    String field(String name) {
        return declared.contains(name) || given.contains(name) ? "this." + name : name;
    }
}
