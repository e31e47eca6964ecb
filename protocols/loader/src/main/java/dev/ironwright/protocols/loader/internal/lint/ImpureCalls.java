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
import dev.ironwright.protocols.loader.internal.source.TypeNames;
import dev.ironwright.protocols.model.Mistake;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Finds uses of clocks, randomness, threads and I/O in a model's source, except in `main`
/// methods.
public final class ImpureCalls {

    private final ParsedFile file;
    private final TypeNames names;
    private final Set<String> methods = new HashSet<>();
    private final Set<String> variables = new HashSet<>();
    private final List<Mistake> errors = new ArrayList<>();

    private ImpureCalls(ParsedFile file, TypeNames names) {
        this.file = file;
        this.names = names;
        file.unit()
                .walk(node -> {
                    switch (node) {
                        case MethodDeclaration method -> methods.add(method.getNameAsString());
                        case VariableDeclarator variable ->
                                variables.add(variable.getNameAsString());
                        case Parameter parameter -> variables.add(parameter.getNameAsString());
                        default -> {}
                    }
                });
    }

    public static List<Mistake> in(ParsedFile file, TypeNames names) {
        var finder = new ImpureCalls(file, names);
        file.unit().walk(finder::inspect);
        return finder.errors;
    }

    private void inspect(Node node) {
        switch (node) {
            case ObjectCreationExpr created ->
                    checkQualified(created, nameOf(created.getType()), "new");
            case FieldAccessExpr access ->
                    checkQualified(access, nameOf(access.getScope()), access.getNameAsString());
            case MethodReferenceExpr reference ->
                    checkQualified(
                            reference, nameOf(reference.getScope()), reference.getIdentifier());
            case MethodCallExpr call when call.getScope().isPresent() ->
                    checkQualified(call, nameOf(call.getScope().get()), call.getNameAsString());
            case MethodCallExpr call -> checkImported(call, call.getNameAsString(), methods);
            case NameExpr name -> checkImported(name, name.getNameAsString(), variables);
            case ClassOrInterfaceDeclaration type ->
                    type.getExtendedTypes()
                            .forEach(each -> checkQualified(each, nameOf(each), "new"));
            default -> {}
        }
    }

    /// Returns the type name that an expression may denote, or an empty string if it cannot be
    /// one.
    private static String nameOf(Expression scope) {
        return switch (scope) {
            case NameExpr name -> name.getNameAsString();
            case FieldAccessExpr access -> access.toString();
            case TypeExpr type -> nameOf(type.getType());
            default -> "";
        };
    }

    private static String nameOf(Type type) {
        return type instanceof ClassOrInterfaceType named ? named.getNameWithScope() : "";
    }

    private void checkQualified(Node node, String type, String member) {
        names.resolve(type).ifPresent(owner -> check(node, owner, member));
    }

    /// If an unqualified name refers to a statically imported member, checks whether that
    /// member is impure. Names that the file declares itself are skipped.
    private void checkImported(Node node, String member, Set<String> declaredNames) {
        if (!declaredNames.contains(member)) {
            names.ownerOf(member).ifPresent(owner -> check(node, owner, member));
        }
    }

    private void check(Node node, Class<?> owner, String member) {
        Impurity.of(owner, member)
                .filter(_ -> !isInMainMethod(node))
                .ifPresent(
                        impurity -> errors.add(error(file.siteOf(node), owner, member, impurity)));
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
                .anyMatch(each ->
                        each instanceof MethodDeclaration method
                                && method.getNameAsString().equals("main"));
    }
}
