package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.Clients;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Replicated;
import dev.ironwright.protocols.generator.source.Ungeneratable;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Writes the members of a running host that expose the model's [Replicated] methods.
final class ReplicaViewText {

    private static final String REPLICA_VIEW_TEMPLATE =
            """
            @Override
            public Optional<@runtime@ReplicaView> replicaView() {
                return Optional.of(new OperatorView());
            }

            private final class OperatorView implements @runtime@ReplicaView {
                private @State@ value() {
                    var saved = saved();
                    return new @State@(@saved@);
                }

                @Override
                public boolean isLeader() {
                    return @Rules@.isLeader(value()@local@);
                }
            @members@@health@
            @rebuild@@resize@\
            }@encodeResized@\
            """;

    private static final String REBUILD_METHOD_TEMPLATE =
            """
                @Override
                public Optional<byte[]> rebuild(Map<@runtime@HostName, @runtime@ReplicaView> survivors) {
                    var states = new TreeMap<@HostId@, @State@>();
                    survivors.forEach((name, view) -> states.put(new @HostId@(name.role(), name.index()), ((OperatorView) view).value()));
                    return @Rules@.rebuild(value(), states, at).map(saved -> state(new Saved(@saved@)).get());
                }
            """;

    private static final String NO_REBUILD_TEMPLATE =
            """
                @Override
                public boolean canRebuild() {
                    return false;
                }

                @Override
                public Optional<byte[]> rebuild(Map<@runtime@HostName, @runtime@ReplicaView> survivors) {
                    return Optional.empty();
                }
            """;

    /// The code digest omits these methods, provided that they have no lambda and use no new class.
    private static final String RESIZE_METHOD_TEMPLATE =
            """

                @Override
                public boolean canResize() {
                    return true;
                }

                @Override
                public Optional<java.util.function.Supplier<byte[]>> resize(Map<@runtime@HostName, @runtime@ReplicaView> servers) {
                    var states = new TreeMap<@HostId@, @State@>();
                    for (var server : servers.entrySet()) {
                        states.put(new @HostId@(server.getKey().role(), server.getKey().index()), ((OperatorView) server.getValue()).value());
                    }
                    var saved = @Rules@.resize(value(), states, at).orElse(null);
                    return saved == null ? Optional.empty() : Optional.of(encodeResized(new Saved(@saved@)));
                }
            """;

    /// For a direct call from the inner class, javac would add a method that the digest includes.
    private static final String ENCODE_RESIZED_METHOD =
            """


            private java.util.function.Supplier<byte[]> encodeResized(Saved saved) {
                return state(saved);
            }\
            """;

    private static final String MEMBERS_METHOD_TEMPLATE =
            """

                @Override
                public List<@runtime@HostName> members() {
                    return @Rules@.members(value()).stream().map(id -> new @runtime@HostName(id.role(), id.index())).sorted().toList();
                }
            """;

    /// The code digest omits this method, provided that it has no lambda and uses no new class.
    private static final String MEMBERSHIP_CHANGE_METHOD_TEMPLATE =
            """

                @Override
                public boolean isMembershipChange(byte[] message) {
                    try {
                        var decoded = @Codec@.decode(message);
                        return @condition@;
                    } catch (@Malformed@ _) {
                        return false;
                    }
                }
            """;

    private static final String APPLIED_INDEX_METHOD_TEMPLATE =
            """

                @Override
                public java.util.OptionalLong appliedIndex() {
                    return java.util.OptionalLong.of(@Rules@.appliedIndex(value()));
                }
            """;

    private static final String DEFERS_ELECTION_METHOD_TEMPLATE =
            """

                @Override
                public boolean defersElection() {
                    return @Rules@.defersElection(value());
                }
            """;

    private static final String CAN_SERVE_METHOD_TEMPLATE =
            """

                @Override
                public Optional<Boolean> canServe(List<@runtime@HostName> responsiveServers) {
                    var ids = new java.util.TreeSet<@HostId@>();
                    responsiveServers.forEach(name -> ids.add(new @HostId@(name.role(), name.index())));
                    return Optional.of(@Rules@.canServe(value(), ids));
                }
            """;

