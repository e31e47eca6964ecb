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
record ClientPolicyText(Setup setup, List<BoundsType.Bound> parameters) {

    List<String> methods() {
        var methods = new ArrayList<String>();
        if (setup.serves() && !setup.toleratesDuplicates()) {
            methods.add(method("boolean toleratesDuplicates()", "false"));
        }
        if (setup.programs().filter(ClientPolicyText::hasFarewell).isPresent()) {
            methods.add(method("boolean expiresSessions()", "true"));
        }
        if (setup.boundsSessions()) {
            methods.add(method("boolean boundsSessions()", "true"));
        }
        setup.requestLimit().map(this::requestLimit).ifPresent(methods::add);
        return methods;
    }

    private static boolean hasFarewell(Programs programs) {
        return Arrays.stream(programs.conversation().getMethods())
                .filter(it -> it.getName().equals("farewell") && it.getParameterCount() == 0)
                .anyMatch(it -> it.getDeclaringClass() != Conversation.class);
    }

    private String requestLimit(String name) {
        if (parameters.stream()
                .noneMatch(it -> it.name().equals(name) && it.element() == int.class)) {
            throw new Ungeneratable(
                    "requestLimit names '%s', which is not an int parameter. Name one that is"
                            .formatted(name));
        }
        return method(
                "int maxRequestLength(Map<String, String> parameters)",
                "PARAMETERS.with(parameters).one(\"%s\", Integer::parseInt)".formatted(name));
    }

    private static String method(String signature, String result) {
        return "@Override\npublic " + signature + " {\n    return " + result + ";\n}";
    }
}
