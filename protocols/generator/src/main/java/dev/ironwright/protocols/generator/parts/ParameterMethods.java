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
        var tuningNames = new ArrayList<String>();
        var legacyEntries = new ArrayList<String>();
        for (var each : bounds.parameters().orElse(bounds.record()).getRecordComponents()) {
            var name = literal(each.getName());
            if (each.isAnnotationPresent(Tuning.class)) {
                tuningNames.add(name);
            }
            var runningAnnotation = each.getAnnotation(Running.class);
            if (runningAnnotation != null && !runningAnnotation.before().isEmpty()) {
                legacyEntries.add(
                        "Map.entry(%s, %s)".formatted(name, literal(runningAnnotation.before())));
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
                .formatted(String.join(", ", tuningNames), String.join(", ", legacyEntries));
    }

    private static String literal(String text) {
        return new StringLiteralExpr().setString(text).toString();
    }
}
