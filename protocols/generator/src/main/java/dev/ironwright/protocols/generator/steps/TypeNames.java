package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.RecordDeclaration;
import com.github.javaparser.ast.body.TypeDeclaration;
import com.github.javaparser.ast.expr.AnnotationExpr;
import com.github.javaparser.ast.expr.ClassExpr;
import com.github.javaparser.ast.expr.FieldAccessExpr;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.MethodReferenceExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.SimpleName;
import com.github.javaparser.ast.expr.ThisExpr;
import com.github.javaparser.ast.expr.TypeExpr;
import com.github.javaparser.ast.type.ClassOrInterfaceType;

import dev.ironwright.protocols.generator.source.Edits;
import dev.ironwright.protocols.generator.source.ModelSource;
import dev.ironwright.protocols.generator.source.Nodes;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Maps model type names to their names in generated code.
///
/// The host class takes the name of its state record. If the code also uses the record as a
/// value, the record is renamed and marked for inclusion.
public final class TypeNames implements Edits.Rule {

    private static final String API = "dev.ironwright.protocols";

    /// The annotations that are kept in generated code.
    private static final Set<String> KEPT_ANNOTATIONS =
            Set.of("Override", "FunctionalInterface", "SafeVarargs", "SuppressWarnings");

    private final ModelSource model;
    private final List<Role> roles;
    private final Set<String> states;
    private final Optional<Role> currentRole;
    private final Set<String> components;

    private TypeNames(
            ModelSource model, List<Role> roles, Set<String> states, Optional<Role> currentRole) {
        this.model = model;
        this.roles = roles;
        this.states = states;
        this.currentRole = currentRole;
        this.components = model.componentNames();
    }

    public static TypeNames of(ModelSource model, List<Role> roles) {
        return new TypeNames(model, roles, new TreeSet<>(), Optional.empty());
    }

    /// Returns the mapping for code inside the role's host class.
    public TypeNames inside(Role role) {
        return new TypeNames(model, roles, states, Optional.of(role));
    }

    ModelSource model() {
        return model;
    }

    /// Returns the name of a support class, prefixed with `Host` if it clashes with a model
    /// type.
    public String runtime(String name) {
        return model.type(name).isEmpty() ? name : "Host" + name;
    }

    /// Returns the host classes whose state record has been used as a value so far.
    public Set<String> states() {
        return Set.copyOf(states);
    }

    /// Returns the name of a role's state type, and marks the type for inclusion.
    public String state(Role role) {
        if (role.hasFields()) {
            states.add(role.host());
        }
        return currentRole.filter(role::equals).isPresent()
                ? role.stateType()
                : role.stateTypeOutside();
    }

    @Override
    public Optional<String> replace(Node node) {
        return switch (node) {
            case AnnotationExpr annotation
                    when !KEPT_ANNOTATIONS.contains(annotation.getName().getIdentifier()) ->
                    Optional.of("");
            case ClassOrInterfaceType type -> rewriteType(type);
            case FieldAccessExpr access when isScope(access) && access.toString().equals(API) ->
                    Optional.of("");
            case FieldAccessExpr access when isScope(access) && isQualifiedHelper(access) ->
                    Optional.of(access.getNameAsString());
            case NameExpr name when isScope(name) -> rewriteQualifier(name);
            case SimpleName name
                    when name.getParentNode().orElse(null) instanceof MethodCallExpr call
                            && call.getScope().isEmpty() ->
                    qualifySharedCall(call);
            case SimpleName name
                    when name.getParentNode().orElse(null) instanceof FieldAccessExpr access
                            && isRecordField(access) ->
                    Optional.of(name.getIdentifier() + "()");
            default -> Optional.empty();
        };
    }

    /// Returns whether an expression such as `bounds.hosts` reads a record's field directly.
    /// Generated code must call the accessor instead, because the record moves to its own
    /// file.
    private boolean isRecordField(FieldAccessExpr access) {
        var hasValueQualifier =
                !(access.getScope() instanceof ThisExpr)
                        && !Character.isUpperCase(
                                lastSegment(access.getScope().toString()).charAt(0));
        var name = access.getNameAsString();
        return hasValueQualifier
                && components.contains(name)
                && (!name.equals("length") || isQualifiedByComponent(access));
    }

    /// Returns whether the qualifier, such as `bounds` in `bounds.length`, is a component of
    /// the enclosing record. This distinguishes a record field named `length` from an array's
    /// length.
    private static boolean isQualifiedByComponent(FieldAccessExpr access) {
        return SyntaxPatterns.ancestor(access, RecordDeclaration.class).stream()
                .flatMap(record -> record.getParameters().stream())
                .anyMatch(component ->
                        component.getNameAsString().equals(access.getScope().toString()));
    }