    private static final String APPLIED_STATE_METHOD_TEMPLATE =
            """

                @Override
                public Optional<?> appliedState() {
                    return Optional.of(@Rules@.appliedState(value()));
                }
            """;

    private static final String LIBRARY_METHODS_TEMPLATE =
            """

                @Override
                public Optional<?> executedRequests(java.util.function.IntPredicate startsElections) {
                    return @Library@.executedRequests(value(), startsElections);
                }

                @Override
                public List<String> votedRequests() {
                    return @Library@.votedRequests(value());
                }
            """;

    private static final String NEWEST_REPLY_METHOD_TEMPLATE =
            """

                @Override
                public Optional<Map.Entry<Long, String>> newestReply(@runtime@HostName client) {
                    return @Library@.newestReply(value(), new @HostId@(client.role(), client.index()));
                }
            """;

    private ReplicaViewText() {}

    /// Forwards the optional health methods. A helper that only shares a name is ignored.
    private static String healthMethodsCode(Class<?> rulesClass, Class<?> stateType) {
        return Arrays.stream(rulesClass.getDeclaredMethods())
                .filter(method ->
                        Modifier.isStatic(method.getModifiers())
                                && !Modifier.isPrivate(method.getModifiers()))
                .filter(method ->
                        List.of(method.getParameterTypes())
                                .equals(
                                        method.getName().equals("canServe")
                                                ? List.of(stateType, Set.class)
                                                : List.of(stateType)))
                .map(method ->
                        switch (method.getReturnType() + " " + method.getName()) {
                            case "long appliedIndex", "int appliedIndex" ->
                                    APPLIED_INDEX_METHOD_TEMPLATE;
                            case "class java.lang.Object appliedState" ->
                                    APPLIED_STATE_METHOD_TEMPLATE;
                            case "boolean defersElection" -> DEFERS_ELECTION_METHOD_TEMPLATE;
                            case "boolean canServe" -> CAN_SERVE_METHOD_TEMPLATE;
                            default -> "";
                        })
                .sorted()
                .collect(Collectors.joining());
    }

    /// Forwards the methods that check upgrades, which copies of earlier releases of IronRSL lack.
    private static String libraryMethodsCode(Class<?> library, HostAdapterFile adapterFile) {
        var names = Arrays.stream(library.getDeclaredMethods()).map(Method::getName).toList();
        if (!names.containsAll(List.of("executedRequests", "votedRequests"))) {
            return "";
        }
        var newestReply = names.contains("newestReply") ? NEWEST_REPLY_METHOD_TEMPLATE : "";
        return (LIBRARY_METHODS_TEMPLATE + newestReply)
                .replace("@Library@", adapterFile.layout().shortName(library));
    }

    /// Returns whether the class has the method `resize`. A helper that only shares its name is ignored.
    private static boolean canResize(Class<?> rulesClass, HostAdapterFile adapterFile) {
        var parameters = List.of(adapterFile.role().state().type(), Map.class, Local.class);
        boolean canResize =
                Arrays.stream(rulesClass.getDeclaredMethods())
                        .filter(method -> method.getName().equals("resize"))
                        .anyMatch(method -> List.of(method.getParameterTypes()).equals(parameters));
        if (canResize && !adapterFile.inboxMessageTypes().isEmpty()) {
            throw new Ungeneratable(
                    "@Replicated cannot resize hosts with ReadInbox actions; remove the method"
                            + " resize from "
                            + rulesClass.getSimpleName());
        }
        return canResize;
    }

    /// Returns the method that recognizes `add INDEX` and `remove INDEX`, if the model's requests
    /// can express them.
    private static String membershipChangeCode(HostAdapterFile adapterFile) {
        var condition =
                adapterFile
                        .instance()
                        .setup()
                        .clients()
                        .map(clients -> membershipCondition(adapterFile, clients))
                        .orElse(
                                adapterFile.instance().setup().programs().isPresent()
                                        ? ""
                                        : "false");
        return condition.isEmpty()
                ? ""
                : MEMBERSHIP_CHANGE_METHOD_TEMPLATE
                        .replace("@Codec@", CodecFile.className(adapterFile.layout()))
                        .replace(
                                "@Malformed@",
                                adapterFile.typeNames().runtime("MalformedMessageException"))
                        .replace("@condition@", condition);
    }

