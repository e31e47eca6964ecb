package dev.ironwright.protocols.mutator;

import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;

import java.util.Map;
import java.util.stream.Stream;

/// Creates mutants that omit or repeat a `send`, `broadcast` or `sendAll` call.
final class SendMutations {

    /// The argument count of each method that sends messages.
    private static final Map<String, Integer> SEND_ARGUMENT_COUNTS =
            Map.of("send", 2, "broadcast", 2, "sendAll", 1);

    private SendMutations() {}

    static Stream<MutationEdit> editsFor(TargetMethod targetMethod) {
        return targetMethod.findAll(MethodCallExpr.class).stream()
                .filter(SendMutations::isSendCall)
                .flatMap(call ->
                        Stream.of(omitCall(call, targetMethod), repeatCall(call, targetMethod)));
    }

    private static boolean isSendCall(MethodCallExpr call) {
        return SEND_ARGUMENT_COUNTS.getOrDefault(call.getNameAsString(), -1)
                        == call.getArguments().size()
                && call.getScope().isPresent();
    }

    private static MutationEdit omitCall(MethodCallExpr call, TargetMethod targetMethod) {
        return new MutationEdit(
                Kind.SEND,
                "does not send the message",
                targetMethod,
                receiverEndOffset(call, targetMethod),
                callEndOffset(call, targetMethod),
                "");
    }

    private static MutationEdit repeatCall(MethodCallExpr call, TargetMethod targetMethod) {
        var fileText = targetMethod.sourceOffsets().file().text();
        int callEndOffset = callEndOffset(call, targetMethod);
        var sendCallText = fileText.substring(receiverEndOffset(call, targetMethod), callEndOffset);
        return new MutationEdit(
                Kind.SEND,
                "sends the message twice",
                targetMethod,
                callEndOffset,
                callEndOffset,
                sendCallText);
    }

    private static int receiverEndOffset(MethodCallExpr call, TargetMethod targetMethod) {
        return targetMethod
                .sourceOffsets()
                .endOffset(call.getScope().map(Expression.class::cast).orElseThrow());
    }

    private static int callEndOffset(MethodCallExpr call, TargetMethod targetMethod) {
        return targetMethod.sourceOffsets().endOffset(call);
    }
}
