package dev.ironwright.protocols.generator.source;

import com.github.javaparser.ast.body.BodyDeclaration;
import com.github.javaparser.ast.body.CompactConstructorDeclaration;
import com.github.javaparser.ast.body.ConstructorDeclaration;
import com.github.javaparser.ast.body.FieldDeclaration;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.body.RecordDeclaration;
import com.github.javaparser.ast.body.TypeDeclaration;

import java.util.List;
import java.util.Optional;

/// A type declared in the model: its syntax tree, source text and loaded class.
public record Declared(TypeDeclaration<?> node, Text text, Class<?> type) {

    public String name() {
        return node.getNameAsString();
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
                                        && constructor.getParameters().size()
                                                == components().size())
                .<BodyDeclaration<?>>map(member -> member)
                .findFirst();
    }

    public List<MethodDeclaration> methods() {
        return node.getMethods();
    }

    public List<FieldDeclaration> fields() {
        return node.getFields();
    }

    /// Returns the method with this name, if there is exactly one.
    public Optional<MethodDeclaration> method(String name) {
        var matchingMethods = node.getMethodsByName(name);
        return matchingMethods.size() == 1
                ? Optional.of(matchingMethods.getFirst())
                : Optional.empty();
    }
}
