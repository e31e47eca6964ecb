package dev.ironwright.protocols.mutator;

import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;

import java.util.Map;
import java.util.stream.Stream;

/// Creates mutants that omit or repeat a `send`, `broadcast` or `sendAll` call.
final class SendMutations {

    /// The argument count of each method that sends messages.
    private static final Map<String, Integer> ARGUMENT_COUNTS =
            Map.of("send", 2, "broadcast", 2, "sendAll", 1);

    private SendMutations() {}

    static Stream<Edit> in(TargetMethod body) {
        return body.findAll(MethodCallExpr.class).stream()
                .filter(SendMutations::isSendCall)
                .flatMap(call -> Stream.of(omitCall(call, body), repeatCall(call, body)));
    }

    private static boolean isSendCall(MethodCallExpr call) {
        return ARGUMENT_COUNTS.getOrDefault(call.getNameAsString(), -1)
                        == call.getArguments().size()
                && call.getScope().isPresent();
    }

    private static Edit omitCall(MethodCallExpr call, TargetMethod body) {
        return new Edit(
                Kind.SEND,
                "does not send the message",
                body,
                endOfScope(call, body),
                end(call, body),
                "");
    }

    private static Edit repeatCall(MethodCallExpr call, TargetMethod body) {
        var content = body.text().file().text();
        int end = end(call, body);
        var sending = content.substring(endOfScope(call, body), end);
        return new Edit(Kind.SEND, "sends the message twice", body, end, end, sending);
    }

    private static int endOfScope(MethodCallExpr call, TargetMethod body) {
        return body.text().end(call.getScope().map(Expression.class::cast).orElseThrow());
    }

    private static int end(MethodCallExpr call, TargetMethod body) {
        return body.text().end(call);
    }
}
