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
import dev.ironwright.protocols.loader.internal.source.TypeNameResolver;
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
record StaticFieldCheck(ValueTypeCheck valueTypes) {

    private static final String PROBLEM_PREFIX = "a model must not have mutable static fields: ";
    private static final String REMEDY_SUFFIX =
            " A step that uses it would depend on the order of exploration. Move"
                    + " variables into a host's state, and use immutable constants such as"
                    + " List.of or records.";

    /// Matches the utility methods that create mutable collections.
    private static final Pattern MUTABLE_FACTORIES =
            Pattern.compile("(Lists|Sets|Maps|Queues)\\.new\\w+|Collections\\.synchronized\\w+");

    /// Finds mutable static fields by reflection. The instance fields of an enum count as
    /// static, because its constants are singletons.
    Stream<Mistake> findErrors(Class<?> type) {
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
        return valueTypes.problemOf(field.getType()).stream()
                .filter(problem -> problem.errorKind() == Mistake.Kind.MUTABLE_STATE)
                .map(_ -> staticFieldError(site, field.getType().getSimpleName() + " is mutable."));
    }

    /// Finds static fields that the source initializes with a mutable object.
    Stream<Mistake> findErrors(ParsedFile file, TypeNameResolver typeNames) {
        return Stream.concat(initializers(file), staticBlockAssignments(file))
                .filter(assignment -> createsMutableObject(assignment.assignedValue(), typeNames))
                .map(assignment ->
                        staticFieldError(
                                assignment.site(file),
                                describeInitializer(assignment.assignedValue())));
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
    private record StaticAssignment(Node node, String fieldName, Expression assignedValue) {

        Mistake.Site site(ParsedFile file) {
            var site = file.siteOf(node);
            return new Mistake.Site(
                    site.type(), fieldName, site.line(), site.action(), site.state());
        }
    }

    private static Stream<VariableDeclarator> staticFieldsIn(ParsedFile file) {
        return file.nodes(FieldDeclaration.class)
                .filter(StaticFieldCheck::isStatic)
                .flatMap(field -> field.getVariables().stream());
    }

    private static Stream<StaticAssignment> initializers(ParsedFile file) {
        return staticFieldsIn(file)
                .flatMap(field ->
                        field.getInitializer().stream()
                                .map(assignedValue ->
                                        new StaticAssignment(
                                                field, field.getNameAsString(), assignedValue)));
    }

    private static Stream<StaticAssignment> staticBlockAssignments(ParsedFile file) {
        var staticFieldNames =
                staticFieldsIn(file)
                        .map(VariableDeclarator::getNameAsString)
                        .collect(Collectors.toSet());
        return file.nodes(InitializerDeclaration.class)
                .filter(InitializerDeclaration::isStatic)
                .flatMap(block -> block.findAll(AssignExpr.class).stream())
                .map(assignExpression ->
                        new StaticAssignment(
                                assignExpression,
                                assignExpression.getTarget().toString(),
                                assignExpression.getValue()))
                .filter(assignment -> staticFieldNames.contains(assignment.fieldName()));
    }

    private static boolean isStatic(FieldDeclaration field) {
        return field.isStatic()
                || field.getParentNode()
                        .filter(parent ->
                                parent instanceof ClassOrInterfaceDeclaration type
                                        && type.isInterface())
                        .isPresent();
    }

    private boolean createsMutableObject(Expression assignedValue, TypeNameResolver typeNames) {
        return switch (assignedValue) {
            case ObjectCreationExpr creation ->
                    isMutable(creation.getType().getNameWithScope(), typeNames);
            case MethodCallExpr call when call.getScope().isPresent() -> {
                var qualifier = call.getScope().get().toString();
                yield isMutable(qualifier, typeNames)
                        || MUTABLE_FACTORIES
                                .matcher(qualifier + "." + call.getNameAsString())
                                .matches();
            }
            default -> false;
        };
    }

    private boolean isMutable(String typeName, TypeNameResolver typeNames) {
        return typeNames.resolve(typeName).filter(this::isMutable).isPresent();
    }

    private boolean isMutable(Class<?> type) {
        return valueTypes
                .problemOf(type)
                .filter(problem -> problem.errorKind() == Mistake.Kind.MUTABLE_STATE)
                .isPresent();
    }

    private static String describeInitializer(Expression assignedValue) {
        return "It is initialized to `"
                + assignedValue.toString().lines().findFirst().orElse("")
                + "`, which is mutable.";
    }

    private static Mistake staticFieldError(Mistake.Site site, String reason) {
        var typeName = site.type().substring(site.type().lastIndexOf('.') + 1).replace('$', '.');
        return new Mistake(
                Mistake.Kind.STATIC_MUTABLE,
                site,
                PROBLEM_PREFIX + typeName + "." + site.member(),
                reason + REMEDY_SUFFIX);
    }
}
