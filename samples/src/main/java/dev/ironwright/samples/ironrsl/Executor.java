package dev.ironwright.samples.ironrsl;

import dev.ironwright.protocols.Copyable;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Opaque;
import dev.ironwright.samples.ironrsl.RslMessage.AppStateSupply;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The replica component that executes decided batches in slot order.
///
/// @param opsComplete the number of executed slots, which is also the next slot
/// @param maxBalReflected the highest ballot of any decision applied to `app`
/// @param nextOpToExecute the decision for the next slot, if known
public record Executor(
        Application.State app,
        long opsComplete,
        Ballot maxBalReflected,
        Optional<OutstandingOperation> nextOpToExecute,
        ReplyCache replyCache)
        implements Copyable<Executor> {

    /// A decided batch that awaits execution, and the ballot that decided it.
    public record OutstandingOperation(RequestBatch v, Ballot bal) {}

    /// The executor and the replies after running a batch, before the reply cache is updated.
    record Executed(Executor executor, RequestBatch batch, List<Reply> replies) {}

    /// The state of the application after a batch, and its replies.
    public record BatchResult(Application.State state, List<Reply> replies) {}

    static Executor initial(Application.State app) {
        return new Executor(app, 0, new Ballot(0, 0), Optional.empty(), ReplyCache.EMPTY);
    }

    /// True when a vote for this slot is still of use.
    public boolean isUndecided(long opn) {
        return opsComplete < opn || opsComplete == opn && nextOpToExecute.isEmpty();
    }

    Executor recordDecision(RequestBatch batch, Ballot ballot) {
        return with(
                Executor::nextOpToExecute, Optional.of(new OutstandingOperation(batch, ballot)));
    }

    /// Executes the requests of a decided batch in order.
    Executed execute(OutstandingOperation next) {
        var result = applyBatch(app, next.v());
        var bal = Ballot.max(maxBalReflected, next.bal());
        var after =
                new Executor(result.state(), opsComplete + 1, bal, Optional.empty(), replyCache);
        return new Executed(after, next.v(), result.replies());
    }

    /// Applies a batch to a state, as a single machine would.
    @Opaque
    public static BatchResult applyBatch(Application.State app, RequestBatch batch) {
        var state = app;
        var replies = new ArrayList<Reply>();
        for (var request : batch.requests()) {
            var stateAndReply = state.answer(request);
            state = stateAndReply.state();
            replies.add(stateAndReply.reply());
        }
        return new BatchResult(state, replies);
    }

    /// The reply that answers this request, if the replica remembers one.
    Optional<Reply> cachedReply(HostId client, long seqno) {
        return app.newestReply(client)
                .filter(reply -> seqno <= reply.seqno())
                .or(() -> replyCache.cachedReply(client, seqno));
    }

    /// Installs a transferred state. The reply cache is unchanged.
    Executor installState(AppStateSupply supply) {
        return new Executor(supply.app(), supply.opn(), supply.bal(), Optional.empty(), replyCache);
    }
}
