package dev.ironwright.protocols.generator.parts;

import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.generator.source.Indent;
import dev.ironwright.protocols.generator.steps.ActionText;
import dev.ironwright.protocols.generator.steps.HostCode;
import dev.ironwright.protocols.generator.steps.Names;
import dev.ironwright.protocols.generator.steps.Role;
import dev.ironwright.protocols.generator.steps.StartText;
import dev.ironwright.protocols.generator.steps.TypeNames;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Records;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Generates the adapter between a host class and the server runtime. The adapter dispatches
/// packets, tries the other actions and serializes the state.
record HostAdapterFile(
        Layout layout, Messages messages, HostCode code, Instance instance, TypeNames types) {

    static String name(Role role) {
        return "Running" + role.host();
    }

    /// The name of the nested record that holds the persistent state.
    static final String SAVED = "Saved";

    String text() {
        var members = new ArrayList<String>();
        members.add(fields());
        members.add(savedRecord());
        members.add(initialConstructor());
        members.add(restoringConstructor());
        members.add(receiveMethod());
        members.add(tryAllMethod());
        members.add(accessorMethods());
        members.add(codecMethods());
        ReplicaViewText.of(this).ifPresent(members::add);
        return """
        /// Adapts [%s] to the server runtime.
        final class %s extends %s<%s, %s.%s> {

        %s
        }\
        """
                .formatted(
                        role().host(),
                        name(role()),
                        types.runtime("AbstractHost"),
                        root(),
                        name(role()),
                        SAVED,
                        members.stream()
                                .map(each -> Indent.allLines(4, each))
                                .collect(Collectors.joining("\n\n"))
                                .replace("Bounds bounds", boundsType() + " bounds"));
    }

    private String fields() {
        var receivedField =
                inboxMessageTypes().isEmpty()
                        ? ""
                        : "\nprivate final %s<%s> received;".formatted(receivedClass(), root());
        return "private final Local at;\nprivate final Bounds bounds;\nprivate final %s host;%s"
                .formatted(role().host(), receivedField);
    }

    /// Returns the message types that `ReadInbox` actions read.
    List<Class<?>> inboxMessageTypes() {
        return code.actions().stream()
                .map(this::type)
                .filter(action -> ReadInbox.class.isAssignableFrom(action.record()))
                .<Class<?>>map(action -> action.message().orElseThrow())
                .distinct()
                .toList();
    }

    /// Returns the name of the persisted component that holds the packets for `ReadInbox`
    /// actions.
    static String receivedComponentName(Role role) {
        return Names.pick(Set.copyOf(role.fields()), "received", "packets");
    }

    /// Returns the name of the support class that stores received packets.
    String receivedClass() {
        return types.runtime("Received");
    }

    Role role() {
        return code.role();
    }

    private String boundsType() {
        return layout.model().bounds();
    }

    private String root() {
        return messages.isEmpty() ? types.runtime("Message") : messages.root();
    }

    private String savedRecord() {
        var components = new ArrayList<String>();
        if (role().hasFields()) {
            for (var each : Records.components(role().state().type())) {
                var type = codecValues().genericTypeName(TypeToken.of(each.getGenericType()));
                components.add(type + " " + each.getName());
            }
        } else {
            components.add(role().state().name() + " " + role().whole());
        }
        if (!inboxMessageTypes().isEmpty()) {
            components.add(
                    "%s.Kept<%s> %s"
                            .formatted(receivedClass(), root(), receivedComponentName(role())));
        }
        return "/// The host's persistent state.\nrecord %s(%s) {}"
                .formatted(SAVED, String.join(", ", components));
    }

    /// Returns a [CodecValues] that formats the names of model types for use outside the
    /// generated host classes.
    private CodecValues codecValues() {
        return new CodecValues(layout, messages, CodecFile.name(layout), "");
    }

    private String initialConstructor() {
        var arguments =
                code.start().parameters().stream()
                        .map(StartText.Given::type)
                        .map(this::argumentFor)
                        .collect(Collectors.joining(", "));
        return """
        /// Creates a host in its initial state.
        %s(Local at, Bounds bounds) {
            super(at.self());
            this.at = at;
            this.bounds = bounds;
            this.host = %s.%s(%s);%s
        }\
        """
                .formatted(
                        name(role()),
                        role().host(),
                        code.start().name(),
                        arguments,
                        inboxMessageTypes().isEmpty() ? "" : receivedInitializer("at.self()"));
    }

    private String receivedInitializer(String arguments) {
        return "\n    this.received = new %s<>(%s);".formatted(receivedClass(), arguments);
    }

    private String argumentFor(String type) {
        if (type.equals("Local")) {
            return "at";
        }
        if (type.equals(types.runtime("Outbox"))) {
            return "out";
        }
        return type.equals(types.runtime("Choice")) ? "choice" : "bounds";
    }

    private String restoringConstructor() {
        var arguments = new ArrayList<>(List.of("at"));
        if (code.sends()) {
            arguments.add("out");
        }
        if (role().looksAtBounds(boundsType())) {
            arguments.add("bounds");
        }
        role().fields().forEach(field -> arguments.add("saved." + field + "()"));
        return """
        /// Restores a host from a snapshot.
        %s(Local at, Bounds bounds, %s from) throws %s {
            super(at.self(), from);
            this.at = at;
            this.bounds = bounds;
            var saved = %s.read%s(from, new %s(at, bounds).saved());
            from.end();
            this.host = new %s(%s);%s
        }\
        """
                .formatted(
                        name(role()),
                        types.runtime("ByteReader"),
                        types.runtime("MalformedMessageException"),
                        CodecFile.name(layout),
                        CodecFile.stateMethodSuffix(role()),
                        name(role()),
                        role().host(),
                        String.join(", ", arguments),
                        inboxMessageTypes().isEmpty()
                                ? ""
                                : receivedInitializer(
                                        "at.self(), saved.%s()"
                                                .formatted(receivedComponentName(role()))));
    }

    private String receiveMethod() {
        var cases = new ArrayList<String>();
        for (var message : messages.records()) {
            var calls = receiveCalls(message);
            if (!calls.isEmpty()) {
                cases.add(
                        "case %s it -> %s;"
                                .formatted(
                                        codecValues().shortName(message),
                                        String.join(" || ", calls)));
            }
        }
        if (cases.size() < messages.records().size() || cases.isEmpty()) {
            cases.add("default -> false;");
        }
        return """
        @Override
        protected boolean receive(%s source, %s message) {
        %s    return switch (message) {
        %s
            }%s;
        }\
        """
                .formatted(
                        types.runtime("HostId"),
                        root(),
                        storeReceivedPacket(),
                        Indent.allLines(8, String.join("\n", cases)),
                        inboxMessageTypes().isEmpty() ? "" : " || isRead");
    }

    /// Generates the statements that store a received packet in the host's inbox. A packet is
    /// stored only if some `ReadInbox` action reads its message type.
    private String storeReceivedPacket() {
        if (inboxMessageTypes().isEmpty()) {
            return "";
        }
        var isRead =
                inboxMessageTypes().stream()
                        .map(type ->
                                type.getSimpleName().equals(root())
                                        ? "true"
                                        : "message instanceof " + codecValues().shortName(type))
                        .collect(Collectors.joining(" || "));
        return """
            var isRead = %s;
            if (isRead) {
                received.add(packet(source, message));
            }
        """
                .formatted(isRead);
    }

    /// Generates a call of each `Receive` action that accepts the message type.
    private List<String> receiveCalls(Class<?> message) {
        return code.actions().stream()
                .filter(action -> Receive.class.isAssignableFrom(type(action).record()))
                .filter(action -> type(action).message().orElseThrow().isAssignableFrom(message))
                .map(action ->
                        actionLoops().callUntilAccepted(action, type(action), "packet(source, it)"))
                .toList();
    }

    private ActionLoops actionLoops() {
        return new ActionLoops(layout, instance, types);
    }

    private ActionType type(ActionText action) {
        return instance.model().action(action.action()).orElseThrow();
    }

    private String tryAllMethod() {
        var calls =
                code.actions().stream()
                        .filter(action -> !Receive.class.isAssignableFrom(type(action).record()))
                        .map(this::tryAction)
                        .toList();
        return "@Override\nprotected void tryAll() "
                + (calls.isEmpty() ? "{}" : Indent.braced(calls));
    }

    private String tryAction(ActionText action) {
        var inboxArgument =
                Optional.of(type(action))
                        .filter(each -> ReadInbox.class.isAssignableFrom(each.record()))
                        .flatMap(ActionType::message)
                        .map(type ->
                                "received.inbox(%s.class)"
                                        .formatted(codecValues().shortName(type)));
        return actionLoops().callForAllValues(action, type(action), inboxArgument);
    }

    private String accessorMethods() {
        var values =
                role().fields().stream()
                        .map(field -> "host." + HostFile.accessor(code, field) + "()")
                        .collect(Collectors.toCollection(ArrayList::new));
        if (!inboxMessageTypes().isEmpty()) {
            values.add("received.kept()");
        }
        return """
        @Override
        protected Object bounds() {
            return bounds;
        }

        @Override
        protected %s saved() {
            return new %s(%s);
        }\
        """
                .formatted(SAVED, SAVED, String.join(", ", values));
    }

    private String codecMethods() {
        return """
        @Override
        protected void write(@ByteWriter@ to, @Saved@ saved) {
            @Codec@.write@of@(to, saved);
        }

        @Override
        protected @Root@ decode(byte[] message) throws @MalformedMessageException@ {
            return @Codec@.decode(message);
        }

        @Override
        protected byte[] encode(@Message@ message) {
            return @Codec@.encode((@Root@) message);
        }\
        """
                .replace("@ByteWriter@", types.runtime("ByteWriter"))
                .replace("@MalformedMessageException@", types.runtime("MalformedMessageException"))
                .replace("@Message@", types.runtime("Message"))
                .replace("@Saved@", SAVED)
                .replace("@Codec@", CodecFile.name(layout))
                .replace("@Root@", root())
                .replace("@of@", CodecFile.stateMethodSuffix(role()));
    }
}
