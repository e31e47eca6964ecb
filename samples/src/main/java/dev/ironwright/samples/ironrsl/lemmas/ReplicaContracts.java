package dev.ironwright.samples.ironrsl.lemmas;

import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.ironrsl.Election;
import dev.ironwright.samples.ironrsl.Parameters;
import dev.ironwright.samples.ironrsl.Reply;
import dev.ironwright.samples.ironrsl.ReplyCache;
import dev.ironwright.samples.ironrsl.Request;
import dev.ironwright.samples.ironrsl.RequestBatch;
import dev.ironwright.samples.ironrsl.lemmas.CacheLemmas.CacheGainsItsArguments;

import java.util.List;
import java.util.Map;
import java.util.Set;

/// What the proof needs of the opaque parts of a replica: they invent no request and no reply.
@ProofOnly
interface ReplicaContracts {

    /// A request returns the components that it was given.
    @Proof
    record RequestKeepsItsParts(HostId client, long seqno, String text) implements Contract {
        @Override
        public boolean holds() {
            var it = new Request(client, seqno, text);
            return it.client().equals(client) && it.seqno() == seqno && it.request().equals(text);
        }
    }

    /// A batch returns the requests that it was given.
    @Proof
    record BatchKeepsItsRequests(List<Request> requests) implements Contract {
        @Override
        public boolean holds() {
            return new RequestBatch(requests).requests().equals(requests);
        }
    }

    /// Limiting the size of a batch only removes requests.
    @Proof
    record ByteLimitAddsNoRequest(RequestBatch batch, long maxBytes) implements Contract {
        @Override
        public boolean holds() {
            var kept = batch.limitToBytes(maxBytes).requests();
            return kept.size() <= batch.requests().size() && batch.requests().containsAll(kept);
        }
    }

    /// Bounding a list of requests only removes some.
    @Proof
    record BoundAddsNoRequest(Parameters parameters, List<Request> requests) implements Contract {
        @Override
        public boolean requires() {
            return parameters.maxIntegerVal() >= 0;
        }

        @Override
        public boolean holds() {
            return requests.containsAll(parameters.boundRequestSequence(requests));
        }
    }

    /// Dropping the executed requests makes no request pending.
    @Proof
    record ExecutionAddsNoRequest(List<Request> requests, Map<HostId, Long> executedSeqnos)
            implements Contract {
        @Override
        public boolean holds() {
            return requests.containsAll(Election.withoutExecuted(requests, executedSeqnos));
        }
    }

    /// The empty cache has no replies.
    @Proof
    record CacheStartsEmpty() implements Contract {
        @Override
        public boolean holds() {
            return ReplyCache.EMPTY.replies().isEmpty();
        }
    }

    /// A cache returns only the reply that it holds for the client.
    @Proof
    record CachedReplyIsTheClients(ReplyCache cache, HostId client, long seqno)
            implements Contract {
        @Override
        public boolean holds() {
            return cache.cachedReply(client, seqno).stream()
                    .allMatch(it -> it.equals(cache.replies().get(client)));
        }
    }

    /// A cache gains only the new replies, each under its client, and none if the state has a table.
    @Proof(contracts = CacheGainsItsArguments.class, hides = "withReplies")
    record CacheGainsOnlyNewReplies(Parameters parameters, ReplyCache old, List<Reply> replies)
            implements Contract {
        @Override
        public boolean holds() {
            return parameters.possibleReplyCaches(old, replies).stream()
                    .flatMap(cache -> cache.replies().entrySet().stream())
                    .allMatch(it -> isOldOrNew(it.getKey(), it.getValue()));
        }

        private boolean isOldOrNew(HostId client, Reply reply) {
            return reply.equals(old.replies().get(client))
                    || reply.client().equals(client)
                            && (old.replies().containsValue(reply)
                                    || parameters.rememberedClients() <= 0
                                            && replies.contains(reply));
        }

        boolean invariant(Set<ReplyCache> possibleCaches) {
            return possibleCaches.stream()
                    .flatMap(cache -> cache.replies().entrySet().stream())
                    .allMatch(it -> isOldOrNew(it.getKey(), it.getValue()));
        }
    }
}
