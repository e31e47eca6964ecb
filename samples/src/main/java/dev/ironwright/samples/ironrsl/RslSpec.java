package dev.ironwright.samples.ironrsl;

import static dev.ironwright.protocols.Values.append;
import static dev.ironwright.protocols.Values.plus;

import dev.ironwright.protocols.*;
import dev.ironwright.protocols.KeyValueQuota;
import dev.ironwright.protocols.SessionTable;

import java.util.ArrayList;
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
            var batches = new ArrayList<>(List.of(new RequestBatch(List.of())));
            for (int i = 0; i < batches.size(); i++) {
                var batch = batches.get(i).requests();
                if (batch.size() == maxBatchSize) continue;
                for (var request : workload()) {
                    batches.add(new RequestBatch(append(batch, request)));
                }
            }
            return batches;
        }

        /// Returns the requests as a log holds them. With deduplication, they may also have the
        /// numbers that the clients of servers use.
        private List<Request> workload() {
            var quota = new KeyValueQuota(maxStoreBytes, quotaCountsBytes);
            var workload = new ArrayList<Request>();
            for (var client : HostId.all(Client.class, clients)) {
                for (int seqno = 1; seqno <= requests; seqno++) {
                    var command = application.request(client.index(), seqno);
                    var text =
                            application == Application.KEY_VALUE
                                    ? quota.attachTo(command)
                                    : command;
                    workload.add(new Request(client, seqno, text));
                    if (rememberedClients > 0) {
                        workload.add(
                                new Request(client, SessionTable.FIRST_DISCARDABLE + seqno, text));
                    }
                }
            }
            return workload;
        }

        @Deprecated
        public Bounds(
                Application application,
                int clients,
                int requests,
                int maxBatchSize,
                int rememberedClients) {
            this(application, clients, requests, maxBatchSize, rememberedClients, 0, true);
        }

        @Deprecated
        public Bounds(Application application, int clients, int requests, int maxBatchSize) {
            this(application, clients, requests, maxBatchSize, 0);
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
            for (var request : executedRequests) {
                if (request.seqno() >= SessionTable.FIRST_DISCARDABLE
                        && next.isRead(request.request())) {
                    var text = next.handle(request.request()).reply();
                    allReplies =
                            plus(allReplies, new Reply(request.client(), request.seqno(), text));
                }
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
