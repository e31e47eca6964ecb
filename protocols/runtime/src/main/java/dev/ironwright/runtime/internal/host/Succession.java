package dev.ironwright.runtime.internal.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.HostSetup;
import dev.ironwright.runtime.internal.io.LargeStack;
import dev.ironwright.runtime.internal.machine.MachineAdapter;
import dev.ironwright.runtime.internal.machine.MachineBinding;
import dev.ironwright.runtime.internal.net.Successor;

import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;

/// Moves a service to another cluster: a *seal* ends this cluster's log, and the [Successor] starts
/// from the sealed state. The sample `reconfiguration/handover/Handover.java` proves these rules:
///
/// 1. **A seal is an ordinary request that changes nothing,** and whose reply names the successor.
///    The table of sessions keeps that reply, so replicas agree on it, also after a state transfer.
/// 2. **A sealed replica runs no action.** A round of actions executes at most one log entry, so no
///    replica passes the seal, and all sealed replicas have the same state.
/// 3. **Only the directories that the seal names adopt that state.** One that has lost its data
///    has another incarnation, so it cannot start from the seal again.
///
/// The successor's state contains the seal too. A seal therefore applies only while the base of the
/// terms is below the successor's, which also lets a restored cluster serve.
public final class Succession {
    private static final Pattern SEAL =
            Pattern.compile(MachineBinding.SEAL_PREFIX + "([A-Za-z0-9+/=]+)");

    /// The state of one server of a successor.
    ///
    /// @param settings what the successor must share with the server that has computed the state
    /// @param state encodes a [Host#state], on any thread
    public record Bequest(Map<String, String> settings, Callable<byte[]> state) {}

    private final DurableHost host;
    private long parsedNumber;
    private Optional<Successor> lastSeal = Optional.empty();

    Succession(DurableHost host) {
        this.host = host;
    }

    /// Returns the request that seals a cluster.
    ///
    /// @param isStore whether the cluster runs the key-value store, and not a service
    public static byte[] sealRequest(Successor successor, boolean isStore) {
        var seal =
                MachineBinding.SEAL_PREFIX + Base64.getEncoder().encodeToString(successor.encode());
        // The store has no command that returns its argument, but this transaction does.
        var transaction =
                "\u00ffT3:set,%1$s:%2$s,%1$s:%2$s;6:getdel,%1$s:%2$s;"
                        .formatted(seal.length(), seal);
        return (isStore ? transaction : seal).getBytes(ISO_8859_1);
    }

    /// Returns the successor, if this replica has executed a seal. That may not be durable yet.
    public Optional<Successor> successor() {
        var reply = OperatorRequests.newestReply(host, OperatorRequests.OPERATOR).orElse(null);
        if (reply == null) {
            return Optional.empty();
        }
        if (reply.getKey() != parsedNumber) {
            parsedNumber = reply.getKey();
            var seal = SEAL.matcher(reply.getValue());
            lastSeal =
                    seal.find()
                            ? Successor.decode(Base64.getDecoder().decode(seal.group(1)))
                            : Optional.empty();
        }
        return lastSeal.filter(it -> it.termBase() > host.time.restoration().termBase());
    }

    /// Captures the state with which a server of another cluster would continue this one.
    ///
    /// @param verifies whether to verify a typed machine too. The library encodes those itself,
    ///     so one rehearsal suffices, and clients need not wait for another
    public Bequest bequeath(HostName heir, List<HostName> servers, boolean verifies)
            throws IOException {
        var setup = host.setup();
        var state =
                new HostSetup(setup.code(), heir, servers, setup.parameters())
                        .start()
                        .replicaView()
                        .orElseThrow()
                        .resize(Map.of(setup.self(), host.host.replicaView().orElseThrow()))
                        .orElseThrow();
        var machines = host.machines.current();
        Callable<byte[]> encoder =
                () -> {
                    for (var machine : machines) {
                        if (verifies
                                || !(machine.value() instanceof MachineAdapter it
                                        && it.isTyped())) {
                            machine.verifyRoundTrip();
                        }
                    }
                    return state.get();
                };
        var settings = PeerProfile.sharedSettings(setup, host.host);
        if (host.machines.mayChange(machines)) {
            var encoded = LargeStack.call(encoder);
            return new Bequest(settings, () -> encoded);
        }
        return new Bequest(settings, () -> LargeStack.call(encoder));
    }

    /// A decoded [Bequest].
    ///
    /// @param state the encoding of the host
    public record Inheritance(Host host, @SuppressWarnings("ArrayRecordComponent") byte[] state) {}

    /// Decodes the state of a [Bequest]. Any thread may call it.
    ///
    /// @throws IOException if this server could not continue that state
    public static Inheritance read(HostSetup setup, Map<String, String> settings, byte[] state)
            throws IOException {
        var heir = setup.restore(state);
        var problem =
                MachineMonitor.findMissing(heir)
                        .map(
                                "it runs the state machine %s, which this server's jar lacks."
                                        ::formatted)
                        .or(() ->
                                PeerProfile.findDifference(
                                        PeerProfile.sharedSettings(setup, heir),
                                        settings,
                                        setup.code()));
        if (problem.isPresent()) {
            throw new IOException("the predecessor cannot be continued: " + problem.get());
        }
        return new Inheritance(heir, state);
    }

    /// Makes a server that awaits its predecessor a member of the successor.
    ///
    /// @param incarnation that of this server's data directory
    /// @throws IOException if the seal names another directory
    public void adopt(Successor successor, long incarnation, Inheritance inheritance)
            throws IOException {
        assert host.formation.awaitsPredecessor() : "this server may have voted";
        requireMember(successor, host.setup(), incarnation);
        host.startInState(inheritance.host, inheritance.state);
        host.time.update(new Restoration(successor.termBase(), true, 0));
        for (var peer : host.peers()) {
            if (peer != host.selfPeer()) {
                host.recordIncarnation(
                        peer, successor.members().get(peer.serverIndex).incarnation());
            }
        }
        host.formation.joinAsSuccessor();
    }

    /// Throws unless a seal names this server's directory.
    public static void requireMember(Successor successor, HostSetup setup, long incarnation)
            throws IOException {
        var members = successor.members();
        if (!members.stream().map(Successor.Member::name).toList().equals(setup.hosts())
                || members.get(setup.hosts().indexOf(setup.self())).incarnation() != incarnation) {
            throw new IOException(
                    "the predecessor has moved to %s, and not to this data directory. If this server is one of those and has lost its directory, stop it, move the new directory aside, and run: replace %s"
                            .formatted(successor, setup.self()));
        }
    }
}
