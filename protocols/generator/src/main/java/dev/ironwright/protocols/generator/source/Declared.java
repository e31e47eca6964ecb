package dev.ironwright.protocols.generator.source;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.BodyDeclaration;
import com.github.javaparser.ast.body.CompactConstructorDeclaration;
import com.github.javaparser.ast.body.ConstructorDeclaration;
import com.github.javaparser.ast.body.FieldDeclaration;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.body.RecordDeclaration;
import com.github.javaparser.ast.body.TypeDeclaration;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;

/// A type declared in the model: its syntax tree, source text and loaded class.
public record Declared(TypeDeclaration<?> node, Text text, Class<?> type) {

    /// Returns the simple name in generated code.
    public String name() {
        return symbol().generatedName();
    }

    public Symbol symbol() {
        return Symbols.of(node).orElseThrow();
    }

    /// Compares classes, because comparing syntax trees is slow.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Declared declared && type == declared.type;
    }

    @Override
    public int hashCode() {
        return type.getName().hashCode();
    }

    public Doc doc() {
        return Doc.of(node);
    }

    /// Returns the record's components in order, or none if this is not a record.
    public List<Parameter> components() {
        return node instanceof RecordDeclaration declaration
                ? declaration.getParameters()
                : List.of();
    }

    public List<String> componentNames() {
        return components().stream().map(Parameter::getNameAsString).toList();
    }

    /// Returns the record's canonical constructor, if it is declared explicitly.
    public Optional<BodyDeclaration<?>> canonicalConstructor() {
        return node.getMembers().stream()
                .filter(member ->
                        member instanceof CompactConstructorDeclaration
                                || member instanceof ConstructorDeclaration constructor
                                        && erasedTypes(constructor.getParameters())
                                                .equals(erasedTypes(components())))
                .<BodyDeclaration<?>>map(member -> member)
                .findFirst();
    }

    private static List<Object> erasedTypes(List<Parameter> parameters) {
        return parameters.stream()
                .map(Parameter::getType)
                .map(type -> Symbols.of(type).<Object>map(symbol -> symbol).orElse(type))
                .toList();
    }

    /// Returns the method of this type that a call or a method reference resolves to, if any.
    public Optional<MethodDeclaration> target(Node reference) {
        return Symbols.method(reference)
                .filter(method -> Nodes.same(method.getParentNode().orElseThrow(), node));
    }

    /// Returns this type's override of the API's method with the given name, if it declares one.
    public Optional<MethodDeclaration> apiMethod(String name) {
        return methods().stream()
                .filter(method ->
                        Symbols.of(method).stream()
                                .flatMap(symbol -> symbol.overriddenMethods().stream())
                                .anyMatch(symbol -> symbol.isApi() && symbol.name().equals(name)))
                .findFirst();
    }

    public List<MethodDeclaration> methods() {
        return node.getMethods();
    }

    public List<FieldDeclaration> fields() {
        return node.getFields();
    }
}
