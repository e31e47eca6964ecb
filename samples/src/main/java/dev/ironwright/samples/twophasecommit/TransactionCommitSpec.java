package dev.ironwright.samples.twophasecommit;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.twophasecommit.TwoPhaseCommit.Stage;

import java.util.Collections;
import java.util.List;

/// The specification of atomic commitment: all resource managers commit, or none does.
///
/// This is Lamport's TCommit, as in the sample `transaction-commit`.
public final class TransactionCommitSpec implements Specification<TransactionCommitSpec.Bounds> {

    /// The number of resource managers.
    public record Bounds(@Default("3") @Range(min = 1, max = 30) int resourceManagers) {

        /// The resource managers by number.
        public List<Integer> managers() {
            return range(0, resourceManagers - 1);
        }
    }

    /// The states of all resource managers.
    public record Transaction(List<Stage> stages) {}

    @Override
    public Setup setup(Bounds bounds) {
        var initialStages = Collections.nCopies(bounds.resourceManagers, Stage.WORKING);
        return new Setup().shared(new Transaction(initialStages));
    }

    /// A working resource manager prepares to commit.
    public record Prepare(@In("managers") int manager) implements SharedAction<Transaction> {
        @Override
        public Outcome<Transaction> step(Transaction state) {
            if (state.stages.get(manager) != Stage.WORKING) return skip("is not in state WORKING");
            return to(new Transaction(replace(state.stages, manager, Stage.PREPARED)));
        }
    }

    /// A resource manager commits, when all have at least prepared.
    public record Commit(@In("managers") int manager) implements SharedAction<Transaction> {
        @Override
        public Outcome<Transaction> step(Transaction state) {
            if (state.stages.get(manager) != Stage.PREPARED) return skip("is not prepared");
            if (state.stages.contains(Stage.WORKING)) {
                return skip("another resource manager is not prepared");
            }
            if (state.stages.contains(Stage.ABORTED)) {
                return skip("a resource manager has aborted");
            }
            return to(new Transaction(replace(state.stages, manager, Stage.COMMITTED)));
        }
    }

    /// A resource manager aborts, provided that none has committed.
    public record Abort(@In("managers") int manager) implements SharedAction<Transaction> {
        @Override
        public Outcome<Transaction> step(Transaction state) {
            if (state.stages.get(manager) == Stage.ABORTED) return skip("has already aborted");
            if (state.stages.contains(Stage.COMMITTED)) {
                return skip("a resource manager has committed");
            }
            return to(new Transaction(replace(state.stages, manager, Stage.ABORTED)));
        }
    }

    /// The transaction terminates when every resource manager has committed or aborted.
    public record Settled(Transaction all) implements Final {
        @Override
        public boolean holds() {
            return !all.stages.contains(Stage.WORKING) && !all.stages.contains(Stage.PREPARED);
        }
    }
}
