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

    private static final String API_PACKAGE = "dev.ironwright.protocols";

    /// The annotations that are kept in generated code.
    private static final Set<String> KEPT_ANNOTATIONS =
            Set.of("Override", "FunctionalInterface", "SafeVarargs", "SuppressWarnings");

    private final ModelSource model;
    private final List<Role> roles;
    private final Set<String> hostsUsingStateRecord;
    private final Optional<Role> currentRole;
    private final Set<String> componentNames;

    private TypeNames(
            ModelSource model,
            List<Role> roles,
            Set<String> hostsUsingStateRecord,
            Optional<Role> currentRole) {
        this.model = model;
        this.roles = roles;
        this.hostsUsingStateRecord = hostsUsingStateRecord;
        this.currentRole = currentRole;
        this.componentNames = model.componentNames();
    }

    public static TypeNames of(ModelSource model, List<Role> roles) {
        return new TypeNames(model, roles, new TreeSet<>(), Optional.empty());
    }

    /// Returns the mapping for code inside the role's host class.
    public TypeNames inside(Role role) {
        return new TypeNames(model, roles, hostsUsingStateRecord, Optional.of(role));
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
        return Set.copyOf(hostsUsingStateRecord);
    }

    /// Returns the name of a role's state type, and marks the type for inclusion.
    public String state(Role role) {
        if (role.hasFields()) {
            hostsUsingStateRecord.add(role.host());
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
            case FieldAccessExpr fieldAccess
                    when isQualifier(fieldAccess) && fieldAccess.toString().equals(API_PACKAGE) ->
                    Optional.of("");
            case FieldAccessExpr fieldAccess
                    when isQualifier(fieldAccess) && isQualifiedModelClass(fieldAccess) ->
                    Optional.of(fieldAccess.getNameAsString());
            case NameExpr name when isQualifier(name) -> rewriteQualifier(name);
            case SimpleName name
                    when name.getParentNode().orElse(null) instanceof MethodCallExpr call
                            && call.getScope().isEmpty() ->
                    qualifyProtocolCall(call);
            case SimpleName name
                    when name.getParentNode().orElse(null) instanceof FieldAccessExpr fieldAccess
                            && isRecordField(fieldAccess) ->
                    Optional.of(name.getIdentifier() + "()");
            default -> Optional.empty();
        };
    }

    /// Returns whether an expression such as `bounds.hosts` reads a record's field directly.
    /// Generated code must call the accessor instead, because the record moves to its own
    /// file.
    private boolean isRecordField(FieldAccessExpr fieldAccess) {
        var hasValueQualifier =
                !(fieldAccess.getScope() instanceof ThisExpr)
                        && !Character.isUpperCase(
                                lastSegment(fieldAccess.getScope().toString()).charAt(0));
        var name = fieldAccess.getNameAsString();
        return hasValueQualifier
                && componentNames.contains(name)
                && (!name.equals("length") || isQualifiedByComponent(fieldAccess));
    }

    /// Returns whether the qualifier, such as `bounds` in `bounds.length`, is a component of
    /// the enclosing record. This distinguishes a record field named `length` from an array's
    /// length.
    private static boolean isQualifiedByComponent(FieldAccessExpr fieldAccess) {
        return SyntaxPatterns.findAncestor(fieldAccess, RecordDeclaration.class).stream()
                .flatMap(record -> record.getParameters().stream())
                .anyMatch(component ->
                        component.getNameAsString().equals(fieldAccess.getScope().toString()));
    }

    private static String lastSegment(String qualifiedName) {
        return qualifiedName.substring(qualifiedName.lastIndexOf('.') + 1);
    }

    private Optional<String> rewriteType(ClassOrInterfaceType type) {
        var parent = type.getParentNode().orElseThrow();
        if (parent instanceof ClassOrInterfaceType qualifiedType
                && qualifiedType.getScope().filter(scope -> Nodes.same(scope, type)).isPresent()) {
            return isOmittedQualifier(type.toString()) ? Optional.of("") : Optional.empty();
        }
        return roleWithStateType(type.getNameAsString())
                .filter(_ -> !isShadowed(type, type.getNameAsString()))
                .filter(_ -> !(parent instanceof ClassExpr) && !isScopeOfHostMember(parent))
                .map(this::state);
    }

    private boolean isScopeOfHostMember(Node parent) {
        return parent instanceof TypeExpr
                && parent.getParentNode().orElseThrow() instanceof MethodReferenceExpr reference
                && roleWithStateType(parent.toString())
                        .filter(role -> HostMembers.hasMemberNamed(role, reference.getIdentifier()))
                        .isPresent();
    }

    /// Returns whether the expression is the fully qualified name of a model class. Classes
    /// that represent a host's state are excluded.
    private boolean isQualifiedModelClass(FieldAccessExpr fieldAccess) {
        return roleWithStateType(fieldAccess.getNameAsString()).isEmpty()
                && model.type(fieldAccess.getNameAsString())
                        .filter(declaredType ->
                                declaredType.type().getName().equals(fieldAccess.toString()))
                        .isPresent();
    }

    /// Returns whether generated code drops this qualifier from names. It drops the model's
    /// packages, the API package, the protocol class and that class's interfaces.
    private boolean isOmittedQualifier(String qualifier) {
        return qualifier.equals(API_PACKAGE)
                || model.isHome(qualifier)
                || qualifier.equals(model.protocol().type().getPackageName())
                || model.types().stream()
                        .anyMatch(declaredType ->
                                qualifier.equals(declaredType.type().getPackageName()));
    }

    /// Rewrites a qualifier that names the protocol class, as in `Lock.Host`, or a state
    /// record, as in `Acceptor.FRESH`.
    private Optional<String> rewriteQualifier(NameExpr name) {
        var parent = name.getParentNode().orElseThrow();
        var memberName =
                parent instanceof FieldAccessExpr fieldAccess
                        ? fieldAccess.getNameAsString()
                        : ((MethodCallExpr) parent).getNameAsString();
        if (model.isHome(name.getNameAsString())) {
            return model.type(memberName)
                    .map(_ -> "")
                    .or(() -> Optional.of(model.protocol().name()));
        }
        return roleWithStateType(name.getNameAsString())
                .filter(_ -> !isShadowed(name, name.getNameAsString()))
                .filter(role -> role.hasFields() && !HostMembers.hasMemberNamed(role, memberName))
                .map(this::state);
    }

    /// Qualifies a call of a protocol method, as in `Paxos.start(…)`, if a host method of the
    /// same name would hide it.
    private Optional<String> qualifyProtocolCall(MethodCallExpr call) {
        var name = call.getNameAsString();
        var isHiddenByHostMethod = roles.stream().anyMatch(role -> role.hasMethod(name));
        var isProtocolMethod =
                model.methods().stream().anyMatch(method -> method.getNameAsString().equals(name));
        var isInEnclosingType =
                SyntaxPatterns.findAncestor(call, TypeDeclaration.class)
                        .filter(type -> !model.isHome(type))
                        .filter(type -> !type.getMethodsByName(name).isEmpty())
                        .isPresent();
        return isProtocolMethod && isHiddenByHostMethod && !isInEnclosingType
                ? Optional.of(model.protocol().name() + "." + name)
                : Optional.empty();
    }

    private static boolean isQualifier(Node node) {
        var parent = node.getParentNode().orElse(null);
        return parent instanceof FieldAccessExpr fieldAccess
                        && Nodes.same(fieldAccess.getScope(), node)
                || parent instanceof MethodCallExpr call
                        && call.getScope().filter(scope -> Nodes.same(scope, node)).isPresent();
    }

    /// Returns whether an enclosing type declares a nested type that shadows the named model
    /// type.
    private boolean isShadowed(Node node, String typeName) {
        var enclosingType = SyntaxPatterns.findAncestor(node, TypeDeclaration.class).orElse(null);
        if (enclosingType == null || model.isHome(enclosingType)) {
            return false;
        }
        var isDeclaredHere =
                ((TypeDeclaration<?>) enclosingType)
                        .getMembers().stream()
                                .filter(TypeDeclaration.class::isInstance)
                                .map(member -> (TypeDeclaration<?>) member)
                                .anyMatch(member -> member.getNameAsString().equals(typeName));
        return isDeclaredHere || isShadowed(enclosingType, typeName);
    }

    private Optional<Role> roleWithStateType(String typeName) {
        return roles.stream().filter(role -> role.state().name().equals(typeName)).findFirst();
    }
}
