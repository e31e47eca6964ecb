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
/// @param targetMethods the methods, in source order
/// @param recordsByName the model's records, by simple name
record ModelCode(List<TargetMethod> targetMethods, Map<String, RecordDeclaration> recordsByName) {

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
                    "HostGhost",
                    "Specification");

    static ModelCode of(Loaded loadedModel) {
        var declaredMethods = new ArrayList<TargetMethod>();
        var records = new ArrayList<RecordDeclaration>();
        for (var file : loadedModel.sources().files()) {
            var compilationUnit = parse(file);
            var offsets = SourceOffsets.of(file);
            for (var type :
                    typeDeclarations(compilationUnit)
                            .filter(type -> !isPropertyCode(type))
                            .toList()) {
                type.getMethods()
                        .forEach(method ->
                                declaredMethods.add(new TargetMethod(offsets, type, method)));
            }
            records.addAll(compilationUnit.findAll(RecordDeclaration.class));
        }
        var actionClassNames =
                loadedModel.model().actions().stream()
                        .map(action -> action.record().getName())
                        .collect(Collectors.toSet());
        return new ModelCode(
                reachableMethods(
                        declaredMethods,
                        targetMethod ->
                                actionClassNames.contains(
                                        binaryNameOf(targetMethod.declaringType()))),
                records.stream()
                        .collect(
                                Collectors.toMap(
                                        RecordDeclaration::getNameAsString,
                                        record -> record,
                                        (firstRecord, _) -> firstRecord)));
    }

    private static CompilationUnit parse(SourceFile file) {
        var parserConfiguration = new ParserConfiguration().setLanguageLevel(LanguageLevel.JAVA_25);
        var parseResult = new JavaParser(parserConfiguration).parse(file.text());
        if (!parseResult.isSuccessful()) {
            throw new MutationException(
                    ("the mutation tool cannot parse %s: %s; rewrite that construct in"
                                    + " simpler syntax")
                            .formatted(
                                    file.name(),
                                    parseResult.getProblems().getFirst().getMessage()));
        }
        return parseResult.getResult().orElseThrow();
    }

    private static Stream<TypeDeclaration<?>> typeDeclarations(CompilationUnit compilationUnit) {
        return compilationUnit.stream()
                .filter(TypeDeclaration.class::isInstance)
                .map(node -> (TypeDeclaration<?>) node);
    }

    /// Returns true if the node is, or is nested in, a claim, a ghost variable or a
    /// specification.
    private static boolean isPropertyCode(Node node) {
        var implementsProperty =
                node instanceof NodeWithImplements<?> type
                        && type.getImplementedTypes().stream()
                                .anyMatch(implementedType ->
                                        PROPERTY_INTERFACES.contains(
                                                implementedType.getNameAsString()));
        return implementsProperty
                || node.getParentNode().filter(ModelCode::isPropertyCode).isPresent();
    }

    /// Returns the binary name of a type, as `Class.getName` does.
    private static String binaryNameOf(TypeDeclaration<?> type) {
        var name = type.getNameAsString();
        return switch (type.getParentNode().orElse(null)) {
            case TypeDeclaration<?> parent -> binaryNameOf(parent) + "$" + name;
            case CompilationUnit compilationUnit ->
                    compilationUnit
                                    .getPackageDeclaration()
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
        var pendingMethods = new ArrayDeque<>(declaredMethods.stream().filter(isRoot).toList());
        while (!pendingMethods.isEmpty()) {
            var targetMethod = pendingMethods.remove();
            if (reachedNodes.add(targetMethod.method())) {
                callees(targetMethod, declaredMethods).forEach(pendingMethods::add);
            }
        }
        return declaredMethods.stream()
                .filter(targetMethod -> reachedNodes.contains(targetMethod.method()))
                .toList();
    }

    private static Stream<TargetMethod> callees(
            TargetMethod targetMethod, List<TargetMethod> declaredMethods) {
        var calls = targetMethod.findAll(MethodCallExpr.class).stream();
        var references = targetMethod.findAll(MethodReferenceExpr.class).stream();
        return Stream.concat(
                calls.flatMap(call -> possibleCallees(call, declaredMethods)),
                references.flatMap(reference ->
                        declaredMethods.stream()
                                .filter(candidate ->
                                        isNamed(candidate, reference.getIdentifier()))));
    }

    /// The methods that a call may mean.
    Stream<TargetMethod> possibleCallees(MethodCallExpr call) {
        return possibleCallees(call, targetMethods);
    }

    private static Stream<TargetMethod> possibleCallees(
            MethodCallExpr call, List<TargetMethod> declaredMethods) {
        return declaredMethods.stream()
                .filter(candidate -> isNamed(candidate, call.getNameAsString()))
                .filter(candidate -> acceptsArgumentCount(candidate, call.getArguments().size()));
    }

    private static boolean isNamed(TargetMethod targetMethod, String name) {
        return targetMethod.method().getNameAsString().equals(name)
                && !targetMethod.method().getNameAsString().equals("setup");
    }

    private static boolean acceptsArgumentCount(TargetMethod targetMethod, int argumentCount) {
        var parameters = targetMethod.method().getParameters();
        return parameters.size() == argumentCount
                || parameters
                        .getLast()
                        .filter(lastParameter -> lastParameter.isVarArgs())
                        .isPresent();
    }

    /// Returns the model's record with this simple name.
    Optional<RecordDeclaration> recordNamed(String name) {
        return Optional.ofNullable(recordsByName.get(name));
    }
}
