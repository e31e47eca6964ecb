package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.Replicated;
import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.Indent;
import dev.ironwright.protocols.generator.steps.Names;
import dev.ironwright.protocols.generator.steps.Role;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Generates the class that starts a server of one role inside an application.
///
/// The server class must not refer to it, or it would become part of the code digest. Released
/// digests may cover it, so a change to its code can make a server reject their journals.
record NodeFile(HostAdapterFile adapter) {

    private static final Set<String> METHOD_NAMES =
            Set.of(
                    "start",
                    "state",
                    "stateOf",
                    "termOf",
                    "onChange",
                    "leadership",
                    "leadershipOf",
                    "onLeadership",
                    "call",
                    "failure",
                    "keepOpenAtExit",
                    "close");

    private static final String CLASS_TEMPLATE =
            """
            /// Runs one `{role}` server inside an application. It is thread-safe.
            ///
            /// Each listener has its own thread. It gets the current value and then later ones, and skips
            /// to the latest if it is slow. What it throws is logged.
            public final class {Class} implements AutoCloseable {
                private final @EmbeddedNode@<{State}> node;

                /// A durable state of the node. Other nodes may have a later one.
                public record {State}({components}) {}

                private {Class}(@EmbeddedNode@<{State}> node) {
                    this.node = {node};
                }

                /// Recovers and starts a server, such as `{role}0`. It logs to standard error.
                public static {Class} start(@Path@ configFile, String host) throws @BadConfigurationException@, @IOException@ {
                    return start(configFile, host, @System@.err::println);
                }

                /// Recovers and starts a server. The log runs on the node's thread, and must not block.
                public static {Class} start(@Path@ configFile, String host, @Consumer@<String> log) throws @BadConfigurationException@, @IOException@ {
                    var view = new @EmbeddedNode@.View<>(new {Server}(), "{role}", {Class}::stateOf, {termOf});
                    return new {Class}(@EmbeddedNode@.start({view}, configFile, host, log));
                }

                /// Returns the latest durable state, which is unmodifiable.
                public {State} state() {
                    return node.state();
                }

                /// Adds a listener for durable changes of the state.
                public @EmbeddedNode@.Subscription onChange(@Consumer@<{State}> listener) {
                    return node.onChange(listener);
                }
            {members}
                /// Returns a future that completes with the cause if the node stops on a fatal error.
                public @CompletableFuture@<@Throwable@> failure() {
                    return node.failure();
                }

                /// Leaves it to your own shutdown hook to close the node. Otherwise the JVM's shutdown
                /// closes it after a second without requests or calls, or after five seconds.
                public void keepOpenAtExit() {
                    node.keepOpenAtExit();
                }

                /// Stops the node and writes a snapshot.
                @Override
                public void close() throws @IOException@ {
                    node.close();
                }

                private static {State} stateOf(@Host@ host) {
                    var saved = (({Adapter}) host).saved();
                    return new {State}({saved});
                }
            }\
            """;

    private static final String LEADERSHIP_TEMPLATE =
            """
            /// Whether the node leads a responsive majority. This can be stale: another node may
            /// already lead.
            /// {fencing}
            public record {Leadership}(boolean isLeader{termComponent}) {}

            /// Returns the latest leadership, which can be stale.
            public {Leadership} leadership() {
                return leadershipOf(node.leadership());
            }

            /// Adds a listener for changes of leadership. A node that stops is not the leader.
            public @EmbeddedNode@.Subscription onLeadership(@Consumer@<{Leadership}> listener) {
                return node.onLeadership(it -> listener.accept(leadershipOf(it)));
            }

            private static {Leadership} leadershipOf(@EmbeddedNode@.Leadership it) {
                return new {Leadership}(it.isLeader(){termArgument});
            }
            """;

    private static final String HEALTH_METHOD =
            """
            /// Returns whether the node is part of a serving cluster, and otherwise why not.
            public @EmbeddedNode@.Health health() {
                return node.health();
            }
            """;

    /// A library's record of leadership was released without a term, and keeps its components.
    private static final String LIBRARY_TERM_METHOD =
            """
            /// Returns the term for fencing, if this node leads.
            public java.util.OptionalLong leaderTerm() {
                var it = node.leadership();
                return it.isLeader() ? java.util.OptionalLong.of(it.term()) : java.util.OptionalLong.empty();
            }
            """;

    private static final String LIBRARY_MOVE_METHOD =
            """
            /// Moves the key-value store to the servers of another configuration, as the command
            /// `move` does.
            public void moveTo(@Path@ configFile) throws @BadConfigurationException@, @IOException@, java.lang.InterruptedException {
                node.moveTo(configFile);
            }
            """;

    private static final String CALL_METHOD =
            """
            private @CompletableFuture@<@Step@> call(byte[] action) {
                return node.call(action).thenApply(reason -> reason.map(@Step@::skipped).orElseGet(@Step@::taken));
            }
            """;

    /// Returns the class's name, which has the role's name if servers have several roles.
    String className() {
        var setup = adapter.instance().setup();
        var roles = setup.roles().stream().filter(it -> !setup.isOutside(it.state()));
        var prefix =
                layout().modelSource().protocol().name()
                        + (roles.count() > 1 ? role().state().name() : "");
        return Names.pick(typeNames(), prefix + "Node", prefix + "EmbeddedNode");
    }

    /// Returns the name of the node's method that triggers an action.
    static String methodName(ApplicationAction action) {
        var name = action.text().name();
        return METHOD_NAMES.contains(name) ? name + "Step" : name;
    }

