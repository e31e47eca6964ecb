package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.ConnectionReset;
import dev.ironwright.protocols.Programs;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.generator.source.ForwardedMessages;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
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
        if (messageTypes.hasReset() && setup.serves()) {
            // The runtime reports a gap in a client's stream in that client's name.
            condition += " || " + isInstance("message", ConnectionReset.class);
        }
        return """
        @Override
        protected boolean isRequest(%s message) {
            return %s;
        }\
        """
                .formatted(messageTypes.rootInterfaceName(), condition);
    }

    /// A conversation may send the messages that its code creates or forwards.
    private String conversationCondition(Programs programs) {
        var protocol = layout.modelSource().model().type();
        var forwarded = ForwardedMessages.of(layout.modelSource());
        var created = new CreatedTypes(protocol, List.of(programs.conversation()));
        var createdInModel =
                new CreatedTypes(
                        protocol,
                        forwarded.clientActions().stream().map(ActionType::record).toList());
        BiPredicate<RecordComponent, Class<?>> allowsCase =
                (component, type) ->
                        created.contains(type)
                                || forwarded.allowsIn(
                                        component, type, createdInModel.contains(type));
        var cases = new ArrayList<String>();
        for (var type : messageTypes.concreteTypes()) {
            if (created.contains(type) || forwarded.allows(type, createdInModel.contains(type))) {
                cases.add(messageCondition(type, "it" + (cases.size() + 1), created, allowsCase));
            }
        }
        return cases.isEmpty() ? "false" : String.join(" || ", cases);
    }

    /// A message may be an envelope that servers use too, so its sealed components count.
    private String messageCondition(
            Class<?> type,
            String variable,
            CreatedTypes created,
            BiPredicate<RecordComponent, Class<?>> allowsCase) {
        if (!type.isRecord() || type.getTypeParameters().length > 0) {
            return isInstance("message", type);
        }
        var conditions = new StringBuilder();
        for (var component : Records.components(type)) {
            List<Class<?>> all =
                    component.getType().isInterface() && component.getType().isSealed()
                            ? CodecTypes.concreteSubtypes(component.getType())
                            : List.of();
            var allowed = all.stream().filter(it -> allowsCase.test(component, it)).toList();
            // A client that creates none of them can only return one that it has received.
            if (all.stream().anyMatch(created::contains) && allowed.size() < all.size()) {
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
