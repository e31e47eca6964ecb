package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.hasValidTable;

import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.ironrsl.Acceptor;
import dev.ironwright.samples.ironrsl.Application;
import dev.ironwright.samples.ironrsl.Election;
import dev.ironwright.samples.ironrsl.Executor;
import dev.ironwright.samples.ironrsl.Parameters;
import dev.ironwright.samples.ironrsl.Proposer;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.Reply;
import dev.ironwright.samples.ironrsl.ReplyCache;
import dev.ironwright.samples.ironrsl.Request;
import dev.ironwright.samples.ironrsl.RequestBatch;
import dev.ironwright.samples.ironrsl.lemmas.AnswerLemmas.AnswerExecutes;
import dev.ironwright.samples.ironrsl.lemmas.AnswerLemmas.AnswerIgnores;
import dev.ironwright.samples.ironrsl.lemmas.AnswerLemmas.AnswerKeepsTable;
import dev.ironwright.samples.ironrsl.lemmas.ApplicationLemmas.InnerRemembers;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/// What the liveness proof needs of the opaque parts of a replica: they lose no request and no reply.
@ProofOnly
interface LivenessContracts {

    private static List<?> statesAndBatches(
            BiFunction<Application.State, RequestBatch, ?> contract) {
        return ExampleMachines.withEachRequest((step, request) ->
                contract.apply(
                        step.machine().stateAt(step.position()),
                        new RequestBatch(List.of(request, step.request()))));
    }

    /// The initial application state has a valid table.
    @Proof
    record TableStartsValid(Parameters parameters) implements Contract {
        @Override
        public boolean requires() {
            return parameters.rememberedClients() >= 0;
        }

        @Override
        public boolean holds() {
            return hasValidTable(parameters.initialState());
        }
    }

    /// Executing a batch keeps the table valid.
    @Proof(
            contracts = AnswerKeepsTable.class,
            hides = {"answer", "hasValidTable"})
    record BatchKeepsTableValid(Application.State app, RequestBatch batch) implements Contract {
        @Override
        public boolean requires() {
            return hasValidTable(app);
        }

        @Override
        public boolean holds() {
            return hasValidTable(Executor.applyBatch(app, batch).state());
        }

        static List<?> examples() {
            return statesAndBatches(BatchKeepsTableValid::new);
        }

        boolean invariant(Application.State state) {
            return hasValidTable(state);
        }
    }

    /// Each request of a batch gets a reply, or that to a later request of its client.
    @Proof(
            contracts = {
                AnswerKeepsTable.class,
                AnswerExecutes.class,
                AnswerIgnores.class,
                RetryIsAnswered.class
            },
            hides = {"answer", "hasValidTable"})
    record BatchIsAnswered(Application.State app, RequestBatch batch) implements Contract {
        @Override
        public boolean requires() {
            return hasValidTable(app);
        }

        @Override
        public boolean holds() {
            var replies = Executor.applyBatch(app, batch).replies();
            return batch.requests().stream()
                    .allMatch(request ->
                            replies.stream()
                                    .anyMatch(it ->
                                            it.client().equals(request.client())
                                                    && it.seqno() >= request.seqno()));
        }

        static List<?> examples() {
            return statesAndBatches(BatchIsAnswered::new);
        }

        boolean invariant(Application.State state, List<Reply> replies, List<Request> visited) {
            return hasValidTable(state)
                    && replies.size() == visited.size()
                    && IntStream.range(0, replies.size())
                            .allMatch(i ->
                                    replies.get(i).client().equals(visited.get(i).client())
                                            && replies.get(i).seqno() >= visited.get(i).seqno());
        }
    }

    /// A look-up in a valid table finds only a reply to the same client.
    @Proof(contracts = InnerRemembers.class)
    record NewestReplyIsTheClients(Application.State app, HostId client) implements Contract {
        @Override
        public boolean requires() {
            return hasValidTable(app);
        }

        @Override
        public boolean holds() {
            return app.newestReply(client).stream().allMatch(it -> it.client().equals(client));
        }

        static List<?> examples() {
            return statesAndBatches((app, batch) ->
                    new NewestReplyIsTheClients(app, batch.requests().getFirst().client()));
        }
    }

    /// A cache returns no reply to an earlier request.
    @Proof
    record CachedReplyIsRecent(ReplyCache cache, HostId client, long seqno) implements Contract {
        @Override
        public boolean holds() {
            return cache.cachedReply(client, seqno).stream().allMatch(it -> it.seqno() >= seqno);
        }
    }

    /// A retry gets the stored reply, or one with its own client and number.
    @Proof(hides = {"handle", "isRead"})
    record RetryIsAnswered(Application.State app, Request retry, Reply stored) implements Contract {
        @Override
        public boolean holds() {
            var reply = app.replyToRetry(retry, stored);
            return reply.equals(stored)
                    || reply.client().equals(retry.client()) && reply.seqno() == retry.seqno();
        }

