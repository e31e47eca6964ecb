package dev.ironwright.samples.ironrsl;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Opaque;
import dev.ironwright.samples.ironrsl.RslMachine.Fate;

/// The part of the refinement mapping that reads a replica's tables: which [Fate] they give each
/// request. The specification decides by its own rules whether that fate is allowed.
public final class RequestFates {
    private RequestFates() {}

    /// Returns the machine after a batch, whose requests fare as they do in a replica's state.
    @Opaque
    public static RslMachine.State follow(
            RslMachine.State before, Application.State first, RequestBatch batch) {
        var machine = before;
        var replica = first;
        for (var request : batch.requests()) {
            machine = machine.take(request, fateOf(replica, request));
            replica = replica.answer(request).state();
        }
        return machine;
    }

    @Opaque
    public static Fate fateOf(Application.State state, Request request) {
        if (!isIgnored(state, request.client(), request.seqno())) return Fate.EXECUTED;
        return isRepeated(state, request.client(), request.seqno()) ? Fate.REPEATED : Fate.REJECTED;
    }

    /// Returns true for a duplicate, and for a request whose session may have been evicted.
    @Opaque
    public static boolean isIgnored(Application.State state, HostId client, long seqno) {
        return state.newestReply(client).filter(it -> seqno <= it.seqno()).isPresent()
                || state instanceof Application.Once once
                        && once.app() instanceof Application.Sessions it
                        && it.rejection(client, seqno).isPresent();
    }

    /// Returns true if a table has the reply to this request, or to a later one of its client.
    @Opaque
    public static boolean isRepeated(Application.State state, HostId client, long seqno) {
        return state.newestReply(client).filter(it -> seqno <= it.seqno()).isPresent();
    }
}
