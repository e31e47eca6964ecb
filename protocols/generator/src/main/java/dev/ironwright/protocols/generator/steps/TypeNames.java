package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Modifier;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.BodyDeclaration;
import com.github.javaparser.ast.body.CompactConstructorDeclaration;
import com.github.javaparser.ast.body.ConstructorDeclaration;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.TypeDeclaration;
import com.github.javaparser.ast.expr.AnnotationExpr;
import com.github.javaparser.ast.expr.ClassExpr;
import com.github.javaparser.ast.expr.FieldAccessExpr;
import com.github.javaparser.ast.expr.MethodReferenceExpr;
import com.github.javaparser.ast.expr.SimpleName;
import com.github.javaparser.ast.expr.ThisExpr;
import com.github.javaparser.ast.stmt.SwitchEntry;
import com.github.javaparser.ast.type.ClassOrInterfaceType;

import dev.ironwright.protocols.ConnectionReset;
import dev.ironwright.protocols.generator.source.CheckerOnly;
import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.Edits;
import dev.ironwright.protocols.generator.source.ModelSource;
import dev.ironwright.protocols.generator.source.Nodes;
import dev.ironwright.protocols.generator.source.SupportTypes;
import dev.ironwright.protocols.generator.source.Symbol;
import dev.ironwright.protocols.generator.source.Symbols;
import dev.ironwright.protocols.generator.source.Text;
import dev.ironwright.protocols.generator.source.Ungeneratable;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

import javax.lang.model.element.ElementKind;

/// Rewrites the names in model code so that they refer to the same declarations in generated
/// code, and records those declarations in the project's [NameTable].
///
/// The host class takes the name of its state record. If the code also uses the record as a
/// value, the record is renamed and marked for inclusion.
public final class TypeNames implements Edits.Rule {

    /// The annotations that are kept in generated code.
    private static final Set<String> KEPT_ANNOTATIONS =
            Set.of("Override", "FunctionalInterface", "SafeVarargs", "SuppressWarnings");

    private final ModelSource model;
    private final List<Role> roles;
    private final Set<String> hostsUsingStateRecord;
    private final NameTable table;
    private final Placement placement;
    private final Destination destination;

    private TypeNames(
            List<Role> roles,
            Set<String> states,
            NameTable table,
            Placement placement,
            Destination destination) {
        this.model = destination.model();
        this.roles = roles;
        this.hostsUsingStateRecord = states;
        this.table = table;
        this.placement = placement;
        this.destination = destination;
    }

    /// The positions of the model's types in the generated project.
    ///
    /// @param canonicalNames returns a type's canonical name
    /// @param addedSupertypes the generated message interface, by each of its direct subtypes
    public record Placement(
            Function<Declared, String> canonicalNames, Map<Symbol, String> addedSupertypes) {}

    public static TypeNames of(ModelSource model, List<Role> roles) {
        return of(model, roles, new Placement(Declared::name, Map.of()));
    }

    /// Returns the mapping for code outside host classes.
    public static TypeNames of(ModelSource model, List<Role> roles, Placement placement) {
        return new TypeNames(
                roles,
                new TreeSet<>(),
                new NameTable(model, roles),
                placement,
                new Destination(model, Optional.empty(), Optional.empty()));
    }

    /// Returns the mapping for code inside the role's host class.
    public TypeNames inside(Role role) {
        return at(new Destination(model, Optional.of(role), Optional.empty()));
    }

    /// Returns the mapping for a state record or action that is copied into the host class.
    public TypeNames insideCopy(Role role, Declared type) {
        return at(new Destination(model, Optional.of(role), Optional.of(type.symbol())));
    }

    private TypeNames at(Destination newDestination) {
        return new TypeNames(roles, hostsUsingStateRecord, table, placement, newDestination);
    }

    ModelSource model() {
        return model;
    }

    public NameTable table() {
        return table;
    }

    /// Returns the name of a support class, prefixed with `Host` if it clashes with a model
    /// type.
    public String runtime(String name) {
        return Role.supportClassName(name, model, roles);
    }

