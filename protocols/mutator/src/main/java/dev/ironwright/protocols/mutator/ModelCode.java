package dev.ironwright.protocols.mutator;

import com.github.javaparser.JavaParser;
import com.github.javaparser.ParserConfiguration;
import com.github.javaparser.ParserConfiguration.LanguageLevel;
import com.github.javaparser.ast.CompilationUnit;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.RecordDeclaration;
import com.github.javaparser.ast.body.TypeDeclaration;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.MethodReferenceExpr;
import com.github.javaparser.ast.nodeTypes.NodeWithImplements;
import com.github.javaparser.ast.nodeTypes.NodeWithName;

import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.SourceFile;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The methods of a model that its actions can reach.
///
/// Calls are resolved by name and argument count, which over-approximates. Claims, ghost
/// variables and specifications are excluded, because mutants are checked against them.
///
/// @param bodies the methods, in source order
/// @param records the model's records, by simple name
record ModelCode(List<TargetMethod> bodies, Map<String, RecordDeclaration> records) {

    private static final Set<String> PROPERTY_INTERFACES =
            Set.of(
                    "Invariant",
                    "Witnessed",
                    "StepInvariant",
                    "Reachable",
                    "Constraint",
                    "StepConstraint",
                    "Final",
                    "Refinement",
                    "Ghost",
                    "Specification");

    static ModelCode of(Loaded loadedModel) {
        var declaredMethods = new ArrayList<TargetMethod>();
        var records = new ArrayList<RecordDeclaration>();
        for (var file : loadedModel.sources().files()) {
            var unit = parse(file);
            var text = SourceOffsets.of(file);
            for (var type : types(unit).filter(type -> !isPropertyCode(type)).toList()) {
                type.getMethods()
                        .forEach(method ->
                                declaredMethods.add(new TargetMethod(text, type, method)));
            }
            records.addAll(unit.findAll(RecordDeclaration.class));
        }
        var actions =
                loadedModel.model().actions().stream()
                        .map(action -> action.record().getName())
                        .collect(Collectors.toSet());
        return new ModelCode(
                reachableMethods(declaredMethods, body -> actions.contains(nameOf(body.type()))),
                records.stream()
                        .collect(
                                Collectors.toMap(
                                        RecordDeclaration::getNameAsString,
                                        record -> record,
                                        (one, _) -> one)));
    }

    private static CompilationUnit parse(SourceFile file) {
        var level = new ParserConfiguration().setLanguageLevel(LanguageLevel.JAVA_25);
        var result = new JavaParser(level).parse(file.text());
        if (!result.isSuccessful()) {
            throw new MutationException(
                    ("the mutation tool cannot parse %s: %s; rewrite that construct in"
                                    + " simpler syntax")
                            .formatted(file.name(), result.getProblems().getFirst().getMessage()));
        }
        return result.getResult().orElseThrow();
    }

    private static Stream<TypeDeclaration<?>> types(CompilationUnit unit) {
        return unit.stream()
                .filter(TypeDeclaration.class::isInstance)
                .map(node -> (TypeDeclaration<?>) node);
    }

    /// Returns true if the node is, or is nested in, a claim, a ghost variable or a
    /// specification.
    private static boolean isPropertyCode(Node node) {
        var isProperty =
                node instanceof NodeWithImplements<?> type
                        && type.getImplementedTypes().stream()
                                .anyMatch(each ->
                                        PROPERTY_INTERFACES.contains(each.getNameAsString()));
        return isProperty || node.getParentNode().filter(ModelCode::isPropertyCode).isPresent();
    }

    /// Returns the binary name of a type, as `Class.getName` does.
    private static String nameOf(TypeDeclaration<?> type) {
        var name = type.getNameAsString();
        return switch (type.getParentNode().orElse(null)) {
            case TypeDeclaration<?> parent -> nameOf(parent) + "$" + name;
            case CompilationUnit unit ->
                    unit.getPackageDeclaration()
                                    .map(NodeWithName::getNameAsString)
                                    .map(parent -> parent + ".")
                                    .orElse("")
                            + name;
            case null, default -> name;
        };
    }

    private static List<TargetMethod> reachableMethods(
            List<TargetMethod> declaredMethods, Predicate<TargetMethod> isRoot) {
        Set<Node> reachedNodes = Collections.newSetFromMap(new IdentityHashMap<>());
        var pending = new ArrayDeque<>(declaredMethods.stream().filter(isRoot).toList());
        while (!pending.isEmpty()) {
            var body = pending.remove();
            if (reachedNodes.add(body.method())) {
                callees(body, declaredMethods).forEach(pending::add);
            }
        }
        return declaredMethods.stream()
                .filter(body -> reachedNodes.contains(body.method()))
                .toList();
    }

    private static Stream<TargetMethod> callees(
            TargetMethod body, List<TargetMethod> declaredMethods) {
        var calls = body.findAll(MethodCallExpr.class).stream();
        var references = body.findAll(MethodReferenceExpr.class).stream();
        return Stream.concat(
                calls.flatMap(call -> targets(call, declaredMethods)),
                references.flatMap(reference ->
                        declaredMethods.stream()
                                .filter(each -> isNamed(each, reference.getIdentifier()))));
    }

    /// The methods that a call may mean.
    Stream<TargetMethod> targets(MethodCallExpr call) {
        return targets(call, bodies);
    }

    private static Stream<TargetMethod> targets(
            MethodCallExpr call, List<TargetMethod> declaredMethods) {
        return declaredMethods.stream()
                .filter(each -> isNamed(each, call.getNameAsString()))
                .filter(each -> accepts(each, call.getArguments().size()));
    }

    private static boolean isNamed(TargetMethod body, String name) {
        return body.method().getNameAsString().equals(name)
                && !body.method().getNameAsString().equals("setup");
    }

    private static boolean accepts(TargetMethod body, int arguments) {
        var parameters = body.method().getParameters();
        return parameters.size() == arguments
                || parameters.getLast().filter(last -> last.isVarArgs()).isPresent();
    }

    /// Returns the model's record with this simple name.
    Optional<RecordDeclaration> record(String name) {
        return Optional.ofNullable(records.get(name));
    }
}
