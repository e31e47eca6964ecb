package dev.ironwright.samples.twophasecommit;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.List;
import java.util.Set;

/// Two-phase commit: resource managers either all commit a transaction or all abort it.
///
/// A resource manager may abort until it has prepared, and then waits for the decision. The
/// transaction manager commits once all have prepared, and may abort at any earlier time. As in
/// Lamport's TwoPhase specification, the decision is broadcast atomically and hosts do not
/// crash.
public final class TwoPhaseCommit implements Protocol<TwoPhaseCommit.Bounds> {

    /// The number of resource managers.
    ///
    /// @param fair whether the transaction manager eventually decides, and delivery is fair
    public record Bounds(
            @Default("3") @Range(min = 1, max = 30) int resourceManagers,
            @Default("false") boolean fair) {}

    /// The state of a resource manager in the transaction.
    public enum Stage {
        WORKING,
        PREPARED,
        COMMITTED,
        ABORTED
    }

    /// A participant in the transaction.
    public record ResourceManager(Stage stage) {}

    /// The transaction manager's decision.
    public enum Decision {
        NONE,
        COMMIT,
        ABORT
    }

    /// The coordinator of the transaction.
    ///
    /// @param prepared the resource managers known to be prepared
    public record TransactionManager(Decision decision, Set<HostId> prepared)
            implements Copyable<TransactionManager> {}

    /// The messages of the protocol.
    public sealed interface TwoPhaseMessage extends Message {}

    /// A resource manager's vote to commit.
    public record Prepared() implements TwoPhaseMessage {}

    /// The decision to commit.
    public record Commit() implements TwoPhaseMessage {}

    /// The decision to abort.
    public record Abort() implements TwoPhaseMessage {}

    @Override
    public Setup setup(Bounds bounds) {
        var setup =
                new Setup()
                        .hosts(
                                ResourceManager.class,
                                bounds.resourceManagers(),
                                _ -> Outcome.to(new ResourceManager(Stage.WORKING)))
                        .hosts(
                                TransactionManager.class,
                                1,
                                _ -> Outcome.to(new TransactionManager(Decision.NONE, Set.of())))
                        .over(Network.UNORDERED_DUPLICATING)
                        .symmetric(ResourceManager.class);
        return bounds.fair ? setup.roundRobin() : setup;
    }

    /// A resource manager prepares and notifies the transaction manager.
    public record Prepare() implements HostAction<ResourceManager> {
        @Override
        public Outcome<ResourceManager> step(ResourceManager self, Local at) {
            if (self.stage != Stage.WORKING) return skip("is not in state WORKING");
            return to(new ResourceManager(Stage.PREPARED))
                    .send(at.host(TransactionManager.class), new Prepared());
        }
    }

    /// A working resource manager aborts on its own, without sending a message.
    public record ChooseToAbort() implements HostAction<ResourceManager> {
        @Override
        public Outcome<ResourceManager> step(ResourceManager self, Local at) {
            if (self.stage != Stage.WORKING) return skip("is not in state WORKING");
            return to(new ResourceManager(Stage.ABORTED));
        }
    }

    /// A resource manager receives the decision to commit.
    public record ObeyCommit() implements Receive<ResourceManager, Commit> {
        @Override
        public Outcome<ResourceManager> step(ResourceManager self, Packet<Commit> in, Local at) {
            return to(new ResourceManager(Stage.COMMITTED));
        }
    }

    /// A resource manager receives the decision to abort.
    public record ObeyAbort() implements Receive<ResourceManager, Abort> {
        @Override
        public Outcome<ResourceManager> step(ResourceManager self, Packet<Abort> in, Local at) {
            return to(new ResourceManager(Stage.ABORTED));
        }
    }

    /// The transaction manager records that a resource manager is prepared.
    public record HearPrepared() implements Receive<TransactionManager, Prepared> {
        @Override
        public Outcome<TransactionManager> step(
                TransactionManager self, Packet<Prepared> in, Local at) {
            if (self.decision != Decision.NONE) return skip("has already decided");
            return to(self.with(TransactionManager::prepared, plus(self.prepared, in.source())));
        }
    }

