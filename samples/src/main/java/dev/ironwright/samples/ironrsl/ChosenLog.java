package dev.ironwright.samples.ironrsl;

import static java.util.Comparator.comparing;

import dev.ironwright.protocols.Opaque;
import dev.ironwright.samples.ironrsl.RslMessage.Message2b;

import java.util.List;
import java.util.Set;

/// The log that the replicas have chosen so far, which ends at the first slot without a quorum.
///
/// @param votes the votes that a quorum has cast, including those after that slot
@Opaque
public record ChosenLog(Application application, int rememberedClients, Set<Message2b> votes) {

    public boolean isChosen(long slot) {
        return votes.stream().anyMatch(it -> it.opn() == slot);
    }

    /// Returns the first slot that is not chosen.
    public long length() {
        long last = votes.stream().mapToLong(Message2b::opn).max().orElse(-1);
        long slot = 0;
        while (slot <= last && isChosen(slot)) {
            slot++;
        }
        return slot;
    }

    /// Returns the batch of a slot's earliest quorum. Only a bug lets quorums disagree.
    public RequestBatch batchAt(long slot) {
        return votes.stream()
                .filter(it -> it.opn() == slot)
                .min(comparing(Message2b::bal))
                .map(Message2b::val)
                .orElse(new RequestBatch(List.of()));
    }

    /// Returns the specification's state after the first slots.
    public RslMachine.State stateAfter(long slots) {
        return slots <= 0
                ? RslMachine.initial(application, rememberedClients)
                : RequestFates.follow(
                        stateAfter(slots - 1), replicaAfter(slots - 1), batchAt(slots - 1));
    }

    /// Returns a replica's state after the first slots.
    public Application.State replicaAfter(long slots) {
        return slots <= 0
                ? application.initialize(rememberedClients)
                : Executor.applyBatch(replicaAfter(slots - 1), batchAt(slots - 1)).state();
    }
}
