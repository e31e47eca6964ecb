package dev.ironwright.samples.ironkv;

import dev.ironwright.protocols.Copyable;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Outcome;

/// The administrator, which moves key ranges between hosts. Hosts do not authenticate it.
///
/// @param shards the number of moves it has requested
/// @param forgeries the number of `Delegate` messages it has forged
public record Administrator(int shards, int forgeries, SingleDelivery sd)
        implements Copyable<Administrator> {

    static final Administrator INITIAL = new Administrator(0, 0, SingleDelivery.EMPTY);

    Outcome.Move<Administrator> sendReliably(KvMessage m, HostId host) {
        var sendResult = sd.send(host, m, Integer.MAX_VALUE).orElseThrow();
        return Outcome.to(with(Administrator::sd, sendResult.sender()))
                .send(host, sendResult.message());
    }
}
