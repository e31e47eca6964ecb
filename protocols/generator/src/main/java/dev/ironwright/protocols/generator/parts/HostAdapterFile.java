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
        ProjectLayout layout,
        MessageTypes messageTypes,
        HostCode hostCode,
        Instance instance,
        TypeNames typeNames) {

    static String className(Role role) {
        return "Running" + role.host();
    }

    /// The name of the nested record that holds the persistent state.
    static final String SAVED_RECORD_NAME = "Saved";

    String classCode() {
        var memberTexts = new ArrayList<String>();
        memberTexts.add(fieldDeclarations());
        memberTexts.add(savedStateRecordCode());
        memberTexts.add(initialStateConstructor());
        memberTexts.add(restoringConstructor());
        memberTexts.add(new RequestFilterText(layout, messageTypes, instance.setup()).methodCode());
        memberTexts.add(receiveMethodCode());
        memberTexts.add(tryAllMethodCode());
        callMethodCode().ifPresent(memberTexts::add);
        memberTexts.add(rollBackMethodCode());
        memberTexts.add(accessorMethods());
        memberTexts.add(codecMethods());
        ReplicaViewText.membersCodeFor(this).ifPresent(memberTexts::add);
        return """
        /// Adapts [%s] to the server runtime.
        final class %s extends %s<%s, %s.%s> {

        %s
        }\
        """
                .formatted(
                        role().host(),
                        className(role()),
                        typeNames.runtime("AbstractHost"),
                        messageTypeName(),
                        className(role()),
                        SAVED_RECORD_NAME,
                        memberTexts.stream()
                                .map(memberText -> Indent.allLines(4, memberText))
                                .collect(Collectors.joining("\n\n"))
                                .replace("@Bounds@", boundsTypeName()));
    }

    private String fieldDeclarations() {
        var receivedPacketsField =
                inboxMessageTypes().isEmpty()
                        ? ""
                        : "\nprivate %s<%s> received;"
                                .formatted(receivedPacketsClassName(), messageTypeName());
        return "private final Local at;\nprivate final @Bounds@ bounds;\nprivate %s host;%s"
                .formatted(role().host(), receivedPacketsField);
    }

    /// Returns the message types that `ReadInbox` actions read.
    List<Class<?>> inboxMessageTypes() {
        return hostCode.actions().stream()
                .map(this::actionTypeOf)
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
    String receivedPacketsClassName() {
        return typeNames.runtime("Received");
    }

    Role role() {
        return hostCode.role();
    }

    private String boundsTypeName() {
        return layout.modelSource().bounds();
    }

    private String messageTypeName() {
        return messageTypes.isEmpty()
                ? typeNames.runtime("Message")
                : messageTypes.rootInterfaceName();
    }

    /// Returns the type and name of each component of the state.
    List<String> stateComponents() {
        var componentDeclarations = new ArrayList<String>();
        if (role().hasFields()) {
            for (var component : Records.components(role().state().type())) {
                var typeName =
                        codecExpressions()
                                .genericTypeName(TypeToken.of(component.getGenericType()));
                componentDeclarations.add(typeName + " " + component.getName());
            }
        } else {
            componentDeclarations.add(role().state().name() + " " + role().whole());
        }
        return componentDeclarations;
    }

    private String savedStateRecordCode() {
        var componentDeclarations = new ArrayList<>(stateComponents());
        if (!inboxMessageTypes().isEmpty()) {
            componentDeclarations.add(
                    "%s.Kept<%s> %s"
                            .formatted(
                                    receivedPacketsClassName(),
                                    messageTypeName(),
                                    receivedComponentName(role())));
        }
        return "/// The host's persistent state.\nrecord %s(%s) {}"
                .formatted(SAVED_RECORD_NAME, String.join(", ", componentDeclarations));
    }

    /// Returns a [CodecExpressions] that formats the names of model types for use outside the
    /// generated host classes.
    CodecExpressions codecExpressions() {
        return new CodecExpressions(layout, messageTypes, CodecFile.className(layout), "");
    }

    private String initialStateConstructor() {
        var arguments =
                hostCode.start().parameters().stream()
                        .map(StartText.Given::type)
                        .map(this::argumentForType)
                        .collect(Collectors.joining(", "));
        return """
        /// Creates a host in its initial state.
        %s(Local at, @Bounds@ bounds) {
            super(at.self());
            this.at = at;
            this.bounds = bounds;
            this.host = %s.%s(%s);%s
        }\
        """
                .formatted(
                        className(role()),
                        role().host(),
                        hostCode.start().name(),
                        arguments,
                        inboxMessageTypes().isEmpty() ? "" : receivedFieldInitializer("at.self()"));
    }

    private String receivedFieldInitializer(String arguments) {
        return "\n    this.received = new %s<>(%s);"
                .formatted(receivedPacketsClassName(), arguments);
    }

    private String argumentForType(String typeName) {
        if (typeName.equals("Local")) {
            return "at";
        }
        if (typeName.equals(typeNames.runtime("Outbox"))) {
            return "out";
        }
        return typeName.equals(typeNames.runtime("Choice")) ? "choice" : "bounds";
    }

    /// Returns the statements that take the host's state from the variable `saved`.
    private String restoringStatements() {
        var arguments = new ArrayList<>(List.of("at"));
        if (hostCode.sends()) {
            arguments.add("out");
        }
        if (role().readsBounds(layout.modelSource())) {
            arguments.add("bounds");
        }
        role().fields().forEach(fieldName -> arguments.add("saved." + fieldName + "()"));
        var inboxArguments = "at.self(), saved.%s()".formatted(receivedComponentName(role()));
        return "this.host = new %s(%s);%s"
                .formatted(
                        role().host(),
                        String.join(", ", arguments),
                        inboxMessageTypes().isEmpty()
                                ? ""
                                : receivedFieldInitializer(inboxArguments));
    }

    private String rollBackMethodCode() {
        return """
        @Override
        protected boolean rollBack(%s saved) {
            %s
            return true;
        }\
        """
                .formatted(SAVED_RECORD_NAME, restoringStatements());
    }

    private String restoringConstructor() {
        return """
        /// Restores a host from a snapshot.
        %s(Local at, @Bounds@ bounds, %s from) throws %s {
            super(at.self(), from);
            this.at = at;
            this.bounds = bounds;
            var saved = %s.read%s(from, new %s(at, bounds).saved());
            from.end();
            %s
        }\
        """
                .formatted(
                        className(role()),
                        typeNames.runtime("ByteReader"),
                        typeNames.runtime("MalformedMessageException"),
                        CodecFile.className(layout),
                        CodecFile.stateMethodSuffix(role()),
                        className(role()),
                        restoringStatements());
    }

    private String receiveMethodCode() {
        var switchCases = new ArrayList<String>();
        for (var messageType : messageTypes.concreteTypes()) {
            var actionCalls = receiveCalls(messageType);
            if (!actionCalls.isEmpty()) {
                switchCases.add(
                        "case %s it -> %s;"
                                .formatted(
                                        codecExpressions().shortClassName(messageType),
                                        String.join(" || ", actionCalls)));
            }
        }
        if (switchCases.size() < messageTypes.concreteTypes().size() || switchCases.isEmpty()) {
            switchCases.add("default -> false;");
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
                        typeNames.runtime("HostId"),
                        messageTypeName(),
                        storeReceivedPacketCode(),
                        Indent.allLines(8, String.join("\n", switchCases)),
                        inboxMessageTypes().isEmpty() ? "" : " || isRead");
    }

    /// Generates the statements that store a received packet in the host's inbox. The packet
    /// is stored only if one of the host's actions reads messages of that type from the inbox.
    private String storeReceivedPacketCode() {
        if (inboxMessageTypes().isEmpty()) {
            return "";
        }
        var isReadCondition =
                inboxMessageTypes().stream()
                        .map(messageType ->
                                messageType.getSimpleName().equals(messageTypeName())
                                        ? "true"
                                        : "message instanceof "
                                                + codecExpressions().shortClassName(messageType))
                        .collect(Collectors.joining(" || "));
        return """
            var isRead = %s;
            if (isRead) {
                received.add(packet(source, message));
            }
        """
                .formatted(isReadCondition);
    }

    /// Generates a call of each of the host's actions that handles received messages of the
    /// given type.
    private List<String> receiveCalls(Class<?> messageType) {
        return hostCode.actions().stream()
                .filter(action -> Receive.class.isAssignableFrom(actionTypeOf(action).record()))
                .filter(action ->
                        actionTypeOf(action).message().orElseThrow().isAssignableFrom(messageType))
                .map(action ->
                        actionCallGenerator()
                                .callUntilAccepted(
                                        action, actionTypeOf(action), "packet(source, it)"))
                .toList();
    }

    private ActionCallGenerator actionCallGenerator() {
        return new ActionCallGenerator(layout, instance, typeNames);
    }

    private ActionType actionTypeOf(ActionText action) {
        return instance.model().action(action.action()).orElseThrow();
    }

    private String tryAllMethodCode() {
        var actionCalls =
                hostCode.actions().stream()
                        .filter(action ->
                                !Receive.class.isAssignableFrom(actionTypeOf(action).record()))
                        .filter(action -> !ApplicationAction.is(actionTypeOf(action)))
                        .map(this::tryActionCode)
                        .toList();
        return "@Override\nprotected void tryAll() "
                + (actionCalls.isEmpty() ? "{}" : Indent.braced(actionCalls));
    }

    private String tryActionCode(ActionText action) {
        var inboxArgument =
                Optional.of(actionTypeOf(action))
                        .filter(actionType -> ReadInbox.class.isAssignableFrom(actionType.record()))
                        .flatMap(ActionType::message)
                        .map(messageType ->
                                "received.inbox(%s.class)"
                                        .formatted(codecExpressions().shortClassName(messageType)));
        var calls =
                actionCallGenerator().callForAllValues(action, actionTypeOf(action), inboxArgument);
        // Every action is guarded, so that a journal can be replayed after timers have changed.
        return "if (isDue(\"%s\")) %s"
                .formatted(actionTypeOf(action).name(), Indent.braced(List.of(calls)));
    }

    /// Returns the role's actions that the embedding application triggers.
    List<ApplicationAction> applicationActions() {
        return hostCode.actions().stream()
                .filter(action -> ApplicationAction.is(actionTypeOf(action)))
                .map(action ->
                        actionCallGenerator().applicationAction(action, actionTypeOf(action)))
                .toList();
    }

    private Optional<String> callMethodCode() {
        var cases = new StringBuilder();
        for (var action : applicationActions()) {
            var body = Indent.braced(actionCallGenerator().callWithArguments(action));
            cases.append("case \"%s\" -> %s\n".formatted(action.type().name(), body));
        }
        if (cases.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                """
                @Override
                protected %s call(String action, %s from) throws %s {
                    return switch (action) {
                %s
                    };
                }\
                """
                        .formatted(
                                typeNames.runtime("Step"),
                                typeNames.runtime("ByteReader"),
                                typeNames.runtime("MalformedMessageException"),
                                Indent.allLines(
                                        8, cases + "default -> super.call(action, from);")));
    }

    private String accessorMethods() {
        var stateExpressions =
                role().fields().stream()
                        .map(fieldName ->
                                "host." + HostFile.accessorName(hostCode, fieldName) + "()")
                        .collect(Collectors.toCollection(ArrayList::new));
        if (!inboxMessageTypes().isEmpty()) {
            stateExpressions.add("received.kept()");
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
                .formatted(
                        SAVED_RECORD_NAME, SAVED_RECORD_NAME, String.join(", ", stateExpressions));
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
                .replace("@ByteWriter@", typeNames.runtime("ByteWriter"))
                .replace(
                        "@MalformedMessageException@",
                        typeNames.runtime("MalformedMessageException"))
                .replace("@Message@", typeNames.runtime("Message"))
                .replace("@Saved@", SAVED_RECORD_NAME)
                .replace("@Codec@", CodecFile.className(layout))
                .replace("@Root@", messageTypeName())
                .replace("@of@", CodecFile.stateMethodSuffix(role()));
    }
}
