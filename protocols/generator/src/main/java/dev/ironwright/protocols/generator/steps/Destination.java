package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Modifier;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.BodyDeclaration;
import com.github.javaparser.ast.body.ConstructorDeclaration;
import com.github.javaparser.ast.body.TypeDeclaration;

import dev.ironwright.protocols.generator.source.CheckerOnly;
import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.ModelSource;
import dev.ironwright.protocols.generator.source.Nodes;
import dev.ironwright.protocols.generator.source.Symbol;
import dev.ironwright.protocols.generator.source.Symbols;

import java.util.Optional;
import java.util.stream.Stream;

import javax.lang.model.element.ElementKind;

/// The generated class that receives a piece of model code, which determines the names in scope.
///
/// @param role the role of the host class, or empty for any other class
/// @param nestedCopy the state record or action that is being copied into the host class
record Destination(ModelSource model, Optional<Role> role, Optional<Symbol> nestedCopy) {

    /// Returns whether the node can still refer to the member by its simple name.
    boolean isInScope(Symbol member, Node node) {
        var owner = member.owner().orElseThrow();
        if (role.isPresent() && owner.equals(role.get().state().symbol())) {
            return HostMembers.has(role.get(), member) || nestedCopy.equals(Optional.of(owner));
        }
        // The constants of a rewritten action become constants of the host.
        var isActionConstant =
                member.kind().isField()
                        && owner.encloses(node)
                        && actions().anyMatch(owner::equals);
        return isActionConstant
                || owner.name().isEmpty()
                || enclosingTypes(node)
                        .anyMatch(type -> type.equals(owner) || isInherited(member, type));
    }

    private static boolean isInherited(Symbol member, Symbol type) {
        var owner = member.owner().orElseThrow();
        var isInterfaceMethod = owner.kind().isInterface() && member.kind() == ElementKind.METHOD;
        return !isInterfaceMethod && type.supertypes().contains(owner);
    }

    /// Returns whether the symbol's simple name would refer to another declaration.
    boolean hides(Symbol symbol, Node node) {
        var name = symbol.generatedName();
        if (role.isPresent() && !symbol.isType() && role.get().hasMember(symbol)) {
            return true;
        }
        // A subtype of a sealed type becomes nested in it.
        var membersOfEnclosingTypes =
                enclosingTypes(node)
                        .flatMap(type -> Stream.concat(Stream.of(type), type.supertypes().stream()))
                        .flatMap(Symbol::members);
        return Stream.concat(hostMembers(), membersOfEnclosingTypes)
                        .filter(member -> isInSameNamespace(member, symbol))
                        .anyMatch(member ->
                                !member.equals(symbol) && member.generatedName().equals(name))
                || symbol.isType()
                        && role.filter(hostRole ->
                                        hostRole.hasFields() && hostRole.stateType().equals(name))
                                .isPresent();
    }

    private static boolean isInSameNamespace(Symbol first, Symbol second) {
        return first.isType() == second.isType()
                && first.kind().isField() == second.kind().isField();
    }

    /// Returns the model's declarations that may be copied into the generated host class:
    /// members of the host's state type, the host's actions, and the fields of those actions.
    private Stream<Symbol> hostMembers() {
        var stateMembers =
                role.stream()
                        .flatMap(hostRole -> HostMembers.of(hostRole).stream())
                        .flatMap(member -> Symbols.declaredBy(member).stream());
        var constants =
                actions().flatMap(Symbol::members).filter(member -> member.kind().isField());
        return Stream.of(stateMembers, actions(), constants).flatMap(symbols -> symbols);
    }

    private Stream<Symbol> actions() {
        return role.stream().flatMap(hostRole -> hostRole.actions().stream()).map(Declared::symbol);
    }

    /// Returns the types that enclose the node in the model and will still enclose it in the
    /// generated code, innermost first.
    private Stream<Symbol> enclosingTypes(Node node) {
        return Nodes.ancestors(node, TypeDeclaration.class)
                .flatMap(type -> Symbols.of(type).stream())
                .takeWhile(type -> isCopiedWithItsMembers(type) && !isLeftBehind(type, node));
    }

    /// Returns whether the node is inside a nested type that the generator moves out of
    /// `type`. In the generated code, `type` then no longer encloses the node.
    private boolean isLeftBehind(Symbol type, Node node) {
        return type.members()
                .anyMatch(member -> member.encloses(node) && model.type(member).isPresent());
    }

    private boolean isCopiedWithItsMembers(Symbol type) {
        if (model.isHome(type)) {
            return false;
        }
        return role.isEmpty()
                || type.isLocalType()
                || type.withOwners()
                        .anyMatch(owner ->
                                nestedCopy.equals(Optional.of(owner))
                                        || HostMembers.has(role.get(), owner));
    }

    /// Returns whether the modifier is `private` on a member that code in another generated file
    /// may use.
    boolean mustBeAccessible(Modifier modifier) {
        if (modifier.getKeyword() != Modifier.Keyword.PRIVATE
                || !(modifier.getParentNode().orElseThrow() instanceof BodyDeclaration<?> member)) {
            return false;
        }
        var symbols =
                member instanceof ConstructorDeclaration
                        ? member.getParentNode().flatMap(Symbols::of).stream().toList()
                        : Symbols.declaredBy(member);
        return symbols.stream().anyMatch(this::isUsedInOtherFile);
    }

    private boolean isUsedInOtherFile(Symbol member) {
        var type = member.withOwners().flatMap(owner -> model.type(owner).stream()).findFirst();
        if (type.isEmpty()) {
            return false;
        }
        var fileType = type.get().symbol();
        // The codec refers to nested types, and hosts contain code from actions and `setup`.
        return member.isType() && !member.equals(fileType)
                || fileType.isAction() && role.isEmpty()
                || member.references().stream()
                        .anyMatch(reference ->
                                !fileType.encloses(reference) || CheckerOnly.contains(reference));
    }
}
