package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.Clients;
import dev.ironwright.protocols.ConnectionReset;
import dev.ironwright.protocols.KeyValueService;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Programs;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.Escapes;
import dev.ironwright.protocols.generator.source.Indent;
import dev.ironwright.protocols.generator.steps.HostsCall;
import dev.ironwright.protocols.generator.steps.Names;
import dev.ironwright.protocols.generator.steps.Role;
import dev.ironwright.protocols.generator.steps.TypeNames;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.RepeatedRequests;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/// Generates the server's main class, through which the runtime creates and restores hosts.
record ServerMainFile(
        ProjectLayout layout,
        MessageTypes messageTypes,
        String modelTitle,
        Instance instance,
        TypeNames typeNames) {

    /// The JDK and runtime classes that the server, client and node classes may import.
    static final Map<String, String> IMPORTS_BY_SIMPLE_NAME = LibraryNames.BY_SIMPLE_NAME;

    static String className(ProjectLayout layout) {
        var name = layout.modelSource().protocol().name();
        var usedNames =
                layout.modelSource().types().stream()
                        .map(Declared::name)
                        .collect(Collectors.toSet());
        return Names.pick(usedNames, name + "Server", name + "MainServer");
    }

    String classCode() {
        var memberTexts = new ArrayList<String>();
        memberTexts.add(parametersFieldCode());
        memberTexts.add(
                """
                /// Runs one host: `--host NAME --config FILE`.
                public static void main(String[] arguments) {
                    %s.main(new %s(), arguments);
                }\
                """
                        .formatted(runtimeClassName("Server"), className(layout)));
        memberTexts.add(metadataMethods());
        TimersText.methodCode(instance, runtimeClassName("ActionTimer"))
                .ifPresent(memberTexts::add);
        TimersText.faultsMethodCode(instance).ifPresent(memberTexts::add);
        memberTexts.addAll(
                new ClockText(layout.modelSource(), instance).methodsCode(defaults().keySet()));
        memberTexts.add(ParameterMethodsText.methodsCode(layout.modelSource().model().bounds()));
        Optional.ofNullable(
                        layout.modelSource().model().type().getAnnotation(KeyValueService.class))
                .ifPresent(service -> memberTexts.add(keyValueMethods(service)));
        CompatibleCodeText.methodCode(layout.modelSource().model().type())
                .ifPresent(memberTexts::add);
        memberTexts.addAll(
                new ClientPolicyText(instance.setup(), settableBounds()).overrideMethods());
        repeatsRequestMethodCode().ifPresent(memberTexts::add);
        memberTexts.addAll(resetMethodsCode());
        memberTexts.add(hostFactoryMethods());
        memberTexts.add(boundsMethodCode());
        memberTexts.add(canonicalParameterMethodCode());
        memberTexts.add(sessionMethodCode());
        return """
        /// The server's entry point. Creates and restores the protocol's hosts.
        public final class %s implements %s {

        %s
        }\
        """
                .formatted(
                        className(layout),
                        runtimeClassName("HostCode"),
                        memberTexts.stream()
                                .map(memberText -> Indent.allLines(4, memberText))
                                .collect(Collectors.joining("\n\n")));
    }

    /// Returns the name of a runtime class, qualified if a model type has the same name.
    private String runtimeClassName(String simpleName) {
        return layout.modelSource().isTopLevelName(simpleName)
                ? "dev.ironwright.runtime." + simpleName
                : simpleName;
    }

    private Optional<Clients> clientSpec() {
        return instance.setup().clients();
    }

    boolean isServerRole(Role role) {
        return !instance.setup().isOutside(role.state().type());
    }

    private List<Role> serverRoles() {
        return layout.roles().stream().filter(this::isServerRole).toList();
    }

    static String roleName(Role role) {
        return Names.decapitalized(role.state().name());
    }

    /// Finds the model parameters that set the number of hosts in a role. Returns a map from
    /// each such parameter's name to that role.
    private Map<String, Role> hostCountBounds() {
        var rolesByCountBound = new HashMap<String, Role>();
        for (var role : layout.roles()) {
            HostsCall.of(layout.modelSource(), role)
                    .forEach(call ->
                            call.countBound()
                                    .ifPresent(bound -> rolesByCountBound.put(bound, role)));
        }
        return rolesByCountBound;
    }

    private List<BoundsType.Bound> settableBounds() {
        var rolesByCountBound = hostCountBounds();
        return layout.modelSource().model().bounds().configuration().stream()
                .filter(bound -> !rolesByCountBound.containsKey(bound.name()))
                .toList();
    }

    /// Returns the default of each parameter that a configuration may set.
    Map<String, String> defaults() {
        var boundValues = layout.modelSource().model().bounds().values(instance.bounds());
        var serverDefaults = layout.modelSource().model().bounds().running();
        var defaults = new LinkedHashMap<String, String>();
        for (var bound : settableBounds()) {
            defaults.put(
                    bound.name(),
                    serverDefaults.getOrDefault(
                            bound.name(), formatSetting(boundValues, bound.name())));
        }
        return defaults;
    }

    /// [ServerSettingsText] relies on these being the first string literals of the class.
    private String parametersFieldCode() {
        var defaultsText = String.join(", ", ServerSettingsText.literalsOf(defaults()));
        return "private static final %s PARAMETERS = %s.of(%s);"
                .formatted(
                        typeNames.runtime("Parameters"),
                        typeNames.runtime("Parameters"),
                        defaultsText);
    }

    private static String formatSetting(Map<String, Object> boundValues, String boundName) {
        return BoundsType.setting(Objects.requireNonNull(boundValues.get(boundName)));
    }

    private String metadataMethods() {

        return """
        @Override
        public String protocol() {
            return %s;
        }

        @Override
        public List<String> serverRoles() {
            return List.of(%s);
        }

        @Override
        public Map<String, String> parameters() {
            return PARAMETERS.texts();
        }

        @Override
        public boolean toleratesLoss() {
            return %s;
        }

        @Override
        public boolean ordered() {
            return %s;
        }\
        """
                .formatted(
                        Escapes.literal(modelTitle),
                        serverRoles().stream()
                                .map(role -> "\"" + roleName(role) + "\"")
                                .collect(Collectors.joining(", ")),
                        instance.setup().toleratesLoss(),
                        instance.setup().network().ordered());
    }

    /// The code digest omits this method. It must have no lambda, which the digest would cover.
    private Optional<String> repeatsRequestMethodCode() {
        var condition =
                messageTypes.concreteTypes().stream()
                        .filter(RepeatedRequests.of(instance)::contains)
                        .map(type -> "decoded instanceof " + layout.shortName(type))
                        .collect(Collectors.joining(" || "));
        if (condition.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                """
                @Override
                public boolean repeatsRequest(byte[] message) {
                    try {
                        Object decoded = %s.decode(message);
                        return %s;
                    } catch (%s _) {
                        return false;
                    }
                }\
                """
                        .formatted(
                                CodecFile.className(layout),
                                condition,
                                typeNames.runtime("MalformedMessageException")));
    }

    private static String keyValueMethods(KeyValueService service) {
        return """
        @Override
        public Optional<String> keyValueSetting() {
            return Optional.of("%s");
        }

        @Override
        public boolean supportsKeyValueTransactions() {
            return %s;
        }\
        """
                .formatted(service.when(), service.transactions());
    }

    private String hostFactoryMethods() {
        return """
        @Override
        public @Host@ start(@HostName@ self, List<@HostName@> hosts, Map<String, String> parameters) {
            var at = local(self, hosts);
            var bounds = bounds(hosts, parameters);
            return switch (self.role()) {
        @starts@
                default -> throw new IllegalArgumentException("unknown role of host " + self);
            };
        }

        @Override
        public @Host@ restore(
                @HostName@ self,
                List<@HostName@> hosts,
                Map<String, String> parameters,
                byte[] state)
                throws IOException {
            return read(self, hosts, parameters, @ByteReader@.ofAny(state));
        }

        @Override
        public @Host@ restoreSnapshot(@HostName@ self, List<@HostName@> hosts, Map<String, String> parameters, byte[] state) throws IOException {
            return read(self, hosts, parameters, @ByteReader@.ofSnapshot(state));
        }

        private static @Host@ read(@HostName@ self, List<@HostName@> hosts, Map<String, String> parameters, @ByteReader@ from) throws IOException {
            var at = local(self, hosts);
            var bounds = bounds(hosts, parameters);
            try {
                return switch (self.role()) {
        @restores@
                    default -> throw new IllegalArgumentException("unknown role of host " + self);
                };
            } catch (@MalformedMessageException@ e) {
                throw new IOException("cannot restore the state of " + self + ": " + e.getMessage(), e);
            }
        }

        private static Local local(@HostName@ self, List<@HostName@> hosts) {
            return new Local(id(self), hosts.stream().map(@Server@::id).toList());
        }

        private static @HostId@ id(@HostName@ name) {
            return new @HostId@(name.role(), name.index());
        }\
        """
                .replace("@starts@", Indent.allLines(8, constructorCases("at, bounds")))
                .replace("@restores@", Indent.allLines(12, constructorCases("at, bounds, from")))
                .replace("@Server@", className(layout))
                .replace("@HostId@", typeNames.runtime("HostId"))
                .replace("@ByteReader@", typeNames.runtime("ByteReader"))
                .replace(
                        "@MalformedMessageException@",
                        typeNames.runtime("MalformedMessageException"))
                .replace("@HostName@", runtimeClassName("HostName"))
                .replace("@Host@", runtimeClassName("Host"));
    }

    private String constructorCases(String arguments) {
        return serverRoles().stream()
                .map(role ->
                        "case \"%s\" -> new %s(%s);"
                                .formatted(
                                        roleName(role), HostAdapterFile.className(role), arguments))
                .collect(Collectors.joining("\n"));
    }

    private String boundsMethodCode() {
        var rolesByCountBound = hostCountBounds();
        var boundValues = layout.modelSource().model().bounds().values(instance.bounds());
        var arguments = new ArrayList<String>();
        for (var bound : layout.modelSource().model().bounds().configuration()) {
            var role = Optional.ofNullable(rolesByCountBound.get(bound.name()));
            arguments.add(
                    role.filter(this::isServerRole)
                            .map(it ->
                                    "%s.count(hosts, \"%s\")"
                                            .formatted(parametersClassName(), roleName(it)))
                            .or(() -> role.map(_ -> String.valueOf(boundValues.get(bound.name()))))
                            .orElseGet(() -> readParameterExpression(bound)));
        }
        return """
        private static %s bounds(List<%s> hosts, Map<String, String> parameters) {
            var given = PARAMETERS.with(parameters);
            return new %s(%s);
        }\
        """
                .formatted(
                        layout.modelSource().bounds(),
                        runtimeClassName("HostName"),
                        layout.modelSource().bounds(),
                        String.join(", ", arguments));
    }

    /// The code digest omits this method. It must have no lambda, which the digest would cover.
    private String canonicalParameterMethodCode() {
        var cases = new StringBuilder();
        for (var bound : settableBounds()) {
            var parser =
                    bound.element() == String.class ? "String::strip" : parserExpression(bound);
            cases.append(
                    "        case \"%s\" -> %s.canonical(text, %s, %s);\n"
                            .formatted(bound.name(), parametersClassName(), bound.list(), parser));
        }
        return """
        @Override
        public String canonicalParameter(String name, String text) {
            return switch (name) {
        %s        default -> text;
            };
        }\
        """
                .formatted(cases);
    }

    private String parametersClassName() {
        return typeNames.runtime("Parameters");
    }

    private String readParameterExpression(BoundsType.Bound bound) {
        return "given.%s(\"%s\", %s)"
                .formatted(bound.list() ? "list" : "one", bound.name(), parserExpression(bound));
    }

    private String parserExpression(BoundsType.Bound bound) {
        var type = bound.element();
        if (type == boolean.class || type == Boolean.class) {
            return parametersClassName() + "::bool";
        }
        if (type == String.class) {
            return "text -> text";
        }
        if (type.isEnum()) {
            return "%s.constant(%s.class)"
                    .formatted(parametersClassName(), layout.relativeName(type));
        }
        return type == int.class || type == Integer.class
                ? "%s.int32(%s, %s)"
                        .formatted(
                                parametersClassName(),
                                rangeLimitLiteral(bound.min()),
                                rangeLimitLiteral(bound.max()))
                : "%s.int64(%s, %s)"
                        .formatted(
                                parametersClassName(),
                                rangeLimitLiteral(bound.min()),
                                rangeLimitLiteral(bound.max()));
    }

    private static String rangeLimitLiteral(long value) {
        if (value == Integer.MAX_VALUE || value == Integer.MIN_VALUE) {
            return value > 0 ? "Integer.MAX_VALUE" : "Integer.MIN_VALUE";
        }
        if (value == Long.MAX_VALUE || value == Long.MIN_VALUE) {
            return value > 0 ? "Long.MAX_VALUE" : "Long.MIN_VALUE";
        }
        return (int) value == value ? "" + value : value + "L";
    }

    private String sessionMethodCode() {
        return clientSpec()
                .map(this::sessionMethodCode)
                .or(() -> instance.setup().programs().map(this::sessionMethodCode))
                .orElseGet(() ->
                        sessionMethodCode(
                                "throw new UnsupportedOperationException(\"the protocol serves no"
                                        + " clients\");"));
    }

    private String sessionMethodCode(Clients clientSpec) {
        var messages = new ClientMessages(clientSpec);
        if (!messages.isText()) {
            messages.checkNumbers();
            return sessionMethodCode(
                    "return new %s(hosts, new %s<%s>(%s.class, %s.class, %6$s::encode, %6$s::decode));"
                            .formatted(
                                    runtimeClassName("NumberedSession"),
                                    runtimeClassName("RecordWording"),
                                    messageTypes.rootInterfaceName(),
                                    layout.shortName(clientSpec.request()),
                                    layout.shortName(clientSpec.reply()),
                                    CodecFile.className(layout)));
        }
        return sessionMethodCode(
                        "return new %s(hosts, new %s());"
                                .formatted(runtimeClassName("NumberedSession"), "Wording"))
                + "\n\n"
                + new ClientCodecText(layout, messageTypes, typeNames, clientSpec)
                        .adapterClassCode(runtimeClassName("NumberedSession"));
    }

    private String sessionMethodCode(Programs clientPrograms) {
        return sessionMethodCode(
                """
                var servers = hosts.stream().map(@Server@::id).toList();
                    return new @ConversationSession@<>(
                            new @Conversation@(id(self), servers),
                        message -> @Codec@.encode(@Root@.class.cast(message)), @Codec@::decode);\
                """
                        .replace("@Server@", className(layout))
                        .replace("@ConversationSession@", typeNames.runtime("ConversationSession"))
                        .replace("@Root@", messageTypes.rootInterfaceName())
                        .replace("@Conversation@", layout.shortName(clientPrograms.conversation()))
                        .replace("@Codec@", CodecFile.className(layout)));
    }

    private String sessionMethodCode(String methodBody) {
        return """
        @Override
        public %s session(%s self, List<%s> hosts, Map<String, String> parameters) {
            %s
        }\
        """
                .formatted(
                        runtimeClassName("ClientSession"),
                        runtimeClassName("HostName"),
                        runtimeClassName("HostName"),
                        methodBody);
    }

    private List<String> resetMethodsCode() {
        if (instance.setup().network() != Network.CONNECTIONS) {
            return List.of();
        }
        var declaration = "@Override\npublic boolean resetsConnections() {\n    return true;\n}";
        var condition =
                serverRoles().stream()
                        .filter(this::receivesResets)
                        .map(role -> "role.equals(\"%s\")".formatted(roleName(role)))
                        .collect(Collectors.joining(" || "));
        if (condition.isEmpty()) {
            return List.of(declaration);
        }
        return List.of(
                declaration,
                """
                @Override
                public %1$s<byte[]> connectionReset(String role) {
                    return %2$s
                            ? %1$s.of(%3$s.encode(new ConnectionReset()))
                            : %1$s.empty();
                }\
                """
                        .formatted(
                                layout.javaUtilName("Optional"),
                                condition,
                                CodecFile.className(layout)));
    }

    private boolean receivesResets(Role role) {
        return instance.model().actions().stream()
                .filter(it ->
                        it.state().isAssignableFrom(role.state().type())
                                && Receive.class.isAssignableFrom(it.record()))
                .anyMatch(it -> it.message().orElseThrow().isAssignableFrom(ConnectionReset.class));
    }
}
