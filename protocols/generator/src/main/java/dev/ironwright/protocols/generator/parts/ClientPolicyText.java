package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.Conversation;
import dev.ironwright.protocols.Programs;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.generator.source.Ungeneratable;
import dev.ironwright.protocols.model.BoundsType;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Writes the methods that specify how the runtime treats clients, where defaults do not apply.
record ClientPolicyText(Setup setup, List<BoundsType.Bound> serverParameters) {

    List<String> overrideMethods() {
        var methodTexts = new ArrayList<String>();
        if (setup.serves() && !setup.toleratesDuplicates()) {
            methodTexts.add(overrideMethod("boolean toleratesDuplicates()", "false"));
        }
        if (setup.programs().filter(ClientPolicyText::overridesFarewell).isPresent()) {
            methodTexts.add(overrideMethod("boolean expiresSessions()", "true"));
        }
        if (setup.boundsSessions()) {
            methodTexts.add(overrideMethod("boolean boundsSessions()", "true"));
        }
        setup.requestLimit().map(this::requestLimitMethod).ifPresent(methodTexts::add);
        return methodTexts;
    }

    private static boolean overridesFarewell(Programs clientPrograms) {
        return Arrays.stream(clientPrograms.conversation().getMethods())
                .filter(it -> it.getName().equals("farewell") && it.getParameterCount() == 0)
                .anyMatch(it -> it.getDeclaringClass() != Conversation.class);
    }

    private String requestLimitMethod(String parameterName) {
        if (serverParameters.stream()
                .noneMatch(it -> it.name().equals(parameterName) && it.element() == int.class)) {
            throw new Ungeneratable(
                    "requestLimit names '%s', which is not an int parameter. Name one that is"
                            .formatted(parameterName));
        }
        return overrideMethod(
                "int maxRequestLength(Map<String, String> parameters)",
                "PARAMETERS.with(parameters).one(\"%s\", Integer::parseInt)"
                        .formatted(parameterName));
    }

    private static String overrideMethod(String signature, String returnExpression) {
        return "@Override\npublic " + signature + " {\n    return " + returnExpression + ";\n}";
    }
}