    private ProjectLayout layout() {
        return adapter.layout();
    }

    private Role role() {
        return adapter.role();
    }

    private Set<String> typeNames() {
        return layout().modelSource().types().stream()
                .map(Declared::name)
                .collect(Collectors.toSet());
    }

    String classCode() {
        var members = new ArrayList<String>();
        rules().ifPresent(_ -> members.add(leadershipMembers()));
        rules().filter(_ -> hasTerm()).ifPresent(rules -> members.add(termMethod(rules)));
        var service = LibraryFiles.of(adapter).map(LibraryFiles::serviceName);
        service.ifPresent(_ -> members.addAll(List.of(LIBRARY_TERM_METHOD, LIBRARY_MOVE_METHOD)));
        // An action keeps this name, because applications already call it.
        if (adapter.applicationActions().stream()
                .noneMatch(it -> methodName(it).equals("health"))) {
            members.add(HEALTH_METHOD);
        }

        adapter.applicationActions().forEach(action -> members.add(actionMethod(action)));
        if (!adapter.applicationActions().isEmpty()) {
            members.add(CALL_METHOD);
        }
        var membersCode =
                members.stream()
                        .map(member -> "\n" + Indent.allLines(4, member.stripTrailing()) + "\n")
                        .collect(Collectors.joining());
        var savedValues = role().fields().stream().map("saved.%s()"::formatted).toList();
        var code =
                CLASS_TEMPLATE
                        .replace("{members}", membersCode)
                        .replace(
                                "{node}",
                                service.map("%s.forLibrary(node)"::formatted).orElse("node"))
                        .replace(
                                "{view}",
                                service.map("%s.forLibrary(view)"::formatted).orElse("view"))
                        .replace("{termOf}", hasTerm() ? "{Class}::termOf" : "_ -> 0")
                        .replace("{Class}", className())
                        .replace("{State}", Names.pick(typeNames(), "State", "Snapshot"))
                        .replace("{components}", String.join(", ", adapter.stateComponents()))
                        .replace("{saved}", String.join(", ", savedValues))
                        .replace("{role}", Names.decapitalized(role().state().name()))
                        .replace("{Adapter}", HostAdapterFile.className(role()))
                        .replace("{Server}", ServerMainFile.className(layout()));
        return LibraryNames.fill(code, layout(), adapter.typeNames());
    }

    /// Returns the class that [Replicated] names, if this is the replicated role.
    private Optional<Class<?>> rules() {
        var instance = adapter.instance();
        return Optional.ofNullable(instance.model().type().getAnnotation(Replicated.class))
                .filter(_ -> instance.setup().roles().getFirst().state() == role().state().type())
                .map(Replicated::value);
    }

    private boolean hasTerm() {
        return rules().stream()
                .flatMap(rules -> Stream.of(rules.getDeclaredMethods()))
                .filter(it -> it.getName().equals("term") && Modifier.isStatic(it.getModifiers()))
                .filter(it -> !Modifier.isPrivate(it.getModifiers()))
                .filter(it -> it.getReturnType() == int.class || it.getReturnType() == long.class)
                .anyMatch(it -> List.of(it.getParameterTypes()).equals(List.of(stateType())));
    }

    private Class<?> stateType() {
        return role().state().type();
    }

    private String leadershipMembers() {
        var hiddenNames =
                layout().modelSource().types().stream()
                        .filter(type -> !rules().equals(Optional.of(type.type())))
                        .map(Declared::name)
                        .collect(Collectors.toSet());
        return LEADERSHIP_TEMPLATE
                .replace("{Leadership}", Names.pick(hiddenNames, "Leadership", "NodeLeadership"))
                .replace("{fencing}", fencingAdvice())
                .replace("{termComponent}", hasTerm() ? ", long term" : "")
                .replace("{termArgument}", hasTerm() ? ", it.term()" : "");
    }

    private String fencingAdvice() {
        if (hasTerm()) {
            return "Send the term with each write, and reject lower terms there.";
        }
        return LibraryFiles.of(adapter).isPresent()
                ? "For fencing, use `leaderTerm()`."
                : "For fencing, add the method `term` to the model's `@Replicated` class.";
    }

    private String termMethod(Class<?> rules) {
        // The nested record Leadership may hide the class's simple name.
        return """
        private static long termOf(@Host@ host) {
            var saved = (({Adapter}) host).saved();
            return %s.term(new %s({saved}));
        }
        """
                .formatted(
                        layout().qualifiedName(rules).orElseThrow(),
                        adapter.typeNames().state(role()));
    }

    private String actionMethod(ApplicationAction action) {
        var arguments = new ArrayList<String>();
        for (var argument : action.arguments()) {
            var variable = ApplicationAction.variable(argument);
            boolean isPrimitive = argument.type() instanceof Class<?> type && type.isPrimitive();
            arguments.add(isPrimitive ? variable : ClientFile.nonNull(variable));
        }
        return """
        /// Tries the action `%s`.
        ///
        /// The result completes once the step is durable, or gives the reason why the action is
        /// disabled. It fails if the action throws or the node stops.
        public @CompletableFuture@<@Step@> %s(%s) {
            return call(%s.%s(%s));
        }
        """
                .formatted(
                        action.type().name(),
                        methodName(action),
                        action.parameterList(adapter.codecExpressions()),
                        CodecFile.className(layout()),
                        action.encoderName(),
                        String.join(", ", arguments));
    }
}
