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

    private static final Set<String> JUDGES =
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

    static ModelCode of(Loaded loaded) {
        var declared = new ArrayList<TargetMethod>();
        var records = new ArrayList<RecordDeclaration>();
        for (var file : loaded.sources().files()) {
            var unit = parse(file);
            var text = SourceOffsets.of(file);
            for (var type : types(unit).filter(type -> !judges(type)).toList()) {
                type.getMethods()
                        .forEach(method -> declared.add(new TargetMethod(text, type, method)));
            }
            records.addAll(unit.findAll(RecordDeclaration.class));
        }
        var actions =
                loaded.model().actions().stream()
                        .map(action -> action.record().getName())
                        .collect(Collectors.toSet());
        return new ModelCode(
                reached(declared, body -> actions.contains(nameOf(body.type()))),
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

    /// True for what says whether a model is right, and for what is declared in it.
    private static boolean judges(Node node) {
        var itself =
                node instanceof NodeWithImplements<?> type
                        && type.getImplementedTypes().stream()
                                .anyMatch(each -> JUDGES.contains(each.getNameAsString()));
        return itself || node.getParentNode().filter(ModelCode::judges).isPresent();
    }

    /// The binary name, as `Class.getName` says it.
    private static String nameOf(TypeDeclaration<?> type) {
        var name = type.getNameAsString();
        return switch (type.getParentNode().orElse(null)) {
            case TypeDeclaration<?> in -> nameOf(in) + "$" + name;
            case CompilationUnit unit ->
                    unit.getPackageDeclaration()
                                    .map(NodeWithName::getNameAsString)
                                    .map(in -> in + ".")
                                    .orElse("")
                            + name;
            case null, default -> name;
        };
    }

    private static List<TargetMethod> reached(
            List<TargetMethod> declared, Predicate<TargetMethod> begin) {
        Set<Node> reached = Collections.newSetFromMap(new IdentityHashMap<>());
        var todo = new ArrayDeque<>(declared.stream().filter(begin).toList());
        while (!todo.isEmpty()) {
            var body = todo.remove();
            if (reached.add(body.method())) {
                called(body, declared).forEach(todo::add);
            }
        }
        return declared.stream().filter(body -> reached.contains(body.method())).toList();
    }

    private static Stream<TargetMethod> called(TargetMethod body, List<TargetMethod> declared) {
        var calls = body.all(MethodCallExpr.class).stream();
        var references = body.all(MethodReferenceExpr.class).stream();
        return Stream.concat(
                calls.flatMap(call -> targets(call, declared)),
                references.flatMap(reference ->
                        declared.stream()
                                .filter(each -> isNamed(each, reference.getIdentifier()))));
    }

    /// The methods that a call may mean.
    Stream<TargetMethod> targets(MethodCallExpr call) {
        return targets(call, bodies);
    }

    private static Stream<TargetMethod> targets(MethodCallExpr call, List<TargetMethod> declared) {
        return declared.stream()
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

    /// The record that a constructor of this name makes.
    Optional<RecordDeclaration> record(String name) {
        return Optional.ofNullable(records.get(name));
    }
}
