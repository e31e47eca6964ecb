package dev.ironwright.samples.ironrsl;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.RslMessage.*;

/// The refinement mapping from IronRSL to a single state machine, [RslSpec].
public interface RslRefinement {

    /// Maps the replicas to one state machine that has executed all consecutively chosen
    /// batches. A vote that fills a gap may correspond to several specification steps.
    record RefinesRslSpec(Packets<Message2b> votes, Bounds bounds)
            implements Refinement<RslSpec.State> {
        @Override
        public Specified specification() {
            return new RslSpec()
                    .within(
                            new RslSpec.Bounds(
                                    bounds.parameters().application(),
                                    bounds.clients(),
                                    bounds.requests(),
                                    bounds.parameters().maxBatchSize(),
                                    bounds.parameters().rememberedClients(),
                                    bounds.parameters().maxStoreBytes(),
                                    bounds.parameters().quotaCountsBytes()));
        }

        @Override
        public RslSpec.State abstraction() {
            var state = RslSpec.initial(bounds.parameters().initialState());
            for (var batch : QuorumOf2bs.chosenBatchPrefix(votes, bounds.quorum())) {
                state = state.executeBatch(batch);
            }
            return state;
        }

        @Override
        public int steps() {
            // Undecided slots lie within the window of one log.
            var parameters = bounds.parameters();
            return Math.toIntExact(
                    Math.min(parameters.maxIntegerVal(), parameters.maxLogLength() + 1L));
        }
    }

    /// Every reply sent was produced by the abstract state machine, or reports a discarded reply.
    record ReplySentIsAllowed(Packet<MessageReply> sent, RslSpec.State machine)
            implements Invariant {
        @Override
        public boolean holds() {
            var message = sent.message();
            var reply = new Reply(sent.destination(), message.seqno(), message.reply());
            return machine.replies().contains(reply)
                    || reply.isDiscarded()
                            && machine.requests().stream()
                                    .anyMatch(it ->
                                            it.client().equals(reply.client())
                                                    && it.seqno() >= reply.seqno());
        }
    }

    /// Every request that the abstract state machine has executed was sent by its client.
    record ExecutedRequestWasSent(RslSpec.State machine, Packets<MessageRequest> sent)
            implements Invariant {
        @Override
        public boolean holds() {
            return machine.requests().stream().allMatch(this::wasSent);
        }

        private boolean wasSent(Request request) {
            var message =
                    new MessageRequest(
                            request.seqno(), KeyValueQuota.detachFrom(request.request()));
            return sent.stream()
                    .anyMatch(packet ->
                            packet.source().equals(request.client())
                                    && packet.message().equals(message));
        }
    }
}