        static List<?> examples() {
            return ExampleMachines.withEachRequest((step, retry) ->
                    new RetryIsAnswered(
                            step.machine().stateAt(step.position()),
                            retry,
                            step.machine().replyAt(step.position()).discarded()));
        }
    }

    /// An execution has at least one possible cache.
    @Proof(hides = "withReplies")
    record SomeCacheIsPossible(Parameters parameters, ReplyCache old, List<Reply> replies)
            implements Contract {
        @Override
        public boolean holds() {
            return !parameters.possibleReplyCaches(old, replies).isEmpty();
        }

        boolean invariant(Set<ReplyCache> possibleCaches) {
            return possibleCaches.contains(ReplyCache.EMPTY);
        }
    }

    /// Limiting the size of a batch keeps a prefix, with at least one request.
    @Proof
    record ByteLimitKeepsAPrefix(RequestBatch batch, long maxBytes) implements Contract {
        @Override
        public boolean holds() {
            var all = batch.requests();
            var kept = batch.limitToBytes(maxBytes).requests();
            return kept.size() <= all.size()
                    && (all.isEmpty() || !kept.isEmpty())
                    && IntStream.range(0, kept.size())
                            .allMatch(i -> kept.get(i).equals(all.get(i)));
        }
    }

    /// Bounding a list of requests keeps it empty, or keeps at least one.
    @Proof
    record BoundKeepsARequest(Parameters parameters, List<Request> requests) implements Contract {
        @Override
        public boolean requires() {
            return parameters.maxIntegerVal() > 0;
        }

        @Override
        public boolean holds() {
            return requests.isEmpty() == parameters.boundRequestSequence(requests).isEmpty();
        }
    }

    /// Dropping the executed requests of an empty list leaves it empty.
    @Proof
    record EmptyListStaysEmpty(List<Request> requests, Map<HostId, Long> executedSeqnos)
            implements Contract {
        @Override
        public boolean holds() {
            return !requests.isEmpty()
                    || Election.withoutExecuted(requests, executedSeqnos).isEmpty();
        }
    }

    /// At least n checkpoints reach the nth highest, and fewer exceed it.
    @Proof
    record CheckpointIsNthHighest(Acceptor acceptor, int n) implements Contract {
        @Override
        public boolean requires() {
            return 1 <= n && n <= acceptor.lastCheckpointedOperation().size();
        }

        @Override
        public boolean holds() {
            long nth = acceptor.nthHighestCheckpoint(n);
            var points = acceptor.lastCheckpointedOperation();
            var hosts = HostId.all(Replica.class, points.size());
            return points.contains(nth)
                    && hosts.stream().filter(it -> points.get(it.index()) >= nth).count() >= n
                    && hosts.stream().filter(it -> points.get(it.index()) > nth).count() < n;
        }
    }

    /// A log has room for a slot unless it has a vote for an earlier one.
    @Proof(hides = "bytes")
    record EmptyLogHasRoom(Acceptor acceptor, RequestBatch batch, long opn, Parameters parameters)
            implements Contract {
        @Override
        public boolean requires() {
            return parameters.maxLogBytes() >= 0 && parameters.maxLogLength() > 0;
        }

        @Override
        public boolean holds() {
            return acceptor.hasRoomFor(batch, opn, parameters)
                    || acceptor.votes().keySet().stream().anyMatch(it -> it < opn);
        }

        boolean invariant(long total) {
            return total == 0 || acceptor.votes().keySet().stream().anyMatch(it -> it < opn);
        }
    }

    /// There is room for a request unless there is a limit, and another request is pending.
    @Proof
    record EmptyQueueHasRoom(Election election, Request request, Parameters parameters)
            implements Contract {
        @Override
        public boolean requires() {
            return parameters.maxQueueBytes() >= 0;
        }

        @Override
        public boolean holds() {
            return election.hasRoomFor(request, parameters)
                    || parameters.maxQueueBytes() != 0 && !election.pendingRequests().isEmpty();
        }
    }

    /// Pruning the sequence numbers of a leader only removes entries.
    @Proof(hides = "newestReply")
    record PruningAddsNoSeqno(Proposer proposer, Application.State app, RequestBatch batch)
            implements Contract {
        @Override
        public boolean holds() {
            var old = proposer.highestSeqnoRequestedByClientThisView();
            var kept = proposer.unansweredSeqnos(app, batch);
            return kept.keySet().stream()
                    .allMatch(it -> old.containsKey(it) && old.get(it).equals(kept.get(it)));
        }

        boolean invariant(Map<HostId, Long> remaining) {
            return proposer.highestSeqnoRequestedByClientThisView()
                    .entrySet()
                    .containsAll(remaining.entrySet());
        }
    }
}