    /// Returns the host classes whose state record has been used as a value so far.
    public Set<String> states() {
        return Set.copyOf(hostsUsingStateRecord);
    }

    /// Returns the name of a role's state type, and marks the type for inclusion.
    public String state(Role role) {
        if (role.hasFields()) {
            hostsUsingStateRecord.add(role.host());
        }
        return destination
                        .role()
                        .filter(hostRole -> hostRole.host().equals(role.host()))
                        .isPresent()
                ? role.stateType()
                : role.stateTypeOutside();
    }

    /// Returns the name of a model type as written at the given node, and marks the type for
    /// inclusion.
    String nameOf(Declared type, Node location) {
        return typeName(type.symbol(), location, Optional.empty());
    }

    @Override
    public Optional<String> replace(Node node) {
        return node instanceof BodyDeclaration<?> member && isOmitted(member)
                ? Optional.of("")
                : CopyMethods.replace(node, this).or(() -> rewriteNode(node));
    }

    private Optional<String> rewriteNode(Node node) {
        return switch (node) {
            case AnnotationExpr annotation ->
                    KEPT_ANNOTATIONS.contains(annotation.getName().getIdentifier())
                            ? Optional.empty()
                            : Optional.of("");
            case Modifier modifier when destination.mustBeAccessible(modifier) -> Optional.of("");
            case ThisExpr self when isProtocol(self) -> Optional.of(model.protocol().name());
            case MethodReferenceExpr reference -> rewriteMethodReference(reference);
            case SimpleName name -> rewriteName(name);
            case ClassOrInterfaceType type when addedSupertype(type).isPresent() ->
                    addedSupertype(type).map(root -> withMessageRoot(type, root));
            default -> isOmittedQualifier(node) ? Optional.of("") : Optional.empty();
        };
    }

    /// Returns the name of the generated message interface that the declaring type must
    /// additionally implement, if any. Returns empty unless `type` is the first message type
    /// among the declared supertypes, so that the interface is added only once.
    private Optional<String> addedSupertype(ClassOrInterfaceType type) {
        return type.getParentNode()
                .filter(parent ->
                        parent instanceof TypeDeclaration
                                && parent.getChildNodes().stream()
                                        .filter(child ->
                                                child instanceof ClassOrInterfaceType
                                                        && Symbols.of(child)
                                                                .filter(Symbol::isMessage)
                                                                .isPresent())
                                        .limit(1)
                                        .anyMatch(
                                                firstSupertype -> Nodes.same(firstSupertype, type)))
                .flatMap(Symbols::of)
                .map(placement.addedSupertypes()::get);
    }

    private String withMessageRoot(ClassOrInterfaceType supertype, String root) {
        return Symbols.isApi(supertype, "Message")
                ? root
                : root
                        + ", "
                        + Edits.apply(
                                Text.containing(supertype),
                                supertype,
                                node ->
                                        Nodes.same(node, supertype)
                                                ? Optional.empty()
                                                : replace(node));
    }

    /// Returns whether the member is omitted when its declaring type is copied to the
    /// generated code. This applies to members that only the model checker uses, and to nested
    /// types that are generated separately.
    private boolean isOmitted(BodyDeclaration<?> member) {
        var type = member.getParentNode().flatMap(Symbols::of);
        return type.filter(owner -> !model.isHome(owner)).isPresent()
                && !Symbols.is(member, destination.nestedCopy())
                && (CheckerOnly.isOmitted(member)
                        || Symbols.of(member).flatMap(model::type).isPresent());
    }

    /// Returns whether this `this` expression qualifies a member of the protocol class. Such
    /// members become static in generated code.
    private boolean isProtocol(ThisExpr self) {
        return self.getParentNode()
                .filter(parent ->
                        SyntaxPatterns.qualifier(parent)
                                .filter(receiver -> Nodes.same(receiver, self))
                                .isPresent())
                .flatMap(Symbols::of)
                .flatMap(Symbol::owner)
                .filter(model::isHome)
                .isPresent();
    }

