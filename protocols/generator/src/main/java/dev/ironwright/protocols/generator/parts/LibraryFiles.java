package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.Replicated;
import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.Ungeneratable;
import dev.ironwright.protocols.generator.steps.Names;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Generates the classes that make an export a [library][Replicated#library].
///
/// The server class must not refer to them, or they would become part of its code digest.
record LibraryFiles(HostAdapterFile adapter, Class<?> rules) {

    private static final String SERVICE_TEMPLATE =
            """
            /// Replicates an application's state machine.
            public final class {Service} {

                private static final @ReplicatedService@.Export EXPORT = new @ReplicatedService@.Export({Service}.class, StateMachine.class, {Provider}.class);

                private {Service}() {}

                /// Returns the service of a machine whose commands and replies are its own types.
                ///
                /// @param initial the state of a new cluster, which must be the same on all nodes
                /// @throws IllegalArgumentException if one of the machine's types cannot be replicated
                public static <M extends @TypedMachine@<M, C, R>, C, R> @ReplicatedService@<M, C, R> of(M initial) {
                    return EXPORT.typed(initial);
                }

                /// Returns the service of a machine whose commands and replies are text. Each of its
                /// states must be an `M`.
                public static <M extends StateMachine> @ReplicatedService@<M, String, String> of(M initial) {
                    return EXPORT.textual(new Binding<>(initial));
                }

                @SuppressWarnings("unchecked")
                private record Binding<M extends StateMachine>(M initial) implements @MachineBinding@<M> {
                    @Override
                    public Result<M> apply(M machine, String request) {
                        var applied = machine.apply(request);
                        return new Result<>((M) @Objects@.requireNonNull(applied.next()), applied.answer());
                    }

                    @Override
                    public String save(M machine) {
                        return machine.save();
                    }

                    @Override
                    public M restore(String saved) {
                        return (M) initial.restore(saved);
                    }
                }

                /// Called by reflection, on the service's own copy of the generated classes.
                static @EmbeddedNode@.View<{State}> view() {
                    return new @EmbeddedNode@.View<>(new {Server}(), "{role}", {Service}::stateOf, {Service}::termOf);
                }

                /// Adds the term to the view of a plain node.
                static <S> @EmbeddedNode@.View<S> forLibrary(@EmbeddedNode@.View<S> view) {
                    return new @EmbeddedNode@.View<>(view.code(), view.role(), view.state(), {Service}::termOf);
                }

                /// Lets a plain node start an election with a read.
                static <S extends Record> @EmbeddedNode@<S> forLibrary(@EmbeddedNode@<S> node) {
                    node.setReadTest((host, request) -> {Rules}.isRead(stateOf(host), request));
                    return node;
                }

                private static long termOf(@Host@ host) {
                    return {Rules}.term(stateOf(host));
                }

                private static {State} stateOf(@Host@ host) {
                    var saved = (({Adapter}) host).saved();
                    return new {State}({saved});
                }
            }\
            """;

    /// This class is part of every service's code digest.
    private static final String PROVIDER_TEMPLATE =
            """
            /// Presents the machine of a [{Service}] to the protocol. Applications do not use it.
            public record {Provider}(Object state) implements StateMachine, @MachineAdapter@ {

                public {Provider}() {
                    this(@MachineLoader@.bindingOf({Provider}.class).orElseThrow().initial());
                }

                @Override
                public Applied apply(String request) {
                    var result = execute(request);
                    return new Applied(new {Provider}(result.next()), result.reply());
                }

                @Override
                public String save() {
                    return binding().save(state);
                }

                @Override
                public StateMachine restore(String saved) {
                    return new {Provider}(@Objects@.requireNonNull(binding().restore(saved)));
                }
            }\
            """;

    /// Returns the files, if the model is a library and this is its replicated role.
    static Optional<LibraryFiles> of(HostAdapterFile adapter) {
        var instance = adapter.instance();
        return Optional.ofNullable(instance.model().type().getAnnotation(Replicated.class))
                .filter(it -> it.library() != void.class)
                .filter(_ ->
                        instance.setup().roles().getFirst().state()
                                == adapter.role().state().type())
                .map(it -> new LibraryFiles(adapter, it.library()));
    }

    String serviceName() {
        return className("Service");
    }

    private String className(String suffix) {
        var source = adapter.layout().modelSource();
        var taken = source.types().stream().map(Declared::name).collect(Collectors.toSet());
        var name = source.protocol().name() + suffix;
        return Names.pick(taken, name, "Generated" + name);
    }

    Map<String, String> codeByClass() {
        if (adapter.layout().modelSource().type("StateMachine").isEmpty()) {
            throw new Ungeneratable(
                    "the library of @Replicated needs IronRSL's interface StateMachine; remove that"
                            + " attribute");
        }
        return new TreeMap<>(
                Map.of(
                        serviceName(),
                        fill(SERVICE_TEMPLATE),
                        className("Machine"),
                        fill(PROVIDER_TEMPLATE)));
    }

    private String fill(String template) {
        var layout = adapter.layout();
        var role = adapter.role();
        var savedValues = role.fields().stream().map("saved.%s()"::formatted).toList();
        var code =
                template.replace("{Service}", serviceName())
                        .replace("{Provider}", className("Machine"))
                        .replace("{Rules}", layout.shortName(rules))
                        .replace("{State}", adapter.typeNames().state(role))
                        .replace("{saved}", String.join(", ", savedValues))
                        .replace("{role}", ServerMainFile.roleName(role))
                        .replace("{Adapter}", HostAdapterFile.className(role))
                        .replace("{Server}", ServerMainFile.className(layout));
        return LibraryNames.fill(code, layout, adapter.typeNames());
    }
}
