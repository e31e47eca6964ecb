package dev.ironwright.samples.ironkv;

import dev.ironwright.protocols.Copyable;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.samples.ironkv.KvMessage.Redirect;

import java.util.Optional;

/// A client that sends one request at a time and follows redirects. It waits for replies and
/// ignores acknowledgements.
///
/// @param gets the number of reads issued
/// @param sets the number of writes issued
/// @param redirects the number of redirects followed
/// @param waiting the pending request
public record Client(
        int gets, int sets, int redirects, Optional<KvMessage> waiting, SingleDelivery sd)
        implements Copyable<Client> {

    static final Client INITIAL = new Client(0, 0, 0, Optional.empty(), SingleDelivery.EMPTY);

    Outcome.Move<Client> sendRequest(KvMessage request, HostId host) {
        return sendReliably(with(Client::waiting, Optional.of(request)), request, host);
    }

    /// Completes the pending request.
    Client receiveReply(HostId source) {
        return with(Client::waiting, Optional.empty()).with(Client::sd, sd.recordReceipt(source));
    }

    /// Resends the pending request to the host that the redirect names.
    Outcome.Move<Client> followRedirect(Packet<Frame> in, Redirect redirect) {
        var next =
                with(Client::redirects, redirects + 1)
                        .with(Client::sd, sd.recordReceipt(in.source()));
        return sendReliably(next, waiting.orElseThrow(), redirect.host());
    }

    private static Outcome.Move<Client> sendReliably(Client from, KvMessage m, HostId host) {
        var sendResult = from.sd.send(host, m, Integer.MAX_VALUE).orElseThrow();
        return Outcome.to(from.with(Client::sd, sendResult.sender()))
                .send(host, sendResult.message());
    }
}
