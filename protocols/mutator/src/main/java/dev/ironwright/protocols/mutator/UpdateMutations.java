package dev.ironwright.protocols.mutator;

import com.github.javaparser.ast.body.RecordDeclaration;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.ObjectCreationExpr;

import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Creates mutants that omit a state update: a field keeps its old value, a call that returns a
/// modified record is removed, or a write to the shared variables is removed.
final class UpdateMutations {

    private final ModelCode code;

    UpdateMutations(ModelCode code) {
        this.code = code;
    }

    Stream<Edit> in(TargetMethod body) {
        return Stream.of(fieldEdits(body), callEdits(body), writeEdits(body))
                .flatMap(edits -> edits);
    }

    private Stream<Edit> fieldEdits(TargetMethod body) {
        return body.findAll(ObjectCreationExpr.class).stream()
                .flatMap(creation -> fieldEdits(creation, body));
    }

    private Stream<Edit> fieldEdits(ObjectCreationExpr creation, TargetMethod body) {
        var record = code.record(creation.getType().getNameAsString());
        var oldValue = record.flatMap(body::oldValueOf);
        if (oldValue.isEmpty()
                || record.get().getParameters().size() != creation.getArguments().size()) {
            return Stream.of();
        }
        return IntStream.range(0, creation.getArguments().size())
                .boxed()
                .flatMap(i -> {
                    var name = record.get().getParameter(i).getNameAsString();
                    return keepOldValue(name, creation.getArgument(i), oldValue.get(), body)
                            .stream();
                });
    }

    private static Optional<Edit> keepOldValue(
            String component, Expression argument, String oldValue, TargetMethod body) {
        var needsQualifier =
                !oldValue.equals("this") || body.method().getParameterByName(component).isPresent();
        var oldValueForms =
                Stream.concat(
                                Stream.of(oldValue + "."),
                                needsQualifier ? Stream.of() : Stream.of(""))
                        .flatMap(qualifier ->
                                Stream.of(qualifier + component, qualifier + component + "()"));
        return oldValueForms.anyMatch(argument.toString()::equals)
                ? Optional.empty()
                : Optional.of(
                        Edit.replace(
                                Kind.UPDATE,
                                "does not update `" + component + "`",
                                body,
                                argument,
                                "%s.%s()".formatted(oldValue, component)));
    }

    private Stream<Edit> callEdits(TargetMethod body) {
        return body.findAll(MethodCallExpr.class).stream()
                .filter(call -> call.getScope().isPresent())
                .filter(this::returnsItsOwnRecord)
                .filter(call -> !duplicatesFieldMutant(call))
                .map(call -> {
                    var scope = body.text().of(call.getScope().orElseThrow());
                    var description = "omits the call to `" + call.getNameAsString() + "`";
                    return Edit.replace(Kind.UPDATE, description, body, call, scope);
                });
    }

    private boolean returnsItsOwnRecord(MethodCallExpr call) {
        var targets = code.targets(call).toList();
        return !targets.isEmpty()
                && targets.stream().allMatch(UpdateMutations::returnsItsOwnRecord);
    }

    private static boolean returnsItsOwnRecord(TargetMethod body) {
        return body.type() instanceof RecordDeclaration record
                && !body.method().isStatic()
                && body.method().getType().asString().equals(record.getNameAsString());
    }

    /// Returns true if the called method updates exactly one field and has no other caller.
    /// Removing the call would then be equivalent to another mutant, which removes that
    /// update.
    private boolean duplicatesFieldMutant(MethodCallExpr call) {
        var name = call.getNameAsString();
        var calls =
                code.bodies().stream()
                        .flatMap(body -> body.findAll(MethodCallExpr.class).stream())
                        .filter(each -> each.getNameAsString().equals(name))
                        .count();
        var updates = code.targets(call).flatMap(this::fieldEdits).count();
        return calls == 1 && updates == 1;
    }

    private static Stream<Edit> writeEdits(TargetMethod body) {
        return body.findAll(MethodCallExpr.class).stream()
                .filter(call -> call.getNameAsString().equals("write"))
                .filter(call -> call.getArguments().size() == 1)
                .filter(call -> call.getScope().isPresent())
                .map(call ->
                        new Edit(
                                Kind.UPDATE,
                                "does not write the shared variables",
                                body,
                                body.text().end(call.getScope().orElseThrow()),
                                body.text().end(call),
                                ""));
    }
}
