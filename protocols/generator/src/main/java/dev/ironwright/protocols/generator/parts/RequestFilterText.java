package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.Programs;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Records;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Writes the method with which a server recognizes the messages that clients may send.
///
/// The code digest omits the method. It must have no lambda and no switch, whose helpers the
/// digest would cover.
record RequestFilterText(ProjectLayout layout, MessageTypes messageTypes, Setup setup) {

    String methodCode() {
        var condition =
                setup.clients()
                        .map(clients -> isInstance("message", clients.request()))
                        .or(() -> setup.programs().map(this::conversationCondition))
                        .orElse("false");
        return """
        @Override
        protected boolean isRequest(%s message) {
            return %s;
        }\
        """
                .formatted(messageTypes.rootInterfaceName(), condition);
    }

    /// A conversation may send the messages that its code creates.
    private String conversationCondition(Programs programs) {
        var created =
                new CreatedTypes(layout.modelSource().model().type(), programs.conversation());
        var cases = new ArrayList<String>();
        for (var type : messageTypes.concreteTypes()) {
            if (created.contains(type)) {
                cases.add(messageCondition(type, "it" + (cases.size() + 1), created));
            }
        }
        return cases.isEmpty() ? "false" : String.join(" || ", cases);
    }

    /// A message may be an envelope that servers use too, so its sealed components count.
    private String messageCondition(Class<?> type, String variable, CreatedTypes created) {
        if (!type.isRecord() || type.getTypeParameters().length > 0) {
            return isInstance("message", type);
        }
        var conditions = new StringBuilder();
        for (var component : Records.components(type)) {
            List<Class<?>> all =
                    component.getType().isInterface() && component.getType().isSealed()
                            ? CodecTypes.concreteSubtypes(component.getType())
                            : List.of();
            var allowed = all.stream().filter(created::contains).toList();
            // A client that creates none of them can only return one that it has received.
            if (!allowed.isEmpty() && allowed.size() < all.size()) {
                var value = "%s.%s()".formatted(variable, component.getName());
                conditions.append(
                        allowed.stream()
                                .map(it -> isInstance(value, it))
                                .collect(Collectors.joining(" || ", " && (", ")")));
            }
        }
        return conditions.isEmpty()
                ? isInstance("message", type)
                : "(%s %s%s)".formatted(isInstance("message", type), variable, conditions);
    }

    private String isInstance(String value, Class<?> type) {
        return value + " instanceof " + layout.shortName(type);
    }
}
