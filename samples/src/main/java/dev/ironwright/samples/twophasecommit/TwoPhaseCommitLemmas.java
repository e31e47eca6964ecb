package dev.ironwright.samples.twophasecommit;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.twophasecommit.TwoPhaseCommit.Abort;
import dev.ironwright.samples.twophasecommit.TwoPhaseCommit.Commit;
import dev.ironwright.samples.twophasecommit.TwoPhaseCommit.Decision;
import dev.ironwright.samples.twophasecommit.TwoPhaseCommit.Prepared;
import dev.ironwright.samples.twophasecommit.TwoPhaseCommit.ResourceManager;
import dev.ironwright.samples.twophasecommit.TwoPhaseCommit.Stage;
import dev.ironwright.samples.twophasecommit.TwoPhaseCommit.TransactionManager;
import dev.ironwright.samples.twophasecommit.TwoPhaseCommit.TwoPhaseMessage;

/// The lemmas for `prove`, which imply consistency and the refinement.
@ProofOnly
interface TwoPhaseCommitLemmas {

    /// Returns true if the manager has stopped working, and has not aborted on its own.
    private static boolean isPreparedOrFollowsDecision(
            At<ResourceManager> manager, At<TransactionManager> coordinator) {
        var stage = manager.state().stage();
        return stage != Stage.WORKING
                && (stage != Stage.ABORTED || coordinator.state().decision() == Decision.ABORT);
    }

    /// The transaction manager does not count itself as prepared.
    record OnlyResourceManagersPrepare(At<TransactionManager> decider) implements Invariant {
        @Override
        public boolean holds() {
            return !decider.state().prepared().contains(decider.id());
        }
    }

    /// `Abort` is sent only after the decision to abort.
    record AbortWasDecided(Packet<Abort> abort, At<TransactionManager> decider)
            implements Invariant {
        @Override
        public boolean holds() {
            return decider.state().decision() == Decision.ABORT;
        }
    }

    /// `Commit` is sent only after the decision to commit.
    record CommitWasDecided(Packet<Commit> commit, At<TransactionManager> decider)
            implements Invariant {
        @Override
        public boolean holds() {
            return decider.state().decision() == Decision.COMMIT;
        }
    }

    /// Once `Commit` is sent, every resource manager has prepared, and none has aborted.
    record CommitMeansAllPrepared(Packet<Commit> commit, At<ResourceManager> manager)
            implements Invariant {
        @Override
        public boolean holds() {
            return manager.state().stage() == Stage.PREPARED
                    || manager.state().stage() == Stage.COMMITTED;
        }
    }

    /// A resource manager commits only after the decision to commit.
    record CommittedWasDecided(At<ResourceManager> manager, At<TransactionManager> decider)
            implements Invariant {
        @Override
        public boolean holds() {
            return manager.state().stage() != Stage.COMMITTED
                    || decider.state().decision() == Decision.COMMIT;
        }
    }

    /// Once a resource manager has committed, none is still working.
    record CommittedExcludesWorking(At<ResourceManager> committed, At<ResourceManager> manager)
            implements Invariant {
        @Override
        public boolean holds() {
            return committed.state().stage() != Stage.COMMITTED
                    || manager.state().stage() != Stage.WORKING;
        }
    }

    /// A resource manager that has sent `Prepared` waits for the decision.
    record SenderOfPreparedWaits(
            Packet<Prepared> prepared, At<ResourceManager> manager, At<TransactionManager> decider)
            implements Invariant {
        @Override
        public boolean holds() {
            return !prepared.source().equals(manager.id())
                    || isPreparedOrFollowsDecision(manager, decider);
        }
    }

    /// So does a resource manager that is counted as prepared.
    record CountedManagerWaits(At<ResourceManager> manager, At<TransactionManager> decider)
            implements Invariant {
        @Override
        public boolean holds() {
            return !decider.state().prepared().contains(manager.id())
                    || isPreparedOrFollowsDecision(manager, decider);
        }
    }

    /// For liveness: a decision has been sent to every resource manager.
    record DecisionWasSent(
            At<TransactionManager> decider,
            At<ResourceManager> manager,
            Packets<TwoPhaseMessage> sent)
            implements Invariant {
        @Override
        public boolean holds() {
            var decision = decider.state().decision();
            TwoPhaseMessage message = decision == Decision.COMMIT ? new Commit() : new Abort();
            return decision == Decision.NONE
                    || sent.all().contains(new Packet<>(decider.id(), manager.id(), message));
        }
    }
}
