package dev.ironwright.samples.ironrsl;

import static java.util.stream.Collectors.toUnmodifiableSet;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.RslMessage.*;

/// The refinement mapping from IronRSL to a single state machine, [RslSpec].
public interface RslRefinement {

    /// Maps the replicas to one state machine that has executed all consecutively chosen
    /// batches. A vote that fills a gap may correspond to several specification steps.
    record RefinesRslSpec(Packets<Message2b> votes, Packets<Message2a> proposals, Bounds bounds)
            implements Refinement<RslMachine.State> {
        @Override
        public RslMachine.State abstraction() {
            var log = chosenLog(votes, bounds);
            return log.stateAfter(log.length());
        }

        /// Only the open proposals need to be tried.
        @Override
        public Specified specification() {
            long end = chosenLog(votes, bounds).length();
            var batches = proposals.messages().filter(it -> it.opn() >= end).map(Message2a::val);
            return new RslSpec()
                    .within(
                            new RslSpec.Bounds(
                                    bounds.parameters(), batches.collect(toUnmodifiableSet())));
        }

        @Override
        public int steps() {
            long lastSlot = proposals.messages().mapToLong(Message2a::opn).max().orElse(-1);
            return Math.toIntExact(lastSlot + 1 - chosenLog(votes, bounds).length());
        }
    }

    /// The machine allows every reply that was sent.
    record ReplySentIsAllowed(
            Packet<MessageReply> sent, RslMachine.State machine, Packets<MessageRequest> requests)
            implements Invariant {
        @Override
        public boolean holds() {
            var client = sent.destination();
            long seqno = sent.message().seqno();
            var reply = sent.message().reply();
            return machine.allowsReply(client, seqno, reply)
                    || requests.stream()
                            .filter(it ->
                                    it.source().equals(client) && it.message().seqno() == seqno)
                            .anyMatch(it ->
                                    machine.allowsRead(
                                            client, seqno, it.message().request(), reply));
        }
    }

    /// Every request that the machine has taken was sent by its client.
    record ExecutedRequestWasSent(
            RslMachine.State machine, Packets<MessageRequest> sent, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return machine.steps().stream().allMatch(it -> wasSent(it.request(), sent, bounds));
        }
    }

    static ChosenLog chosenLog(Packets<Message2b> votes, Bounds bounds) {
        var parameters = bounds.parameters();
        var chosen =
                votes.messages()
                        .distinct()
                        .filter(vote -> votes.sources(vote::equals).size() >= bounds.quorum())
                        .collect(toUnmodifiableSet());
        return new ChosenLog(parameters.application(), parameters.rememberedClients(), chosen);
    }

    /// Returns true if a request is the logged form of a packet from its client.
    static boolean wasSent(Request request, Packets<MessageRequest> sent, Bounds bounds) {
        return sent.stream()
                .anyMatch(it ->
                        it.source().equals(request.client())
                                && it.message().seqno() == request.seqno()
                                && bounds.parameters()
                                        .toLoggedRequest(it.message().request())
                                        .equals(request.request()));
    }
}
