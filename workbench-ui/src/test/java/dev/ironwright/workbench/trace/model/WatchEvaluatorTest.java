package dev.ironwright.workbench.trace.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.fixtures.Caches;

import org.junit.jupiter.api.Test;

class WatchEvaluatorTest {
    @Test
    void selfIsTheStateBeforeTheStepOfAHostWithThatField() {
        assertEquals("– – 3 – 4", values("self.served + bounds.caches()"));
    }

    @Test
    void inIsTheReceivedPacket() {
        assertEquals("– – – true –", values("in.message().version() > self.version"));
    }

    @Test
    void inIsTheInboxOfAnActionThatReadsOne() {
        assertEquals("– – – – 1", values("in.size() + at.index()"));
    }

    @Test
    void lambdaParametersAndStringsAreNotVariables() {
        assertEquals(
                "0self 1self 2self 2self 2self",
                values("network.stream().map(in -> in.source()).count() + \"self\""));
    }

    @Test
    void expressionThatFitsNoStepIsAnError() {
        var error = evaluate("self.missing").compileError();
        assertTrue(error.contains("variable missing"), error);
    }

    private static String values(String expression) {
        var watch = evaluate(expression);
        assertEquals("", watch.compileError());
        return String.join(" ", watch.valuesByStep());
    }

    private static WatchedExpression evaluate(String expression) {
        var run = Caches.run("cache0 Miss", "store0 Serve", "cache0 Fill", "store0 Count");
        var model = run.configuredModel();
        return new WatchEvaluator(model.loadedModel())
                .evaluate(expression, model.instance(), run.trace());
    }
}
