package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.HostSetup;
import dev.ironwright.runtime.internal.config.StoreQuota;
import dev.ironwright.runtime.internal.machine.MachineLoader;

import java.util.Map;
import java.util.Optional;

/// The requests that the runtime itself puts into IronRSL's log. To the model, they come from
/// ordinary clients, but no connection can claim those clients' names.
///
/// Their numbers count from 1, so the table of sessions never evicts them, and a number that two
/// operators have chosen is executed once.
public final class OperatorRequests {
    /// Sends upgrades and seals.
    public static final HostName OPERATOR = new HostName("operator", 0);

    private OperatorRequests() {}

    /// Returns whether a server is IronRSL with sessions, and runs a service or the store. Any
    /// other machine would execute these requests as its own.
    public static boolean areSupportedBy(HostSetup setup) {
        var code = setup.code();
        boolean hasMachine =
                MachineLoader.versionsOf(code.getClass()).isPresent()
                        || StoreQuota.hasStore(code, setup.allParameters());
        return hasMachine
                && setup.start()
                        .replicaView()
                        .filter(view ->
                                view.canResize() && view.executedRequests(_ -> false).isPresent())
                        .isPresent();
    }

    /// Returns the number of a client's newest executed request, and its reply.
    static Optional<Map.Entry<Long, String>> newestReply(DurableHost host, HostName client) {
        return host.host.replicaView().flatMap(view -> view.newestReply(client));
    }

    /// Returns the number of a client's newest executed request, or 0.
    public static long newestNumber(DurableHost host, HostName client) {
        return newestReply(host, client).map(Map.Entry::getKey).orElse(0L);
    }

    /// Returns the reply to the operator's newest request, if that has at least the given number.
    public static Optional<String> replyTo(DurableHost host, long number) {
        return newestReply(host, OPERATOR)
                .filter(it -> it.getKey() >= number)
                .map(Map.Entry::getValue);
    }

    /// Returns the message in which a client sends a request.
    public static byte[] encode(HostSetup setup, HostName client, long number, byte[] request) {
        var session = setup.code().session(client, setup.hosts(), setup.parameters());
        session.startAfter(number - 1);
        return session.ask(request).getFirst().message();
    }
}