    private Optional<String> rewriteMethodReference(MethodReferenceExpr reference) {
        return Symbols.of(reference)
                .map(method -> useMember(method, reference))
                .filter(name -> !name.equals(reference.getIdentifier()))
                .filter(_ -> !reference.getIdentifier().equals("new"))
                .map(name ->
                        Edits.apply(Text.containing(reference), reference.getScope(), this)
                                + "::"
                                + name);
    }

    private Optional<String> rewriteName(SimpleName name) {
        var node = name.getParentNode().orElseThrow();
        if (node instanceof ConstructorDeclaration
                || node instanceof CompactConstructorDeclaration) {
            return node.getParentNode().flatMap(Symbols::of).map(this::declaredName);
        }
        return Symbols.of(name)
                .map(symbol ->
                        symbol.declaration()
                                        .filter(declaration -> Nodes.same(declaration, node))
                                        .isPresent()
                                ? declaredName(symbol)
                                : referenceText(symbol, node));
    }

    private String declaredName(Symbol symbol) {
        return roleOfRecord(symbol).map(Role::stateType).orElse(symbol.generatedName());
    }

    private String referenceText(Symbol symbol, Node reference) {
        var isQualified = SyntaxPatterns.qualifier(reference).isPresent();
        if (symbol.isType()) {
            if (isQualified && keepsQualifier(symbol)) {
                // The codec refers to the types of components by their simple names.
                if (symbol.owner().isEmpty()) {
                    table.tryImportType(symbol);
                }
                return symbol.name();
            }
            return typeName(symbol, reference, SyntaxPatterns.selectedMember(reference));
        }
        var name = useMember(symbol, reference);
        if (isQualified) {
            return isRecordField(symbol, reference)
                    ? StoredFields.readerName(symbol.owner().orElseThrow(), symbol, model) + "()"
                    : name;
        }
        var isStatic = symbol.isStatic() || symbol.owner().filter(model::isHome).isPresent();
        return isStatic && !isCaseLabel(symbol, reference) ? staticName(symbol, reference) : name;
    }

    /// Marks a method or variable to be copied to the generated project, and returns its
    /// simple name there.
    private String useMember(Symbol member, Node reference) {
        var implementation = model.implementation(member);
        requireAvailable(implementation, reference);
        table.use(implementation);
        return implementation.generatedName();
    }

    private static void requireAvailable(Symbol symbol, Node reference) {
        var apiType =
                CheckerOnly.cause(symbol)
                        .filter(Symbol::isApi)
                        .or(() -> symbol.withOwners().filter(it -> it.isApi("Copyable")).findAny());
        if (apiType.isPresent()) {
            throw new Ungeneratable(
                    ("%s: generated code cannot use %s, because the type %s exists only in the"
                                    + " checker; move the code that hosts need to a separate"
                                    + " declaration")
                            .formatted(
                                    Text.location(reference), symbol.name(), apiType.get().name()));
        }
    }

    private static boolean isCaseLabel(Symbol symbol, Node reference) {
        return symbol.kind() == ElementKind.ENUM_CONSTANT
                && reference.getParentNode().orElseThrow() instanceof SwitchEntry;
    }

    /// Returns whether an expression such as `bounds.hosts` reads a record's field directly.
    /// Generated code must call the accessor instead, because the record moves to its own file.
    private static boolean isRecordField(Symbol field, Node reference) {
        if (!(reference instanceof FieldAccessExpr access)
                || access.getScope() instanceof ThisExpr
                || field.isStatic()) {
            return false;
        }
        return field.owner()
                .filter(owner -> owner.kind() == ElementKind.RECORD)
                .filter(owner -> !owner.encloses(reference) || !hasCustomAccessor(owner, field))
                .isPresent();
    }

    static boolean hasCustomAccessor(Symbol record, Symbol field) {
        return record.members()
                .flatMap(member -> member.declaration().stream())
                .anyMatch(node ->
                        node instanceof MethodDeclaration method
                                && SyntaxPatterns.isAccessor(method, field.name()));
    }

