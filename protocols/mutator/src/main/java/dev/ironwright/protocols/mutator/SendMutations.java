package dev.ironwright.protocols.mutator;

import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;

import java.util.Map;
import java.util.stream.Stream;

/// Creates mutants that omit or repeat a `send`, `broadcast` or `sendAll` call.
final class SendMutations {

    /// How many arguments each of them has.
    private static final Map<String, Integer> NAMES =
            Map.of("send", 2, "broadcast", 2, "sendAll", 1);

    private SendMutations() {}

    static Stream<Edit> in(TargetMethod body) {
        return body.all(MethodCallExpr.class).stream()
                .filter(SendMutations::sends)
                .flatMap(call -> Stream.of(without(call, body), twice(call, body)));
    }

    private static boolean sends(MethodCallExpr call) {
        return NAMES.getOrDefault(call.getNameAsString(), -1) == call.getArguments().size()
                && call.getScope().isPresent();
    }

    private static Edit without(MethodCallExpr call, TargetMethod body) {
        return new Edit(
                Kind.SEND,
                "does not send the message",
                body,
                endOfScope(call, body),
                end(call, body),
                "");
    }

    private static Edit twice(MethodCallExpr call, TargetMethod body) {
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
