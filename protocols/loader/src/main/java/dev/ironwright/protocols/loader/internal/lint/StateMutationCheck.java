package dev.ironwright.protocols.loader.internal.lint;

import com.github.javaparser.ast.body.CallableDeclaration;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.body.RecordDeclaration;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.FieldAccessExpr;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.stmt.ExpressionStmt;

import dev.ironwright.protocols.loader.internal.source.ParsedFile;
import dev.ironwright.protocols.model.Mistake;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds steps that modify a collection of their input state or message instead of copying it,
/// as in `self.votes().add(vote);`.
final class StateMutationCheck {

    private static final Set<String> MUTATING_METHODS =
            Set.of(
                    "add",
                    "addAll",
                    "addFirst",
                    "addLast",
                    "clear",
                    "put",
                    "putAll",
                    "putIfAbsent",
                    "compute",
                    "computeIfAbsent",
                    "merge",
                    "remove",
                    "removeAll",
                    "removeFirst",
                    "removeIf",
                    "removeLast",
                    "replaceAll",
                    "retainAll",
                    "set",
                    "sort");

    private final ParsedFile file;
    private final Set<String> recordNames;

    private StateMutationCheck(ParsedFile file) {
        this.file = file;
        this.recordNames =
                file.nodes(RecordDeclaration.class)
                        .map(RecordDeclaration::getNameAsString)
                        .collect(Collectors.toSet());
    }

    static Stream<Mistake> findErrors(ParsedFile file) {
        var checker = new StateMutationCheck(file);
        return file.nodes(ExpressionStmt.class)
                .map(ExpressionStmt::getExpression)
                .filter(MethodCallExpr.class::isInstance)
                .map(MethodCallExpr.class::cast)
                .filter(checker::mutatesInput)
                .map(checker::mutationError);
    }

    private boolean mutatesInput(MethodCallExpr call) {
        return MUTATING_METHODS.contains(call.getNameAsString())
                && !isDeclaredInFile(call.getNameAsString())
                && call.getScope()
                        .flatMap(StateMutationCheck::rootVariable)
                        .filter(rootVariable -> isInputParameter(call, rootVariable))
                        .isPresent();
    }

    /// Returns true if the file being checked declares a method with this name. Such a method
    /// is assumed not to mutate its receiver, even if it is named `add` or `put`.
    private boolean isDeclaredInFile(String name) {
        return file.nodes(MethodDeclaration.class)
                .anyMatch(method -> method.getNameAsString().equals(name));
    }

    /// Returns the variable at the start of a chain of accessors, such as `self` in
    /// `self.votes()` or `self.log.entries`. Returns empty for any other expression.
    private static Optional<String> rootVariable(Expression expression) {
        var receiver =
                switch (expression) {
                    case FieldAccessExpr fieldAccess -> Optional.of(fieldAccess.getScope());
                    case MethodCallExpr call when call.getArguments().isEmpty() -> call.getScope();
                    default -> Optional.<Expression>empty();
                };
        return receiver.flatMap(scope ->
                scope instanceof NameExpr name
                        ? Optional.of(name.getNameAsString())
                        : rootVariable(scope));
    }

    /// Returns true if the name refers to a parameter of the method that contains the call,
    /// and that parameter is a packet or one of the model's records.
    private boolean isInputParameter(MethodCallExpr call, String name) {
        return ParsedFile.ancestors(call)
                .filter(CallableDeclaration.class::isInstance)
                .limit(1)
                .flatMap(method -> ((CallableDeclaration<?>) method).getParameters().stream())
                .filter(parameter -> parameter.getNameAsString().equals(name))
                .anyMatch(this::isPacketOrRecord);
    }

    private boolean isPacketOrRecord(Parameter parameter) {
        var typeName = parameter.getTypeAsString().replaceFirst("<.*", "");
        return typeName.equals("Packet")
                || recordNames.contains(typeName.substring(typeName.lastIndexOf('.') + 1));
    }

    private Mistake mutationError(MethodCallExpr call) {
        return new Mistake(
                Mistake.Kind.MUTABLE_STATE,
                file.siteOf(call),
                "a step modifies its input state or message: "
                        + call.toString().lines().findFirst().orElse(""),
                "Explored states share this collection. Return a new state with a changed"
                        + " copy, such as the result of Values.plus, append or put.");
    }
}
