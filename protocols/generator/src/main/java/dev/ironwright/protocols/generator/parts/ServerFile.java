package dev.ironwright.protocols.generator.parts;

import com.github.javaparser.ast.expr.ClassExpr;
import com.github.javaparser.ast.expr.MethodCallExpr;

import dev.ironwright.protocols.Clients;
import dev.ironwright.protocols.KeyValueService;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Programs;
import dev.ironwright.protocols.generator.source.Indent;
import dev.ironwright.protocols.generator.steps.Names;
import dev.ironwright.protocols.generator.steps.Role;
import dev.ironwright.protocols.generator.steps.TypeNames;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/// Generates the server's main class, through which the runtime creates and restores hosts.
record ServerFile(
        Layout layout, Messages messages, String title, Instance instance, TypeNames types) {

    private static final String RUNTIME = "dev.ironwright.runtime.";

    /// The JDK and runtime classes that the server class may import, by simple name.
    static final Map<String, String> IMPORTS =
            Map.ofEntries(
                    Map.entry("IOException", "java.io.IOException"),
                    Map.entry("List", "java.util.List"),
                    Map.entry("Map", "java.util.Map"),
                    Map.entry("Optional", "java.util.Optional"),
                    Map.entry("TreeMap", "java.util.TreeMap"),
                    Map.entry("TreeSet", "java.util.TreeSet"),
                    Map.entry("ClientSession", RUNTIME + "ClientSession"),
                    Map.entry("Host", RUNTIME + "Host"),
                    Map.entry("HostCode", RUNTIME + "HostCode"),
                    Map.entry("HostName", RUNTIME + "HostName"),
                    Map.entry("Server", RUNTIME + "Server"),
                    Map.entry("NumberedSession", RUNTIME + "NumberedSession"));

    static String name(Layout layout) {
        return layout.model().protocol().name() + "Server";
    }

    String text() {
        var members = new ArrayList<String>();
        members.add(parametersField());
        members.add(
                """
                /// Runs one host: `--host NAME --config FILE`.
                public static void main(String[] arguments) {
                    %s.main(new %s(), arguments);
                }\
                """
                        .formatted(runtimeClass("Server"), name(layout)));
        members.add(metadataMethods());
        members.add(ParameterMethods.text(layout.model().model().bounds()));
        Optional.ofNullable(layout.model().model().type().getAnnotation(KeyValueService.class))
                .ifPresent(service -> members.add(keyValueSettingMethod(service)));
        members.addAll(new ClientPolicyText(instance.setup(), settableBounds()).methods());
        members.add(hostFactoryMethods());
        members.add(boundsMethod());
        members.add(sessionMethod());
        return """
        /// The server's entry point. Creates and restores the protocol's hosts.
        public final class %s implements %s {

        %s
        }\
        """
                .formatted(
                        name(layout),
                        runtimeClass("HostCode"),
                        members.stream()
                                .map(each -> Indent.allLines(4, each))
                                .collect(Collectors.joining("\n\n")));
    }

    /// Returns the name of a runtime class, qualified if a model type has the same name.
    private String runtimeClass(String name) {
        return layout.model().type(name).isPresent() ? RUNTIME + name : name;
    }

    private Optional<Clients> clients() {
        return instance.setup().clients();
    }

    boolean isServer(Role role) {
        return !instance.setup().isOutside(role.state().type());
    }

    private List<Role> servers() {
        return layout.roles().stream().filter(this::isServer).toList();
    }

    private static String id(Role role) {
        return Names.decapitalized(role.state().name());
    }

    /// Finds the model bounds that set how many hosts a role has. Returns a map from the name
    /// of each such bound to its role.
    private Map<String, Role> hostCountBounds() {
        var counts = new HashMap<String, Role>();
        var bounds = layout.model().setup().getParameter(0).getNameAsString();
        for (var call : layout.model().setup().findAll(MethodCallExpr.class)) {
            if (call.getNameAsString().equals("hosts")
                    && call.getArguments().size() == 3
                    && call.getArgument(0) instanceof ClassExpr literal
                    && call.getArgument(1) instanceof MethodCallExpr count
                    && count.getScope().filter(s -> s.toString().equals(bounds)).isPresent()) {
                layout.roles().stream()
                        .filter(role -> role.state().name().equals(literal.getTypeAsString()))
                        .forEach(role -> counts.put(count.getNameAsString(), role));
            }
        }
        return counts;
    }

    private List<BoundsType.Bound> settableBounds() {
        var counts = hostCountBounds();
        return layout.model().model().bounds().configuration().stream()
                .filter(bound -> !counts.containsKey(bound.name()))
                .toList();
    }

    private String parametersField() {
        var values = layout.model().model().bounds().values(instance.bounds());
        var serverDefaults = layout.model().model().bounds().running();
        var texts =
                settableBounds().stream()
                        .map(bound ->
                                "\"%s=%s\""
                                        .formatted(
                                                bound.name(),
                                                serverDefaults.containsKey(bound.name())
                                                        ? serverDefaults.get(bound.name())
                                                        : setting(values, bound.name())))
                        .collect(Collectors.joining(", "));
        return "private static final %s PARAMETERS = %s.of(%s);"
                .formatted(types.runtime("Parameters"), types.runtime("Parameters"), texts);
    }

    private static String setting(Map<String, Object> values, String name) {
        return BoundsType.setting(Objects.requireNonNull(values.get(name)));
    }

    private String metadataMethods() {
        var network = instance.setup().network();
        var isReliable = network == Network.UNORDERED || network == Network.ORDERED;
        return """
        @Override
        public String protocol() {
            return "%s";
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
                        title,
                        servers().stream()
                                .map(role -> "\"" + id(role) + "\"")
                                .collect(Collectors.joining(", ")),
                        !isReliable || instance.setup().handlesRetries(),
                        network == Network.ORDERED || network == Network.ORDERED_LOSSY);
    }

    private static String keyValueSettingMethod(KeyValueService service) {
        return """
        @Override
        public Optional<String> keyValueSetting() {
            return Optional.of("%s");
        }\
        """
                .formatted(service.when());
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
                .replace("@Server@", name(layout))
                .replace("@HostId@", types.runtime("HostId"))
                .replace("@ByteReader@", types.runtime("ByteReader"))
                .replace("@MalformedMessageException@", types.runtime("MalformedMessageException"))
                .replace("@HostName@", runtimeClass("HostName"))
                .replace("@Host@", runtimeClass("Host"));
    }

    private String constructorCases(String arguments) {
        return servers().stream()
                .map(role ->
                        "case \"%s\" -> new %s(%s);"
                                .formatted(id(role), HostAdapterFile.name(role), arguments))
                .collect(Collectors.joining("\n"));
    }

    private String boundsMethod() {
        var counts = hostCountBounds();
        var values = layout.model().model().bounds().values(instance.bounds());
        var arguments = new ArrayList<String>();
        for (var bound : layout.model().model().bounds().configuration()) {
            var role = Optional.ofNullable(counts.get(bound.name()));
            arguments.add(
                    role.filter(this::isServer)
                            .map(it ->
                                    "%s.count(hosts, \"%s\")".formatted(parametersClass(), id(it)))
                            .or(() -> role.map(_ -> String.valueOf(values.get(bound.name()))))
                            .orElseGet(() -> readParameter(bound)));
        }
        return """
        private static %s bounds(List<%s> hosts, Map<String, String> parameters) {
            var given = PARAMETERS.with(parameters);
            return new %s(%s);
        }\
        """
                .formatted(
                        layout.model().bounds(),
                        runtimeClass("HostName"),
                        layout.model().bounds(),
                        String.join(", ", arguments));
    }

    private String parametersClass() {
        return types.runtime("Parameters");
    }

    private String readParameter(BoundsType.Bound bound) {
        return "given.%s(\"%s\", %s)"
                .formatted(bound.list() ? "list" : "one", bound.name(), parameterParser(bound));
    }

    private String parameterParser(BoundsType.Bound bound) {
        var type = bound.element();
        if (type == boolean.class || type == Boolean.class) {
            return parametersClass() + "::bool";
        }
        if (type == String.class) {
            return "text -> text";
        }
        if (type.isEnum()) {
            var name = layout.qualified(type).orElseThrow();
            return "%s.constant(%s.class)"
                    .formatted(parametersClass(), name.substring(layout.base().length() + 1));
        }
        return type == int.class || type == Integer.class
                ? "%s.int32(%s, %s)"
                        .formatted(
                                parametersClass(),
                                limitLiteral(bound.min()),
                                limitLiteral(bound.max()))
                : "%s.int64(%s, %s)"
                        .formatted(
                                parametersClass(),
                                limitLiteral(bound.min()),
                                limitLiteral(bound.max()));
    }

    private static String limitLiteral(long value) {
        if (value == Integer.MAX_VALUE || value == Integer.MIN_VALUE) {
            return value > 0 ? "Integer.MAX_VALUE" : "Integer.MIN_VALUE";
        }
        if (value == Long.MAX_VALUE || value == Long.MIN_VALUE) {
            return value > 0 ? "Long.MAX_VALUE" : "Long.MIN_VALUE";
        }
        return (int) value == value ? "" + value : value + "L";
    }

    private String sessionMethod() {
        return clients()
                .map(this::sessionMethod)
                .or(() -> instance.setup().programs().map(this::sessionMethod))
                .orElseGet(() ->
                        sessionMethod(
                                "throw new UnsupportedOperationException(\"the protocol serves no"
                                        + " clients\");"));
    }

    private String sessionMethod(Clients clients) {
        return sessionMethod(
                        "return new %s(hosts, new %s());"
                                .formatted(runtimeClass("NumberedSession"), "Wording"))
                + "\n\n"
                + new ClientCodecText(layout, messages, types, clients)
                        .text(runtimeClass("NumberedSession"));
    }

    private String sessionMethod(Programs programs) {
        return sessionMethod(
                """
                var servers = hosts.stream().map(@Server@::id).toList();
                    return new @ConversationSession@<>(
                            new @Conversation@(id(self), servers),
                        message -> @Codec@.encode(@Root@.class.cast(message)), @Codec@::decode);\
                """
                        .replace("@Server@", name(layout))
                        .replace("@ConversationSession@", types.runtime("ConversationSession"))
                        .replace("@Root@", messages.root())
                        .replace("@Conversation@", programs.conversation().getSimpleName())
                        .replace("@Codec@", CodecFile.name(layout)));
    }

    private String sessionMethod(String statement) {
        return """
        @Override
        public %s session(%s self, List<%s> hosts, Map<String, String> parameters) {
            %s
        }\
        """
                .formatted(
                        runtimeClass("ClientSession"),
                        runtimeClass("HostName"),
                        runtimeClass("HostName"),
                        statement);
    }
}
