package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.Running;
import dev.ironwright.protocols.Tuning;
import dev.ironwright.protocols.generator.source.Escapes;
import dev.ironwright.protocols.model.BoundsType;

import java.util.ArrayList;

/// Writes the server methods that report [Tuning] and [Running#before] to the runtime.
final class ParameterMethodsText {

    private ParameterMethodsText() {}

    static String methodsCode(BoundsType boundsType) {
        var tuningParameterNames = new ArrayList<String>();
        var legacyDefaultEntries = new ArrayList<String>();
        for (var component :
                boundsType.parameters().orElse(boundsType.record()).getRecordComponents()) {
            var nameLiteral = Escapes.literal(component.getName());
            if (component.isAnnotationPresent(Tuning.class)) {
                tuningParameterNames.add(nameLiteral);
            }
            var runningAnnotation = component.getAnnotation(Running.class);
            if (runningAnnotation != null && !runningAnnotation.before().isEmpty()) {
                legacyDefaultEntries.add(
                        "Map.entry(%s, %s)"
                                .formatted(
                                        nameLiteral, Escapes.literal(runningAnnotation.before())));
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
                .formatted(
                        String.join(", ", tuningParameterNames),
                        String.join(", ", legacyDefaultEntries));
    }
}
