package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.Replicated;
import dev.ironwright.protocols.generator.source.Ungeneratable;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Writes the members of a running host that expose the model's [Replicated] methods.
final class ReplicaViewText {

    private static final String VIEW =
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
                    return @Rules@.isLeader(value());
                }
            @members@
                @Override
                public Optional<byte[]> rebuild(Map<@runtime@HostName, @runtime@ReplicaView> survivors) {
                    var states = new TreeMap<@HostId@, @State@>();
                    survivors.forEach((name, view) -> states.put(new @HostId@(name.role(), name.index()), ((OperatorView) view).value()));
                    return @Rules@.rebuild(value(), states, at).map(saved -> state(new Saved(@saved@)).get());
                }
            }\
            """;

    private static final String MEMBERS =
            """

                @Override
                public List<@runtime@HostName> members() {
                    return @Rules@.members(value()).stream().map(id -> new @runtime@HostName(id.role(), id.index())).sorted().toList();
                }
            """;

    private ReplicaViewText() {}

    static Optional<String> of(HostAdapterFile file) {
        var replicated = file.instance().model().type().getAnnotation(Replicated.class);
        var role = file.role();
        if (replicated == null
                || file.instance().setup().roles().getFirst().state() != role.state().type()) {
            return Optional.empty();
        }
        var rules = replicated.value();
        var methods = Arrays.stream(rules.getDeclaredMethods()).map(Method::getName).toList();
        if (!role.hasFields()
                || !file.inboxMessageTypes().isEmpty()
                || !methods.containsAll(List.of("isLeader", "rebuild"))) {
            throw new Ungeneratable(
                    "@Replicated needs a state record, no ReadInbox actions, and the methods"
                            + " isLeader and rebuild in "
                            + rules.getSimpleName());
        }
        return Optional.of(
                VIEW.replace("@members@", methods.contains("members") ? MEMBERS : "")
                        .replace("@runtime@", "dev.ironwright.runtime.")
                        .replace("@Rules@", rules.getSimpleName())
                        .replace("@State@", file.types().state(role))
                        .replace("@HostId@", file.types().runtime("HostId"))
                        .replace(
                                "@saved@",
                                role.fields().stream()
                                        .map("saved.%s()"::formatted)
                                        .collect(Collectors.joining(", "))));
    }
}
