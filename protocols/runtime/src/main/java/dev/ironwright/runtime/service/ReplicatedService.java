package dev.ironwright.runtime.service;

import dev.ironwright.runtime.BadConfigurationException;
import dev.ironwright.runtime.Client;
import dev.ironwright.runtime.ClusterConfiguration;
import dev.ironwright.runtime.EmbeddedNode;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.Server;
import dev.ironwright.runtime.internal.host.CodeDigest;
import dev.ironwright.runtime.internal.machine.MachineAdapter;
import dev.ironwright.runtime.internal.machine.MachineBinding;
import dev.ironwright.runtime.internal.machine.MachineLoader;
import dev.ironwright.runtime.internal.machine.MachineVersions;
import dev.ironwright.runtime.internal.machine.MachineVersions.Version;
import dev.ironwright.runtime.internal.machine.ServiceText;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/// A state machine and the protocol that replicates it. It starts nodes and connects clients. An
/// export's service class creates it:
///
/// ```java
/// var bank = IronRslService.of(new Bank(TreePMap.empty()));
/// try (var node = bank.start(Path.of("cluster.conf"), "replica0")) {
///     long balance = node.submit(new Bank.Deposit("ann", 5));
/// }
/// ```
///
/// It is thread-safe. Keep one for each kind of machine, because each loads the protocol's classes.
///
/// @param <M> the type of the machine
/// @param <C> the type of its commands
/// @param <R> the type of its replies
public final class ReplicatedService<M, C, R> {

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    private final Export export;
    private final MachineVersions versions;
    private final EmbeddedNode.View<?> view;
    private final Function<C, String> encoder;
    private final Function<String, R> decoder;

    /// The generated classes. The service class declares the static method `view()`.
    /// For internal use; this type is not public API.
    public record Export(
            Class<?> serviceClass,
            Class<?> machineInterface,
            Class<? extends MachineAdapter> adapter) {

        public <M extends TypedMachine<M, C, R>, C, R> ReplicatedService<M, C, R> typed(M initial) {
            var binding = new TypedBinding<M, C, R>(initial);
            return serviceOf(binding, binding::encodeCommand, binding::decodeReply);
        }

        public <M> ReplicatedService<M, String, String> textual(MachineBinding<M> binding) {
            return serviceOf(binding, it -> it, it -> it);
        }

        private <M, C, R> ReplicatedService<M, C, R> serviceOf(
                MachineBinding<M> binding,
                Function<C, String> encoder,
                Function<String, R> decoder) {
            return new ReplicatedService<>(
                    this,
                    binding,
                    command ->
                            ServiceText.request(binding.commandVersion(), encoder.apply(command)),
                    reply -> decoder.apply(ServiceText.unescape(reply)));
        }

        private EmbeddedNode.View<?> load(MachineVersions versions) {
            var loader = new MachineLoader(machineInterface, adapter, versions);
            try {
                var method = loader.loadClass(serviceClass.getName()).getDeclaredMethod("view");
                method.setAccessible(true);
                return (EmbeddedNode.View<?>) method.invoke(null);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(
                        "cannot load the classes of " + serviceClass.getName(), e);
            }
        }
    }

    @SuppressWarnings("unchecked") // The binding gets only the states that it has created.
    private ReplicatedService(
            Export export,
            MachineBinding<M> binding,
            Function<C, String> encoder,
            Function<String, R> decoder) {
        this.export = export;
        this.encoder = encoder;
        this.decoder = decoder;
        versions =
                new MachineVersions(
                        List.of(
                                new Version(
                                        (MachineBinding<Object>) binding,
                                        this::code,
                                        it -> CodeDigest.of(it.getClass()).machine())));
        view = export.load(versions);
    }

    private ReplicatedService(Version previous, ReplicatedService<M, C, R> next) {
        export = next.export;
        encoder = next.encoder;
        decoder = next.decoder;
        versions = new MachineVersions(List.of(previous, next.latest()));
        view = export.load(versions);
    }

    private HostCode code() {
        return view.code();
    }

    private Version latest() {
        return versions.versions().getLast();
    }

    /// Returns a service whose replicas run the previous machine until an
    /// [upgrade][ServiceNode#upgrade] replaces it with this one. Until then, they work together
    /// with replicas that have only the previous machine.
    ///
    /// @param previous the service as the cluster runs it, with the same classes and initial state
    /// @throws IllegalArgumentException if either service already has two machines, or if they
    ///     have the same one
    public ReplicatedService<M, C, R> upgradingFrom(ReplicatedService<?, ?, ?> previous) {
        if (versions.versions().size() > 1 || previous.versions.versions().size() > 1) {
            throw new IllegalArgumentException(
                    "a service can have only two machines; complete the earlier upgrade, and remove"
                            + " its previous machine");
        }
        if (latest().digest().equals(previous.latest().digest())) {
            throw new IllegalArgumentException(
                    "both services have the same machine; keep the previous class unchanged, and"
                            + " write the new machine as another class");
        }
        return new ReplicatedService<>(previous.latest(), this);
    }

    /// Recovers and starts a replica, such as `replica0`. It logs to standard error.
    ///
    /// @throws IOException if the address, data directory or certificates cannot be used
    public ServiceNode<M, C, R> start(Path configFile, String host)
            throws BadConfigurationException, IOException {
        return start(configFile, host, System.err::println);
    }

    /// Recovers and starts a replica. The log runs on the node's thread, and must not block.
    public ServiceNode<M, C, R> start(Path configFile, String host, Consumer<String> log)
            throws BadConfigurationException, IOException {
        var client = connect(configFile);
        try {
            @SuppressWarnings("unchecked") // The state of a generated host is a record.
            var node = EmbeddedNode.start((EmbeddedNode.View<Record>) view, configFile, host, log);
            node.setReadTest((_, request) -> request.equals(MachineBinding.NO_OP));
            return new ServiceNode<>(node, client);
        } catch (BadConfigurationException | IOException | RuntimeException e) {
            client.close();
            throw e;
        }
    }

    /// Connects a client in the background. Each command times out after 30 seconds.
    public ServiceClient<C, R> connect(Path configFile)
            throws BadConfigurationException, IOException {
        return connect(configFile, DEFAULT_TIMEOUT);
    }

    /// Connects a client in the background, with a timeout for each command.
    public ServiceClient<C, R> connect(Path configFile, Duration timeout)
            throws BadConfigurationException, IOException {
        var configuration = ClusterConfiguration.read(configFile, view.code());
        return new ServiceClient<>(
                Client.connect(view.code(), configuration), timeout, encoder, decoder);
    }

    /// Runs a cluster command such as `status` or `backup`, or with `--host` a replica without
    /// an application. Then exits the JVM.
    public void runCommand(String... arguments) {
        Server.main(view.code(), arguments);
    }
}
