package dev.ironwright.samples.ironrsl;

import static dev.ironwright.protocols.SessionTable.FIRST_DISCARDABLE;
import static dev.ironwright.protocols.Values.plus;

import dev.ironwright.protocols.*;

import java.util.List;
import java.util.Set;

/// The specification of IronRSL: a single state machine that executes batches of requests.
/// A request may execute more than once unless `rememberedClients` enables deduplication.
/// The retry of a read with a server client's number may also be answered from any later state.
public final class RslSpec implements Specification<RslSpec.Bounds> {

    /// The application, workload, batch size and quota that the specification explores.
    public record Bounds(
            @Default("counter") Application application,
            @Default("1") @Range(min = 0, max = 3) int clients,
            @Default("2") @Range(min = 0, max = 9) int requests,
            @Default("2") @Range(min = 1, max = 9) int maxBatchSize,
            @Default("0") @Range(min = 0, max = 9) int rememberedClients,
            @Default("0") @Range(min = -1) long maxStoreBytes,
            @Default("true") boolean quotaCountsBytes) {
        List<RequestBatch> batches() {
            return new Workload(this).batches();
        }
    }

    /// The machine's state, all requests that it has executed, and the replies that it allows.
    public record State(Application.State app, Set<Request> requests, Set<Reply> replies) {
        State executeBatch(RequestBatch batch) {
            var next = app;
            var executedRequests = requests;
            var allReplies = replies;
            for (var request : batch.requests()) {
                var answer = next.answer(request);
                next = answer.state();
                executedRequests = plus(executedRequests, request);
                allReplies = plus(allReplies, answer.reply());
            }
            for (var it : executedRequests) {
                if (it.seqno() < FIRST_DISCARDABLE || !next.isRead(it.request())) continue;
                var text = next.handle(it.request()).reply();
                allReplies = plus(allReplies, new Reply(it.client(), it.seqno(), text));
            }
            return new State(next, executedRequests, allReplies);
        }
    }

    static State initial(Application.State app) {
        return new State(app, Set.of(), Set.of());
    }

    @Override
    public Setup setup(Bounds bounds) {
        var app = bounds.application().initialize(bounds.rememberedClients());
        return new Setup().shared(initial(app));
    }

    /// The state machine executes a batch atomically.
    record ExecuteBatch(RequestBatch batch) implements SharedAction<State> {
        @Override
        public Outcome<State> step(State state) {
            return to(state.executeBatch(batch));
        }
    }
}
