package dev.ironwright.protocols.generator.source;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.TypeDeclaration;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.QualifiedNameable;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;

/// A package, type, method or variable, as javac resolved it. Each has one instance per
/// [ModelSource], so overloads and variables of the same name are distinct.
public final class Symbol {

    private static final String API = "dev.ironwright.protocols";

    private static final Pattern IMMUTABLE_TYPE =
            Pattern.compile(
                    "java\\.lang\\.(String|Integer|Long|Boolean)|com\\.google\\.common\\.collect\\.Immutable\\w+");

    private final ElementKind kind;
    private final String name;
    private final String qualifiedName;
    private final boolean isStatic;
    private final boolean isLocalType;
    private final boolean holdsImmutableValue;
    private final @Nullable Symbol owner;

    // Filled in by SymbolResolver.
    final List<Node> references = new ArrayList<>();
    final List<Symbol> overriddenMethods = new ArrayList<>();
    final List<Symbol> overridingMethods = new ArrayList<>();
    final List<Symbol> supertypes = new ArrayList<>();
    @Nullable Node declaration;
    boolean isCanonicalConstructor;

    // Filled in by CheckerOnly.
    @Nullable Symbol unavailableDependency;

    private String generatedName;

    Symbol(Element element, @Nullable Symbol owner) {
        this.kind = element.getKind();
        this.name = element.getSimpleName().toString();
        this.qualifiedName =
                element instanceof QualifiedNameable named
                        ? named.getQualifiedName().toString()
                        : owner == null ? name : owner.qualifiedName + "." + name;
        this.isStatic = element.getModifiers().contains(Modifier.STATIC);
        this.isLocalType =
                element instanceof TypeElement type
                        && type.getNestingKind().isNested()
                        && owner == null;
        this.holdsImmutableValue = hasImmutableType(element);
        this.owner = owner;
        this.generatedName = name;
    }

    private static boolean hasImmutableType(Element variable) {
        return variable.asType() instanceof DeclaredType declared
                        && declared.asElement() instanceof TypeElement type
                ? type.getKind() == ElementKind.RECORD
                        || type.getKind() == ElementKind.ENUM
                        || IMMUTABLE_TYPE.matcher(type.getQualifiedName()).matches()
                : variable.asType().getKind().isPrimitive();
    }

    public ElementKind kind() {
        return kind;
    }

    /// Returns the simple name in the model.
    public String name() {
        return name;
    }

    /// Returns the simple name in generated code, which differs if [#rename] was called.
    public String generatedName() {
        return generatedName;
    }

    void rename(String newName) {
        generatedName = newName;
    }

    public String qualifiedName() {
        return qualifiedName;
    }

    public boolean isStatic() {
        return isStatic;
    }

    /// Returns whether this is a class, interface, enum or record.
    public boolean isType() {
        return kind.isClass() || kind.isInterface();
    }

    /// Returns whether this is a class that is declared in a method or an initializer.
    public boolean isLocalType() {
        return isLocalType;
    }

    /// Returns whether this is an action type, or an interface for actions.
    public boolean isAction() {
        return supertypes.stream().anyMatch(type -> type.isApi("Action"));
    }

    /// Returns whether this is the API's `Message` interface or one of the model's subtypes.
    public boolean isMessage() {
        return isApi("Message") || supertypes.stream().anyMatch(type -> type.isApi("Message"));
    }

    /// Returns whether this symbol stands for the given class.
    public boolean is(Class<?> type) {
        return isType() && qualifiedName.equals(type.getCanonicalName());
    }

    /// Returns whether this is a variable whose type has no methods that modify its value.
    public boolean holdsImmutableValue() {
        return holdsImmutableValue;
    }

    public boolean isCanonicalConstructor() {
        return isCanonicalConstructor;
    }

    /// Returns whether this is a local variable, a parameter or a local class.
    public boolean isLocal() {
        return isLocalVariable() || isLocalType;
    }

    public boolean isLocalVariable() {
        return kind.isVariable() && !kind.isField();
    }

    /// Returns the type of which this is a member. Top-level and local declarations have none.
    public Optional<Symbol> owner() {
        return Optional.ofNullable(owner);
    }

    public boolean isMemberOf(Symbol type) {
        return type.equals(owner);
    }

    /// Returns this symbol and the types of which it is a member, innermost first.
    public Stream<Symbol> withOwners() {
        return Stream.concat(Stream.of(this), owner().stream().flatMap(Symbol::withOwners));
    }

    Symbol outermost() {
        return owner == null ? this : owner.outermost();
    }

    /// Returns the members that a model type declares explicitly.
    public Stream<Symbol> members() {
        return declaration instanceof TypeDeclaration<?> type
                ? type.getMembers().stream().flatMap(member -> Symbols.declaredBy(member).stream())
                : Stream.empty();
    }

    /// Returns whether the node is inside this symbol's declaration.
    public boolean encloses(Node node) {
        return declaration != null && declaration.isAncestorOf(node);
    }

    /// Returns whether this is part of Ironwright's modelling API.
    public boolean isApi() {
        return outermost().declaration == null && qualifiedName.startsWith(API + ".");
    }

    /// Returns whether this is the API's type or member with the given name, such as
    /// `Setup.hosts`.
    public boolean isApi(String nameInApi) {
        return qualifiedName.equals(API + "." + nameInApi);
    }

    /// Returns the node that declares this symbol, if it is explicit in the model's source.
    public Optional<Node> declaration() {
        return Optional.ofNullable(declaration);
    }

    /// Returns the nodes that refer to this symbol, excluding its declaration and imports.
    public List<Node> references() {
        return Collections.unmodifiableList(references);
    }

    /// Returns the methods that this one overrides, directly or indirectly.
    public List<Symbol> overriddenMethods() {
        return Collections.unmodifiableList(overriddenMethods);
    }

    /// Returns the model's methods that override this one, directly or indirectly.
    public List<Symbol> overridingMethods() {
        return Collections.unmodifiableList(overridingMethods);
    }

    /// Returns all supertypes of a model type.
    public List<Symbol> supertypes() {
        return Collections.unmodifiableList(supertypes);
    }

    @Override
    public String toString() {
        return qualifiedName;
    }
}
