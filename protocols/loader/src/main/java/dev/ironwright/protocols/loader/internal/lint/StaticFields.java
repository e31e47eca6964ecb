package dev.ironwright.protocols.loader.internal.lint;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.ClassOrInterfaceDeclaration;
import com.github.javaparser.ast.body.FieldDeclaration;
import com.github.javaparser.ast.body.InitializerDeclaration;
import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.expr.AssignExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.ObjectCreationExpr;

import dev.ironwright.protocols.loader.internal.source.ParsedFile;
import dev.ironwright.protocols.loader.internal.source.TypeNames;
import dev.ironwright.protocols.model.Mistake;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds mutable static fields, through which one step could influence another.
///
/// Reflection finds non-final fields and mutable types; the source reveals mutable
/// initializers, such as an `ArrayList` in a `List` field. Fields are never read, as that would
/// run model code.
record StaticFields(ValueTypes values) {

    private static final String RULE = "a model must not have mutable static fields: ";
    private static final String REMEDY =
            " A step that uses it would depend on the order of exploration. Move"
                    + " variables into a host's state, and use immutable constants such as"
                    + " List.of or records.";

    /// Matches the utility methods that create mutable collections.
    private static final Pattern MUTABLE_FACTORIES =
            Pattern.compile("(Lists|Sets|Maps|Queues)\\.new\\w+|Collections\\.synchronized\\w+");

    /// Finds mutable static fields by reflection. The instance fields of an enum count as
    /// static, because its constants are singletons.
    Stream<Mistake> in(Class<?> type) {
        return Arrays.stream(type.getDeclaredFields())
                .filter(field -> Modifier.isStatic(field.getModifiers()) || type.isEnum())
                .filter(field -> !field.isSynthetic() && !field.isEnumConstant())
                .flatMap(this::checkField);
    }

    private Stream<Mistake> checkField(Field field) {
        var site = Mistake.Site.of(field.getDeclaringClass(), field.getName());
        if (!Modifier.isFinal(field.getModifiers())) {
            return Stream.of(staticFieldError(site, "It is not final."));
        }
        return values.problemOf(field.getType()).stream()
                .filter(problem -> problem.kind() == Mistake.Kind.MUTABLE_STATE)
                .map(_ -> staticFieldError(site, field.getType().getSimpleName() + " is mutable."));
    }

    /// Finds static fields that the source initializes with a mutable object.
    Stream<Mistake> in(ParsedFile file, TypeNames names) {
        return Stream.concat(initializers(file), staticBlockAssignments(file))
                .filter(assignment -> createsMutableObject(assignment.value(), names))
                .map(assignment ->
                        staticFieldError(
                                assignment.site(file), describeInitializer(assignment.value())));
    }

    /// Returns an error if a static field is assigned the result of a constructor or static
    /// method that creates a mutable object.
    Optional<Mistake> ofAssignment(Mistake.Site field, Class<?> owner, String factory) {
        var call = owner.getSimpleName() + "." + factory;
        return isMutable(owner) || MUTABLE_FACTORIES.matcher(call).matches()
                ? Optional.of(
                        staticFieldError(
                                field,
                                "It is initialized by %s, whose result is mutable."
                                        .formatted(call.replace(".<init>", "'s constructor"))))
                : Optional.empty();
    }

    /// An assignment to a static field.
    private record Assignment(Node at, String field, Expression value) {

        Mistake.Site site(ParsedFile file) {
            var site = file.siteOf(at);
            return new Mistake.Site(site.type(), field, site.line(), site.action(), site.state());
        }
    }

    private static Stream<VariableDeclarator> fields(ParsedFile file) {
        return file.unit().findAll(FieldDeclaration.class).stream()
                .filter(StaticFields::isStatic)
                .flatMap(field -> field.getVariables().stream());
    }

    private static Stream<Assignment> initializers(ParsedFile file) {
        return fields(file)
                .flatMap(field ->
                        field.getInitializer().stream()
                                .map(value ->
                                        new Assignment(field, field.getNameAsString(), value)));
    }

    private static Stream<Assignment> staticBlockAssignments(ParsedFile file) {
        var names =
                fields(file).map(VariableDeclarator::getNameAsString).collect(Collectors.toSet());
        return file.unit().findAll(InitializerDeclaration.class).stream()
                .filter(InitializerDeclaration::isStatic)
                .flatMap(block -> block.findAll(AssignExpr.class).stream())
                .map(each -> new Assignment(each, each.getTarget().toString(), each.getValue()))
                .filter(assignment -> names.contains(assignment.field()));
    }

    private static boolean isStatic(FieldDeclaration field) {
        return field.isStatic()
                || field.getParentNode()
                        .filter(p ->
                                p instanceof ClassOrInterfaceDeclaration type && type.isInterface())
                        .isPresent();
    }

    private boolean createsMutableObject(Expression value, TypeNames names) {
        return switch (value) {
            case ObjectCreationExpr created ->
                    isMutable(created.getType().getNameWithScope(), names);
            case MethodCallExpr call when call.getScope().isPresent() -> {
                var scope = call.getScope().get().toString();
                yield isMutable(scope, names)
                        || MUTABLE_FACTORIES
                                .matcher(scope + "." + call.getNameAsString())
                                .matches();
            }
            default -> false;
        };
    }

    private boolean isMutable(String type, TypeNames names) {
        return names.resolve(type).filter(this::isMutable).isPresent();
    }

    private boolean isMutable(Class<?> type) {
        return values.problemOf(type)
                .filter(problem -> problem.kind() == Mistake.Kind.MUTABLE_STATE)
                .isPresent();
    }

    private static String describeInitializer(Expression value) {
        return "It is initialized to `"
                + value.toString().lines().findFirst().orElse("")
                + "`, which is mutable.";
    }

    private static Mistake staticFieldError(Mistake.Site site, String reason) {
        var type = site.type().substring(site.type().lastIndexOf('.') + 1).replace('$', '.');
        return new Mistake(
                Mistake.Kind.STATIC_MUTABLE,
                site,
                RULE + type + "." + site.member(),
                reason + REMEDY);
    }
}
