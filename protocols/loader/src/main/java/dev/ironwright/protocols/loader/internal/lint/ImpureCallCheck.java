package dev.ironwright.protocols.loader.internal.lint;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.ClassOrInterfaceDeclaration;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.FieldAccessExpr;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.MethodReferenceExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.ObjectCreationExpr;
import com.github.javaparser.ast.expr.TypeExpr;
import com.github.javaparser.ast.type.ClassOrInterfaceType;
import com.github.javaparser.ast.type.Type;

import dev.ironwright.protocols.loader.internal.source.ParsedFile;
import dev.ironwright.protocols.loader.internal.source.TypeNameResolver;
import dev.ironwright.protocols.model.Mistake;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Finds uses of clocks, randomness, threads and I/O in a model's source, except in `main`
/// methods.
public final class ImpureCallCheck {

    private final ParsedFile file;
    private final TypeNameResolver typeNames;
    private final Set<String> declaredMethodNames = new HashSet<>();
    private final Set<String> declaredVariableNames = new HashSet<>();
    private final List<Mistake> errors = new ArrayList<>();

    private ImpureCallCheck(ParsedFile file, TypeNameResolver typeNames) {
        this.file = file;
        this.typeNames = typeNames;
        file.nodes()
                .forEach(node -> {
                    switch (node) {
                        case MethodDeclaration method ->
                                declaredMethodNames.add(method.getNameAsString());
                        case VariableDeclarator variable ->
                                declaredVariableNames.add(variable.getNameAsString());
                        case Parameter parameter ->
                                declaredVariableNames.add(parameter.getNameAsString());
                        default -> {}
                    }
                });
    }

    public static List<Mistake> findErrors(ParsedFile file, TypeNameResolver typeNames) {
        var checker = new ImpureCallCheck(file, typeNames);
        file.nodes().forEach(checker::inspectNode);
        return checker.errors;
    }

    private void inspectNode(Node node) {
        switch (node) {
            case ObjectCreationExpr creation ->
                    checkQualifiedMember(creation, typeNameOf(creation.getType()), "new");
            case FieldAccessExpr fieldAccess ->
                    checkQualifiedMember(
                            fieldAccess,
                            typeNameOf(fieldAccess.getScope()),
                            fieldAccess.getNameAsString());
            case MethodReferenceExpr reference ->
                    checkQualifiedMember(
                            reference, typeNameOf(reference.getScope()), reference.getIdentifier());
            case MethodCallExpr call when call.getScope().isPresent() ->
                    checkQualifiedMember(
                            call, typeNameOf(call.getScope().get()), call.getNameAsString());
            case MethodCallExpr call ->
                    checkImportedMember(call, call.getNameAsString(), declaredMethodNames);
            case NameExpr name ->
                    checkImportedMember(name, name.getNameAsString(), declaredVariableNames);
            case ClassOrInterfaceDeclaration type ->
                    type.getExtendedTypes()
                            .forEach(supertype ->
                                    checkQualifiedMember(supertype, typeNameOf(supertype), "new"));
            default -> {}
        }
    }

    /// Returns the type name that an expression may denote, or an empty string if it cannot be
    /// one.
    private static String typeNameOf(Expression scope) {
        return switch (scope) {
            case NameExpr name -> name.getNameAsString();
            case FieldAccessExpr fieldAccess -> fieldAccess.toString();
            case TypeExpr type -> typeNameOf(type.getType());
            default -> "";
        };
    }

    private static String typeNameOf(Type type) {
        return type instanceof ClassOrInterfaceType classType ? classType.getNameWithScope() : "";
    }

    private void checkQualifiedMember(Node node, String typeName, String memberName) {
        typeNames
                .resolve(typeName)
                .ifPresent(ownerClass -> reportIfImpure(node, ownerClass, memberName));
    }

    /// If an unqualified name refers to a statically imported member, checks whether that
    /// member is impure. Names that the file declares itself are skipped.
    private void checkImportedMember(Node node, String memberName, Set<String> declaredNames) {
        if (!declaredNames.contains(memberName)) {
            typeNames
                    .staticImportOwner(memberName)
                    .ifPresent(ownerClass -> reportIfImpure(node, ownerClass, memberName));
        }
    }

    private void reportIfImpure(Node node, Class<?> ownerClass, String memberName) {
        Impurity.of(ownerClass, memberName)
                .filter(_ -> !isInMainMethod(node))
                .ifPresent(impurity ->
                        errors.add(error(file.siteOf(node), ownerClass, memberName, impurity)));
    }

    static Mistake error(Mistake.Site site, Class<?> owner, String member, Impurity impurity) {
        var use =
                member.equals("new")
                        ? "new " + owner.getSimpleName()
                        : owner.getSimpleName() + "." + member;
        return new Mistake(
                Mistake.Kind.IMPURE,
                site,
                "model code must be deterministic, but %s involves %s"
                        .formatted(use, impurity.label()),
                "Step results are cached, so they must depend"
                        + " only on the step's arguments. Make the varying"
                        + " value a parameter of the action, so that every"
                        + " value is explored, and remove any output.");
    }

    private static boolean isInMainMethod(Node node) {
        return ParsedFile.ancestors(node)
                .anyMatch(ancestor ->
                        ancestor instanceof MethodDeclaration method
                                && method.getNameAsString().equals("main"));
    }
}
