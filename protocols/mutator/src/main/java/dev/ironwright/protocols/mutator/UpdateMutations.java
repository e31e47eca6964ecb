package dev.ironwright.protocols.mutator;

import com.github.javaparser.ast.Node;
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

    private final ModelCode modelCode;

    UpdateMutations(ModelCode modelCode) {
        this.modelCode = modelCode;
    }

    Stream<MutationEdit> editsFor(TargetMethod targetMethod) {
        return Stream.of(
                        fieldUpdateEdits(targetMethod),
                        omittedCallEdits(targetMethod),
                        sharedWriteEdits(targetMethod))
                .flatMap(edits -> edits);
    }

    private Stream<MutationEdit> fieldUpdateEdits(TargetMethod targetMethod) {
        return Stream.concat(
                targetMethod.findAll(ObjectCreationExpr.class).stream()
                        .flatMap(creation -> fieldUpdateEdits(creation, targetMethod)),
                targetMethod.findAll(MethodCallExpr.class).stream()
                        .flatMap(call -> omitCopy(call, targetMethod).stream()));
    }

    /// Removes a call of `Copyable.with`. Only the call's own text is replaced, so that the mutant
    /// shows one line of a chain.
    private static Optional<MutationEdit> omitCopy(MethodCallExpr call, TargetMethod targetMethod) {
        if (!isCopy(call)) {
            return Optional.empty();
        }
        var offsets = targetMethod.sourceOffsets();
        var description =
                "does not update `%s`"
                        .formatted(call.getArgument(0).asMethodReferenceExpr().getIdentifier());
        if (call.getScope().isEmpty()) {
            return Optional.of(
                    MutationEdit.replace(Kind.UPDATE, description, targetMethod, call, "this"));
        }
        Node afterDot =
                call.getTypeArguments()
                        .<Node>flatMap(types -> types.getFirst())
                        .orElse(call.getName());
        int dotOffset = offsets.file().text().lastIndexOf('.', offsets.beginOffset(afterDot));
        return Optional.of(
                MutationEdit.remove(
                        Kind.UPDATE,
                        description,
                        targetMethod,
                        dotOffset,
                        offsets.endOffset(call)));
    }

    private static boolean isCopy(MethodCallExpr call) {
        return call.getNameAsString().equals("with")
                && call.getArguments().size() == 2
                && call.getArgument(0).isMethodReferenceExpr();
    }

    private Stream<MutationEdit> fieldUpdateEdits(
            ObjectCreationExpr creation, TargetMethod targetMethod) {
        var record = modelCode.recordNamed(creation.getType().getNameAsString());
        var inputExpression = record.flatMap(targetMethod::inputExpressionOf);
        if (inputExpression.isEmpty()
                || record.get().getParameters().size() != creation.getArguments().size()) {
            return Stream.of();
        }
        return IntStream.range(0, creation.getArguments().size())
                .boxed()
                .flatMap(i -> {
                    var componentName = record.get().getParameter(i).getNameAsString();
                    return keepOldValue(
                            componentName,
                            creation.getArgument(i),
                            inputExpression.get(),
                            targetMethod)
                            .stream();
                });
    }

    private static Optional<MutationEdit> keepOldValue(
            String componentName,
            Expression argument,
            String inputExpression,
            TargetMethod targetMethod) {
        var needsQualifier =
                !inputExpression.equals("this")
                        || targetMethod.method().getParameterByName(componentName).isPresent();
        var unchangedValueTexts =
                Stream.concat(
                                Stream.of(inputExpression + "."),
                                needsQualifier ? Stream.of() : Stream.of(""))
                        .flatMap(qualifier ->
                                Stream.of(
                                        qualifier + componentName,
                                        qualifier + componentName + "()"));
        return unchangedValueTexts.anyMatch(argument.toString()::equals)
                ? Optional.empty()
                : Optional.of(
                        MutationEdit.replace(
                                Kind.UPDATE,
                                "does not update `" + componentName + "`",
                                targetMethod,
                                argument,
                                "%s.%s()".formatted(inputExpression, componentName)));
    }

    private Stream<MutationEdit> omittedCallEdits(TargetMethod targetMethod) {
        return targetMethod.findAll(MethodCallExpr.class).stream()
                .filter(call -> call.getScope().isPresent())
                .filter(call -> !isCopy(call))
                .filter(this::returnsItsOwnRecord)
                .filter(call -> !duplicatesFieldMutant(call))
                .map(call -> {
                    var receiverText =
                            targetMethod.sourceOffsets().textOf(call.getScope().orElseThrow());
                    var description = "omits the call to `" + call.getNameAsString() + "`";
                    return MutationEdit.replace(
                            Kind.UPDATE, description, targetMethod, call, receiverText);
                });
    }

    private boolean returnsItsOwnRecord(MethodCallExpr call) {
        var callees = modelCode.possibleCallees(call).toList();
        return !callees.isEmpty()
                && callees.stream().allMatch(UpdateMutations::returnsItsOwnRecord);
    }

    private static boolean returnsItsOwnRecord(TargetMethod targetMethod) {
        return targetMethod.declaringType() instanceof RecordDeclaration record
                && !targetMethod.method().isStatic()
                && targetMethod.method().getType().asString().equals(record.getNameAsString());
    }

    /// Returns true if a mutant that removes this call would be redundant. That is the case if
    /// the called method has no other caller and updates exactly one field, because another
    /// mutant already removes that update.
    private boolean duplicatesFieldMutant(MethodCallExpr call) {
        var methodName = call.getNameAsString();
        var callCount =
                modelCode.targetMethods().stream()
                        .flatMap(
                                targetMethod -> targetMethod.findAll(MethodCallExpr.class).stream())
                        .filter(otherCall -> otherCall.getNameAsString().equals(methodName))
                        .count();
        var fieldUpdateCount =
                modelCode.possibleCallees(call).flatMap(this::fieldUpdateEdits).count();
        return callCount == 1 && fieldUpdateCount == 1;
    }

    private static Stream<MutationEdit> sharedWriteEdits(TargetMethod targetMethod) {
        return targetMethod.findAll(MethodCallExpr.class).stream()
                .filter(call -> call.getNameAsString().equals("write"))
                .filter(call -> call.getArguments().size() == 1)
                .filter(call -> call.getScope().isPresent())
                .map(call ->
                        new MutationEdit(
                                Kind.UPDATE,
                                "does not write the shared variables",
                                targetMethod,
                                targetMethod
                                        .sourceOffsets()
                                        .endOffset(call.getScope().orElseThrow()),
                                targetMethod.sourceOffsets().endOffset(call),
                                ""));
    }
}
