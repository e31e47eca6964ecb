package dev.ironwright.samples.transactioncommit;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.Collections;
import java.util.List;

/// Lamport's TCommit specification: resource managers either all commit or all abort.
///
/// It specifies atomic commitment without a protocol, so each step reads the states of all
/// resource managers. Two-phase commit refines it.
public final class TransactionCommit implements Protocol<TransactionCommit.Bounds> {

    /// The number of resource managers.
    public record Bounds(@Default("3") @Range(min = 1, max = 30) int resourceManagers) {

        /// The resource managers by number.
        public List<Integer> managers() {
            return range(0, resourceManagers - 1);
        }
    }

    /// The state of a resource manager in the transaction.
    public enum Stage {
        WORKING,
        PREPARED,
        COMMITTED,
        ABORTED
    }

    /// The states of all resource managers.
    public record Transaction(List<Stage> stages) {

        Stage stageOf(int manager) {
            return stages.get(manager);
        }

        boolean canCommit() {
            return !stages.contains(Stage.WORKING) && !stages.contains(Stage.ABORTED);
        }
    }

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .shared(
                        new Transaction(
                                Collections.nCopies(bounds.resourceManagers, Stage.WORKING)));
    }

    /// A working resource manager prepares to commit.
    public record Prepare(@In("managers") int manager) implements SharedAction<Transaction> {
        @Override
        public Outcome<Transaction> step(Transaction transaction) {
            if (transaction.stageOf(manager) != Stage.WORKING) {
                return skip("is not in state WORKING");
            }
            return to(new Transaction(replace(transaction.stages, manager, Stage.PREPARED)));
        }
    }

    /// A resource manager commits, since all have at least prepared.
    public record Commit(@In("managers") int manager) implements SharedAction<Transaction> {
        @Override
        public Outcome<Transaction> step(Transaction transaction) {
            if (transaction.stageOf(manager) != Stage.PREPARED) return skip("is not prepared");
            if (!transaction.canCommit()) return skip("another resource manager is not prepared");
            return to(new Transaction(replace(transaction.stages, manager, Stage.COMMITTED)));
        }
    }

    /// A resource manager aborts, provided that none has committed.
    public record Abort(@In("managers") int manager) implements SharedAction<Transaction> {
        @Override
        public Outcome<Transaction> step(Transaction transaction) {
            var stage = transaction.stageOf(manager);
            if (stage != Stage.WORKING && stage != Stage.PREPARED) {
                return skip("has committed or aborted");
            }
            if (transaction.stages.contains(Stage.COMMITTED)) {
                return skip("a resource manager has committed");
            }
            return to(new Transaction(replace(transaction.stages, manager, Stage.ABORTED)));
        }
    }

    /// No resource manager commits while another aborts.
    public record Consistent(Transaction all) implements Invariant {
        @Override
        public boolean holds() {
            return !(all.stages.contains(Stage.COMMITTED) && all.stages.contains(Stage.ABORTED));
        }
    }

    /// A decision to commit or abort never changes.
    public record Irrevocable(Change<Transaction> step, @In("managers") int manager)
            implements StepInvariant {
        @Override
        public boolean holds() {
            return switch (step.before().stageOf(manager)) {
                case WORKING, PREPARED -> true;
                case COMMITTED, ABORTED ->
                        step.after().stageOf(manager) == step.before().stageOf(manager);
            };
        }
    }

    /// A transaction can be committed.
    public record CanCommit(Transaction all) implements Reachable {
        @Override
        public boolean holds() {
            return all.stages.contains(Stage.COMMITTED);
        }
    }

    /// The protocol terminates when every resource manager has committed or aborted.
    public record Settled(Transaction all) implements Final {
        @Override
        public boolean holds() {
            return !all.stages.contains(Stage.WORKING) && !all.stages.contains(Stage.PREPARED);
        }
    }
}