    private static String membershipCondition(HostAdapterFile adapterFile, Clients clients) {
        var names = adapterFile.codecExpressions();
        if (new ClientMessages(clients).isText()) {
            return "decoded instanceof %s request && @runtime@ReplicaView.isMembershipText(request.%s())"
                    .formatted(
                            names.shortClassName(clients.request()),
                            ClientCodecText.contentComponent(clients.request()).getName());
        }
        return adapterFile.messageTypes().concreteTypes().stream()
                .filter(clients.request()::isAssignableFrom)
                .filter(type -> type.getSimpleName().matches("(?i)add|remove"))
                .map(type -> "decoded instanceof " + names.shortClassName(type))
                .collect(Collectors.joining(" || "));
    }

    private static boolean isLeaderTakesLocal(Class<?> rulesClass) {
        return Arrays.stream(rulesClass.getDeclaredMethods())
                .filter(method -> method.getName().equals("isLeader"))
                .allMatch(method -> method.getParameterCount() == 2);
    }

    static Optional<String> membersCodeFor(HostAdapterFile adapterFile) {
        var replicatedAnnotation =
                adapterFile.instance().model().type().getAnnotation(Replicated.class);
        var role = adapterFile.role();
        if (replicatedAnnotation == null
                || adapterFile.instance().setup().roles().getFirst().state()
                        != role.state().type()) {
            return Optional.empty();
        }
        var replicationRulesClass = replicatedAnnotation.value();
        var methodNames =
                Arrays.stream(replicationRulesClass.getDeclaredMethods())
                        .map(Method::getName)
                        .toList();
        if (!role.hasFields() || !methodNames.contains("isLeader")) {
            throw new Ungeneratable(
                    "@Replicated needs a state record, and the method isLeader in "
                            + replicationRulesClass.getSimpleName());
        }
        boolean canRebuild = methodNames.contains("rebuild");
        if (canRebuild && !adapterFile.inboxMessageTypes().isEmpty()) {
            throw new Ungeneratable(
                    "@Replicated cannot rebuild a host with ReadInbox actions; remove the method"
                            + " rebuild from "
                            + replicationRulesClass.getSimpleName());
        }
        boolean canResize = canResize(replicationRulesClass, adapterFile);
        return Optional.of(
                REPLICA_VIEW_TEMPLATE
                        .replace(
                                "@rebuild@",
                                canRebuild ? REBUILD_METHOD_TEMPLATE : NO_REBUILD_TEMPLATE)
                        .replace("@resize@", canResize ? RESIZE_METHOD_TEMPLATE : "")
                        .replace("@encodeResized@", canResize ? ENCODE_RESIZED_METHOD : "")
                        .replace(
                                "@members@",
                                methodNames.contains("members")
                                        ? MEMBERS_METHOD_TEMPLATE
                                                + membershipChangeCode(adapterFile)
                                        : "")
                        .replace(
                                "@health@",
                                healthMethodsCode(replicationRulesClass, role.state().type())
                                        + libraryMethodsCode(
                                                replicatedAnnotation.library(), adapterFile))
                        .replace("@local@", isLeaderTakesLocal(replicationRulesClass) ? ", at" : "")
                        .replace("@runtime@", "dev.ironwright.runtime.")
                        .replace("@Rules@", adapterFile.layout().shortName(replicationRulesClass))
                        .replace("@State@", adapterFile.typeNames().state(role))
                        .replace("@HostId@", adapterFile.typeNames().runtime("HostId"))
                        .replace(
                                "@saved@",
                                role.fields().stream()
                                        .map("saved.%s()"::formatted)
                                        .collect(Collectors.joining(", "))));
    }
}
