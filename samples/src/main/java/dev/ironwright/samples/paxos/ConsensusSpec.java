package dev.ironwright.samples.paxos;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.paxos.Paxos.Value;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The specification of consensus: one proposed value is chosen, and only that value is
/// learned.
///
/// This is Lamport's Consensus specification, extended with learners.
public final class ConsensusSpec implements Specification<ConsensusSpec.Bounds> {

    /// The numbers of proposers, each with its own value, and of learners.
    public record Bounds(
            @Default("2") @Range(min = 1, max = 4) int proposers,
            @Default("1") @Range(min = 1, max = 9) int learners) {

        /// The proposed values.
        public List<Value> values() {
            return List.of(Value.values()).subList(0, Math.min(proposers, Value.values().length));
        }

        /// The learners by number.
        public List<Integer> learnerIndexes() {
            return range(0, learners - 1);
        }
    }

    /// The chosen value, and the value that each learner has learned.
    public record Consensus(Set<Value> chosen, List<Optional<Value>> learned) {}

    @Override
    public Setup setup(Bounds bounds) {
        var nothingLearned = Collections.nCopies(bounds.learners, Optional.<Value>empty());
        return new Setup().shared(new Consensus(Set.of(), nothingLearned));
    }

    /// A value is chosen, and no other will be.
    public record Choose(@In("values") Value value) implements SharedAction<Consensus> {
        @Override
        public Outcome<Consensus> step(Consensus state) {
            if (!state.chosen.isEmpty()) return skip("a value is already chosen");
            return to(new Consensus(Set.of(value), state.learned));
        }
    }

    /// A learner learns what is chosen, once and for all.
    public record Learn(@In("learnerIndexes") int learner) implements SharedAction<Consensus> {
        @Override
        public Outcome<Consensus> step(Consensus state) {
            if (state.chosen.isEmpty()) return skip("no value is chosen yet");
            if (state.learned.get(learner).isPresent()) return skip("has already learned a value");
            var learned = replace(state.learned, learner, state.chosen.stream().findFirst());
            return to(new Consensus(state.chosen, learned));
        }
    }

    /// Consensus terminates when every learner has learned the chosen value.
    public record AllKnow(Consensus all) implements Final {
        @Override
        public boolean holds() {
            return all.learned.stream().allMatch(Optional::isPresent);
        }
    }
}
