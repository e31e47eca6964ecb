package dev.ironwright.samples.ironrsl;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.RslMessage.*;

/// Invariants on a leader's proposals: batch size, the batch timer and the absence of gaps.
public interface ProposalInvariants {

    /// A proposed batch has at most `maxBatchSize` requests.
    record BatchInMessage2aIsWithinMaxBatchSize(Packet<Message2a> sent, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return sent.message().val().requests().size() <= bounds.parameters().maxBatchSize();
        }
    }

    /// Proposing the last queued request cancels the batch timer. A view change may leave it
    /// running.
    record IncompleteBatchTimerEndsWithTheQueue(Change<Replica> replica) implements StepInvariant {
        @Override
        public boolean holds() {
            var before = replica.before().proposer();
            var after = replica.after().proposer();
            boolean hasProposed =
                    after.nextOperationNumberToPropose() > before.nextOperationNumberToPropose();
            return !hasProposed
                    || before.requestQueue().isEmpty()
                    || !after.requestQueue().isEmpty()
                    || after.incompleteBatchTimer().isEmpty();
        }
    }

    /// A leader proposes for consecutive slots, starting at its truncation point.
    record Message2aLeavesNoGap(
            Packet<Message2a> sent, Packets<Message2a> proposals, Packets<StartingPhase2> starts)
            implements Invariant {
        @Override
        public boolean holds() {
            var bal = sent.message().bal();
            long opn = sent.message().opn();
            return starts.messages().anyMatch(new StartingPhase2(bal, opn)::equals)
                    || proposals
                            .messages()
                            .anyMatch(it -> it.bal().equals(bal) && it.opn() == opn - 1);
        }
    }
}
