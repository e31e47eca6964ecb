package dev.ironwright.samples.ironrsl;

import dev.ironwright.protocols.*;

/// Structural invariants on which actions send each message and modify each replica. They are
/// named after IronFleet's lemmas and hold by construction.
public interface SendingInvariants {

    /// A step changes at most one replica.
    record ActionThatChangesReplicaIsThatReplicasAction(Change<Replica> one, Change<Replica> other)
            implements StepInvariant {
        @Override
        public boolean holds() {
            return one.id().equals(other.id())
                    || one.before().equals(one.after())
                    || other.before().equals(other.after());
        }
    }

    /// The round-robin scheduler advances by exactly one action per step.
    record ActionsAreTakenInTurn(Change<Replica> replica, IronRsl.Bounds bounds)
            implements StepInvariant {
        @Override
        public boolean holds() {
            int before = replica.before().nextActionIndex();
            int after = replica.after().nextActionIndex();
            return switch (bounds.parameters().scheduler()) {
                case FREE -> after == before;
                case ROUND_ROBIN ->
                        after == (before + 1) % Scheduling.ACTION_COUNT
                                || replica.after().equals(replica.before());
            };
        }
    }

    /// Every acceptor has one checkpoint entry per replica.
    record ReplicaConstantsAllConsistent(At<Replica> replica, IronRsl.Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return replica.state().acceptor().lastCheckpointedOperation().size()
                    == bounds.replicas();
        }
    }

    /// A 1a message is sent only on entering a new view.
    record ActionThatSends1aIsMaybeEnterNewViewAndSend1a(Observer observer) implements Invariant {
        @Override
        public boolean holds() {
            return !observer.misplaced().contains("Message1a");
        }
    }

    /// A 1b message is sent only in response to a 1a.
    record ActionThatSends1bIsProcess1a(Observer observer) implements Invariant {
        @Override
        public boolean holds() {
            return !observer.misplaced().contains("Message1b");
        }
    }

    /// A 2a message is sent only by the action that proposes a batch.
    record ActionThatSends2aIsMaybeNominateValueAndSend2a(Observer observer) implements Invariant {
        @Override
        public boolean holds() {
            return !observer.misplaced().contains("Message2a");
        }
    }

    /// A 2b message is sent only in response to a 2a.
    record ActionThatSends2bIsProcess2a(Observer observer) implements Invariant {
        @Override
        public boolean holds() {
            return !observer.misplaced().contains("Message2b");
        }
    }

    /// A heartbeat is sent by MaybeSendHeartbeat.
    record ActionThatSendsHeartbeatIsMaybeSendHeartbeat(Observer observer) implements Invariant {
        @Override
        public boolean holds() {
            return !observer.misplaced().contains("Heartbeat");
        }
    }

    /// A StartingPhase2 message is sent only on entering phase 2.
    record ActionThatSendsStartingPhase2IsMaybeEnterPhase2(Observer observer) implements Invariant {
        @Override
        public boolean holds() {
            return !observer.misplaced().contains("StartingPhase2");
        }
    }

    /// A state transfer is requested only in response to StartingPhase2 or a heartbeat.
    record ActionThatSendsAppStateRequestIsProcessStartingPhase2(Observer observer)
            implements Invariant {
        @Override
        public boolean holds() {
            return !observer.misplaced().contains("AppStateRequest");
        }
    }

    /// Application state is sent only in response to a state transfer request.
    record ActionThatSendsAppStateSupplyIsProcessAppStateRequest(Observer observer)
            implements Invariant {
        @Override
        public boolean holds() {
            return !observer.misplaced().contains("AppStateSupply");
        }
    }

    /// A reply is sent only on executing a request or from the reply cache.
    record ActionThatSendsReplyIsMaybeExecuteOrReplyFromCache(Observer observer)
            implements Invariant {
        @Override
        public boolean holds() {
            return !observer.misplaced().contains("MessageReply");
        }
    }
}
