package dev.ironwright.protocols.generator.parts;

import com.github.javaparser.ast.expr.StringLiteralExpr;

import dev.ironwright.protocols.Running;
import dev.ironwright.protocols.Tuning;
import dev.ironwright.protocols.model.BoundsType;

import java.util.ArrayList;

/// Writes the server methods that report [Tuning] and [Running#before] to the runtime.
final class ParameterMethods {

    private ParameterMethods() {}

    static String text(BoundsType bounds) {
        var tuning = new ArrayList<String>();
        var legacy = new ArrayList<String>();
        for (var each : bounds.parameters().orElse(bounds.record()).getRecordComponents()) {
            var name = literal(each.getName());
            if (each.isAnnotationPresent(Tuning.class)) {
                tuning.add(name);
            }
            var running = each.getAnnotation(Running.class);
            if (running != null && !running.before().isEmpty()) {
                legacy.add("Map.entry(%s, %s)".formatted(name, literal(running.before())));
            }
        }
        return """
        @Override
        public List<String> tuningParameters() {
            return List.of(%s);
        }

        @Override
        public Map<String, String> legacyParameters() {
            return Map.ofEntries(%s);
        }\
        """
                .formatted(String.join(", ", tuning), String.join(", ", legacy));
    }

    private static String literal(String text) {
        return new StringLiteralExpr().setString(text).toString();
    }
}
