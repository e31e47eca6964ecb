package dev.ironwright.samples.ironkv;

import static dev.ironwright.protocols.Values.map;
import static dev.ironwright.protocols.Values.plus;
import static dev.ironwright.protocols.Values.prepend;
import static dev.ironwright.protocols.Values.range;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.ironkv.AppRequest.AppGet;
import dev.ironwright.samples.ironkv.AppRequest.AppSet;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The specification of IronKV: a single hash table that executes requests sequentially.
public final class HashtableSpec implements Specification<HashtableSpec.Bounds> {

    /// The keys, values and sequence numbers that the specification explores.
    ///
    /// @param lastSeqno the highest sequence number of a request or reply
    public record Bounds(
            @Default("1,2") List<Integer> keys,
            @Default("1") List<Integer> values,
            @Default("1") @Range(min = 0, max = 99) int lastSeqno) {

        public List<Integer> seqnos() {
            return range(1, lastSeqno);
        }

        public List<Optional<Integer>> writableValues() {
            return prepend(Optional.empty(), map(values, Optional::of));
        }
    }

    /// The abstract hash table, with all executed requests and their replies.
    public record State(Hashtable ht, Set<AppRequest> requests, Set<AppReply> replies) {

        State recordExecution(Hashtable newTable, AppRequest request, AppReply reply) {
            return new State(newTable, plus(requests, request), plus(replies, reply));
        }
    }

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup().shared(new State(Hashtable.EMPTY, Set.of(), Set.of()));
    }

    /// Reads a key and replies with its value.
    public record Get(int key, @In("seqnos") int seqno, @In("seqnos") int replySeqno)
            implements SharedAction<State> {
        @Override
        public Outcome<State> step(State s) {
            var reply = new AppReply(replySeqno, key, s.ht.lookup(key));
            return to(s.recordExecution(s.ht, new AppGet(seqno, key), reply));
        }
    }

    /// Writes a key and replies with the new value.
    public record Put(
            int key,
            @In("writableValues") Optional<Integer> value,
            @In("seqnos") int seqno,
            @In("seqnos") int replySeqno)
            implements SharedAction<State> {
        @Override
        public Outcome<State> step(State s) {
            var reply = new AppReply(replySeqno, key, value);
            return to(
                    s.recordExecution(s.ht.set(key, value), new AppSet(seqno, key, value), reply));
        }
    }
}