    /// Returns the name with which generated code at `location` refers to a static method or
    /// field that the model refers to by its simple name. The result is qualified if
    /// necessary.
    private String staticName(Symbol reference, Node location) {
        var member = model.implementation(reference);
        var name = member.generatedName();
        var owner = member.owner().orElseThrow();
        var isShared = model.isHome(owner);
        if (!isShared && destination.isInScope(member, location)) {
            return name;
        }
        var qualifier = isShared ? model.protocol().symbol() : owner;
        var isImportable =
                (!owner.isApi() || owner.isApi("Values"))
                        && !owner.isLocalType()
                        && roleOfRecord(owner).isEmpty()
                        && !destination.hides(member, location);
        if (isImportable && table.tryImportMember(name, qualifier)) {
            requireAvailable(owner, location);
            owner.withOwners().forEach(table::use);
            return name;
        }
        return typeName(qualifier, location, Optional.of(member)) + "." + name;
    }

    /// Returns whether the node is a qualifier that generated code must drop, because the type
    /// after it is no longer nested there. An example is `Lock` in `Lock.Host`.
    private boolean isOmittedQualifier(Node node) {
        return SyntaxPatterns.selectedMember(node)
                .filter(member -> member.isType() && !keepsQualifier(member))
                .isPresent();
    }

    private boolean keepsQualifier(Symbol type) {
        return !model.isHome(type)
                && model.type(type).isEmpty()
                && roleOfRecord(type).isEmpty()
                && SupportTypes.replacing(type).isEmpty()
                && !type.is(ConnectionReset.class)
                && CheckerOnly.cause(type).isEmpty();
    }

    /// Returns the name with which generated code at `location` refers to the type, qualified
    /// if necessary.
    ///
    /// @param selectedMember the member that follows the type's name, as in `Type.member`, if
    /// any
    private String typeName(Symbol type, Node location, Optional<Symbol> selectedMember) {
        if (model.isHome(type)) {
            return model.protocol().name();
        }
        if (type.isLocalType()
                || destination
                        .nestedCopy()
                        .filter(type::equals)
                        .filter(Symbol::isAction)
                        .isPresent()) {
            return type.generatedName();
        }
        requireAvailable(type, location);
        var role = roleOfRecord(type);
        if (role.isPresent()) {
            var isHost =
                    location.getParentNode().orElseThrow() instanceof ClassExpr
                            || selectedMember
                                    .filter(member -> HostMembers.has(role.get(), member))
                                    .isPresent();
            return isHost ? role.get().host() : state(role.get());
        }
        if (type.is(ConnectionReset.class)) {
            return type.name(); // It is copied into the package of the messages.
        }
        type.withOwners().forEach(table::use);
        return SupportTypes.replacing(type)
                .map(this::runtime)
                .or(() -> model.type(type).map(movedType -> movedTypeName(movedType, location)))
                .orElseGet(() -> importedTypeName(type, location));
    }

    private String movedTypeName(Declared type, Node location) {
        return destination.hides(type.symbol(), location)
                ? placement.canonicalNames().apply(type)
                : type.name();
    }

    /// Returns the name with which generated code at `location` refers to a library type or a
    /// nested type. This is the simple name if the type is in scope or can be imported, and a
    /// qualified name otherwise.
    private String importedTypeName(Symbol type, Node location) {
        var owner = type.owner();
        if (owner.isPresent() && destination.isInScope(type, location)
                || !type.isApi()
                        && !destination.hides(type, location)
                        && table.tryImportType(type)) {
            return type.name();
        }
        return owner.map(enclosingType ->
                        typeName(enclosingType, location, Optional.of(type)) + "." + type.name())
                .orElse(type.qualifiedName());
    }

    private Optional<Role> roleOfRecord(Symbol type) {
        return roles.stream()
                .filter(role -> role.hasFields() && role.state().symbol().equals(type))
                .findFirst();
    }
}