    /// All are prepared, so the transaction manager commits.
    public record DecideToCommit() implements HostAction<TransactionManager> {
        @Override
        public Outcome<TransactionManager> step(TransactionManager self, Local at) {
            if (self.decision != Decision.NONE) return skip("has already decided");
            var managers = at.hosts(ResourceManager.class);
            if (self.prepared.size() < managers.size()) {
                return skip("not all resource managers have sent Prepared");
            }
            return to(self.with(TransactionManager::decision, Decision.COMMIT))
                    .broadcast(managers, new Commit());
        }
    }

    /// The transaction manager aborts, for whatever reason.
    public record DecideToAbort() implements HostAction<TransactionManager> {
        @Override
        public Outcome<TransactionManager> step(TransactionManager self, Local at) {
            if (self.decision != Decision.NONE) return skip("has already decided");
            return to(self.with(TransactionManager::decision, Decision.ABORT))
                    .broadcast(at.hosts(ResourceManager.class), new Abort());
        }
    }

    /// No resource manager commits while another aborts.
    public record Consistent(At<ResourceManager> one, At<ResourceManager> other)
            implements Invariant {
        @Override
        public boolean holds() {
            return one.state().stage() != Stage.COMMITTED || other.state().stage() != Stage.ABORTED;
        }
    }

    /// Two-phase commit refines the specification of atomic commitment.
    public record RefinesTransactionCommit(Hosts<ResourceManager> managers)
            implements Refinement<TransactionCommitSpec.Transaction> {
        @Override
        public Specified specification() {
            return new TransactionCommitSpec()
                    .within(new TransactionCommitSpec.Bounds(managers.size()));
        }

        @Override
        public TransactionCommitSpec.Transaction abstraction() {
            return new TransactionCommitSpec.Transaction(
                    managers.states().map(ResourceManager::stage).toList());
        }
    }

    /// Every resource manager eventually commits or aborts.
    @When("fair")
    public record EverybodySettles(At<ResourceManager> manager, At<TransactionManager> decider)
            implements Chain {
        @Override
        public List<Link> links() {
            var decision = decider.state().decision();
            var self = manager.id();
            return List.of(
                    link("nothing is decided", decision == Decision.NONE)
                            .by(DecideToAbort.class, decider.id()),
                    link("it was decided to commit", decision == Decision.COMMIT)
                            .by(ObeyCommit.class, self),
                    link("it was decided to abort", decision == Decision.ABORT)
                            .by(ObeyAbort.class, self));
        }

        @Override
        public boolean reached() {
            return switch (manager.state().stage()) {
                case WORKING, PREPARED -> false;
                case COMMITTED, ABORTED -> true;
            };
        }
    }

    /// A transaction can be committed.
    public record CanCommit(At<ResourceManager> manager) implements Reachable {
        @Override
        public boolean holds() {
            return manager.state().stage() == Stage.COMMITTED;
        }
    }

    /// The transaction manager can abort after a resource manager has prepared.
    public record CanAbortPrepared(At<TransactionManager> manager) implements Reachable {
        @Override
        public boolean holds() {
            return manager.state().decision() == Decision.ABORT
                    && !manager.state().prepared().isEmpty();
        }
    }

    /// A resource manager can abort before anything is decided.
    public record CanAbortAlone(At<ResourceManager> manager, At<TransactionManager> decider)
            implements Reachable {
        @Override
        public boolean holds() {
            return manager.state().stage() == Stage.ABORTED
                    && decider.state().decision() == Decision.NONE;
        }
    }

    /// A prepared resource manager can abort on receiving the decision.
    public record CanAbortWhenTold(At<ResourceManager> manager, Packet<Prepared> word)
            implements Reachable {
        @Override
        public boolean holds() {
            return word.source().equals(manager.id()) && manager.state().stage() == Stage.ABORTED;
        }
    }

    /// The protocol terminates when every resource manager has committed or aborted.
    public record Settled(At<ResourceManager> manager) implements Final {
        @Override
        public boolean holds() {
            return switch (manager.state().stage()) {
                case WORKING, PREPARED -> false;
                case COMMITTED, ABORTED -> true;
            };
        }
    }
}
