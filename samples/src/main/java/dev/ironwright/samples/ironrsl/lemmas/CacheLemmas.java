package dev.ironwright.samples.ironrsl.lemmas;

import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.ironrsl.Reply;
import dev.ironwright.samples.ironrsl.ReplyCache;

import java.util.List;
import java.util.Map;

/// The lemma about the executor's reply cache.
@ProofOnly
interface CacheLemmas {

    /// Adding replies stores each under its client.
    @Proof
    record CacheGainsItsArguments(ReplyCache old, List<Reply> replies) implements Contract {
        @Override
        public boolean holds() {
            return invariant(old.withReplies(replies).replies());
        }

        boolean invariant(Map<HostId, Reply> mergedReplies) {
            return mergedReplies.entrySet().stream()
                    .allMatch(it ->
                            it.getValue().equals(old.replies().get(it.getKey()))
                                    || it.getValue().client().equals(it.getKey())
                                            && replies.contains(it.getValue()));
        }
    }
}
