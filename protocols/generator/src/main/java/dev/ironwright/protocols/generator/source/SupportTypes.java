package dev.ironwright.protocols.generator.source;

import dev.ironwright.protocols.Colour;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Shape;
import dev.ironwright.protocols.Trigger;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The support classes of a generated project, some of which replace types of the modelling API.
public final class SupportTypes {

    /// Starts the name of a support class that a model's type would hide.
    public static final String CLASH_PREFIX = "Host";

    /// The support classes whose sources are resources of the generator.
    private static final List<String> TEMPLATES =
            List.of(
                    "HostId",
                    "Local",
                    "Message",
                    "Packet",
                    "Inbox",
                    "Outbox",
                    "Step",
                    "Choice",
                    "Outcome",
                    "Rule",
                    "ByteWriter",
                    "ByteReader",
                    "ByteStrings",
                    "MalformedMessageException",
                    "SeededChoice",
                    "AbstractHost",
                    "Parameters",
                    "Received",
                    "Conversation",
                    "ConversationSession",
                    "Clock");

    /// The support classes that any generated project may use.
    public static final List<String> STANDARD =
            Stream.concat(TEMPLATES.stream(), SharedSources.BY_CLASS_NAME.keySet().stream())
                    // An enum is added only to the projects that use it.
                    .filter(name -> !name.equals("Network"))
                    .toList();

    /// The interfaces of actions, for models that use an action as a value or a supertype.
    public static final List<String> ACTIONS = List.of("HostAction", "Receive", "ReadInbox");

    /// The API's enums, which may be the types of bounds and state components.
    public static final List<Class<?>> ENUMS =
            List.of(
                    Network.class,
                    Trigger.class,
                    Colour.class,
                    Faults.Partition.class,
                    Shape.Form.class);

    private SupportTypes() {}

    /// Returns the name of the top-level support class that replaces an API type, if any.
    public static Optional<String> replacing(Symbol type) {
        if (type.isApi("Action")) {
            return Optional.of("Rule");
        }
        var name = type.name();
        var isReplaced =
                type.isApi()
                        && type.owner().isEmpty()
                        && (STANDARD.contains(name) || ACTIONS.contains(name));
        return isReplaced || ENUMS.stream().anyMatch(type::is)
                ? Optional.of(name)
                : Optional.empty();
    }
}
