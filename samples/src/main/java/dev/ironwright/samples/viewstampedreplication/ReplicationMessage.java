package dev.ironwright.samples.viewstampedreplication;

import dev.ironwright.protocols.*;

import java.util.List;
import java.util.Optional;

/// The messages of Viewstamped Replication, named as in the paper.
public sealed interface ReplicationMessage extends Message {

    /// A client's request to execute an operation.
    record Request(Operation operation) implements ReplicationMessage {}

    /// The response to a client. The result is the operation's position in the log.
    record Reply(int view, Operation operation, int result) implements ReplicationMessage {}

    /// A message from the primary during normal operation: [Prepare] or [Commit].
    sealed interface FromPrimary extends ReplicationMessage {

        int view();

        /// Returns the op-number that a replica must have reached to process this message.
        int requiredOpNumber();
    }

    /// Replicates an operation, and carries the primary's commit number.
    record Prepare(int view, Operation operation, int opNumber, int commit) implements FromPrimary {
        @Override
        public int requiredOpNumber() {
            return opNumber - 1;
        }
    }

    /// Announces the primary's commit number.
    record Commit(int view, int commit) implements FromPrimary {
        @Override
        public int requiredOpNumber() {
            return commit;
        }
    }

    /// Acknowledges all operations up to an op-number.
    record PrepareOk(int view, int opNumber) implements ReplicationMessage {}

    /// A message that makes its receiver join a view change.
    sealed interface ToNewView extends ReplicationMessage {

        int view();
    }

    /// Proposes a new view because the primary is suspected to have failed.
    record StartViewChange(int view) implements ToNewView {}

    /// Sends a replica's log to the new primary once a quorum supports the view change.
    record DoViewChange(int view, List<Operation> log, int lastNormal, int commit)
            implements ToNewView {}

    /// Announces a new view and its initial log.
    record StartView(int view, List<Operation> log, int commit) implements ReplicationMessage {}

    /// A restarted replica's request for the current state.
    record Recovery(int nonce) implements ReplicationMessage {}

    /// The response to a recovery request. Only the primary includes its log.
    record RecoveryResponse(int view, int nonce, Optional<Known> known)
            implements ReplicationMessage {}

    /// A log and how much of it is committed.
    record Known(List<Operation> log, int commit) {}

    /// Requests the log entries after an op-number, for state transfer.
    record GetState(int view, int after) implements ReplicationMessage {}

    /// Returns the log entries after an op-number, for state transfer.
    record NewState(int view, int after, List<Operation> rest, int commit)
            implements ReplicationMessage {}
}