    private static String lastSegment(String text) {
        return text.substring(text.lastIndexOf('.') + 1);
    }

    private Optional<String> rewriteType(ClassOrInterfaceType type) {
        var parent = type.getParentNode().orElseThrow();
        if (parent instanceof ClassOrInterfaceType outer
                && outer.getScope().filter(scope -> Nodes.same(scope, type)).isPresent()) {
            return isOmittedQualifier(type.toString()) ? Optional.of("") : Optional.empty();
        }
        return role(type.getNameAsString())
                .filter(_ -> !isShadowed(type, type.getNameAsString()))
                .filter(_ -> !(parent instanceof ClassExpr) && !isScopeOfHostMember(parent))
                .map(this::state);
    }

    private boolean isScopeOfHostMember(Node parent) {
        return parent instanceof TypeExpr
                && parent.getParentNode().orElseThrow() instanceof MethodReferenceExpr reference
                && role(parent.toString())
                        .filter(role -> HostMembers.has(role, reference.getIdentifier()))
                        .isPresent();
    }

    /// Returns whether the expression is the fully qualified name of a model class. Classes
    /// that represent a host's state are excluded.
    private boolean isQualifiedHelper(FieldAccessExpr access) {
        return role(access.getNameAsString()).isEmpty()
                && model.type(access.getNameAsString())
                        .filter(it -> it.type().getName().equals(access.toString()))
                        .isPresent();
    }

    /// Returns whether generated code drops this qualifier from names. It drops the model's
    /// packages, the API package, the protocol class and that class's interfaces.
    private boolean isOmittedQualifier(String qualifier) {
        return qualifier.equals(API)
                || model.isHome(qualifier)
                || qualifier.equals(model.protocol().type().getPackageName())
                || model.types().stream()
                        .anyMatch(it -> qualifier.equals(it.type().getPackageName()));
    }

    /// Rewrites a qualifier that names the protocol class, as in `Lock.Host`, or a state
    /// record, as in `Acceptor.FRESH`.
    private Optional<String> rewriteQualifier(NameExpr name) {
        var parent = name.getParentNode().orElseThrow();
        var member =
                parent instanceof FieldAccessExpr access
                        ? access.getNameAsString()
                        : ((MethodCallExpr) parent).getNameAsString();
        if (model.isHome(name.getNameAsString())) {
            return model.type(member).map(_ -> "").or(() -> Optional.of(model.protocol().name()));
        }
        return role(name.getNameAsString())
                .filter(_ -> !isShadowed(name, name.getNameAsString()))
                .filter(role -> role.hasFields() && !HostMembers.has(role, member))
                .map(this::state);
    }

    /// Qualifies a call of a protocol method, as in `Paxos.start(…)`, if a host method of the
    /// same name would hide it.
    private Optional<String> qualifySharedCall(MethodCallExpr call) {
        var name = call.getNameAsString();
        var isShadowed = roles.stream().anyMatch(role -> role.hasMethod(name));
        var isShared = model.methods().stream().anyMatch(m -> m.getNameAsString().equals(name));
        var isOwn =
                SyntaxPatterns.ancestor(call, TypeDeclaration.class)
                        .filter(type -> !model.isHome(type))
                        .filter(type -> !type.getMethodsByName(name).isEmpty())
                        .isPresent();
        return isShared && isShadowed && !isOwn
                ? Optional.of(model.protocol().name() + "." + name)
                : Optional.empty();
    }

    private static boolean isScope(Node node) {
        var parent = node.getParentNode().orElse(null);
        return parent instanceof FieldAccessExpr access && Nodes.same(access.getScope(), node)
                || parent instanceof MethodCallExpr call
                        && call.getScope().filter(scope -> Nodes.same(scope, node)).isPresent();
    }

    /// Returns whether an enclosing type declares a nested type that shadows the named model
    /// type.
    private boolean isShadowed(Node node, String type) {
        var enclosing = SyntaxPatterns.ancestor(node, TypeDeclaration.class).orElse(null);
        if (enclosing == null || model.isHome(enclosing)) {
            return false;
        }
        var isDeclaredHere =
                ((TypeDeclaration<?>) enclosing)
                        .getMembers().stream()
                                .filter(TypeDeclaration.class::isInstance)
                                .map(member -> (TypeDeclaration<?>) member)
                                .anyMatch(member -> member.getNameAsString().equals(type));
        return isDeclaredHere || isShadowed(enclosing, type);
    }

    private Optional<Role> role(String type) {
        return roles.stream().filter(role -> role.state().name().equals(type)).findFirst();
    }
}
