package dev.ironwright.samples.ironrsl;

import static dev.ironwright.protocols.Values.append;
import static dev.ironwright.protocols.Values.plus;

import dev.ironwright.protocols.*;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// The specification of IronRSL: a single state machine that executes batches of requests.
/// A request may execute more than once unless `rememberedClients` enables deduplication.
public final class RslSpec implements Specification<RslSpec.Bounds> {

    /// The application, workload and batch size that the specification explores.
    public record Bounds(
            @Default("counter") Application application,
            @Default("1") @Range(min = 0, max = 3) int clients,
            @Default("2") @Range(min = 0, max = 9) int requests,
            @Default("2") @Range(min = 1, max = 9) int maxBatchSize,
            @Default("0") @Range(min = 0, max = 9) int rememberedClients) {

        List<RequestBatch> batches() {
            var batches = new ArrayList<>(List.of(new RequestBatch(List.of())));
            for (int i = 0; i < batches.size(); i++) {
                var batch = batches.get(i).requests();
                if (batch.size() == maxBatchSize) continue;
                for (int client = 0; client < clients; client++) {
                    for (int seqno = 1; seqno <= requests; seqno++) {
                        var command = application.request(client, seqno);
                        var request = new Request(new HostId("client", client), seqno, command);
                        batches.add(new RequestBatch(append(batch, request)));
                    }
                }
            }
            return batches;
        }

        @Deprecated
        public Bounds(Application application, int clients, int requests, int maxBatchSize) {
            this(application, clients, requests, maxBatchSize, 0);
        }
    }

    /// The machine's state, all requests that it has executed, and all replies.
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
