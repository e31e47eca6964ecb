package dev.ironwright.samples.viewstampedreplication;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.viewstampedreplication.ReplicationMessage.*;

import java.util.Optional;

/// The recovery protocol (section 4.3 of "Viewstamped Replication Revisited"): a crashed
/// replica restores its state from the others.
public interface CrashRecovery {

    /// A replica loses its state and restarts. Undelivered packets model a permanent crash.
    @Fault(replayable = true)
    record Crash(Bounds bounds) implements HostAction<Replica> {
        @Override
        public Outcome<Replica> step(Replica self, Local at) {
            if (self.nonce() == bounds.crashes()) return skip("no more crashes are allowed");
            return to(self.crashed()).broadcast(at.peers(), new Recovery(self.nonce() + 1));
        }
    }

    /// A replica responds to a recovery request with its view, and with its log if it is the
    /// primary.
    record ReceiveRecovery(Bounds bounds) implements Receive<Replica, Recovery> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<Recovery> in, Local at) {
            if (!self.isNormal()) return skip("is not in normal status");
            var primaryState =
                    bounds.isPrimary(self, at.self())
                            ? Optional.of(new Known(self.log(), self.commit()))
                            : Optional.<Known>empty();
            return to(self).send(
                            in.source(),
                            new RecoveryResponse(self.view(), in.message().nonce(), primaryState));
        }
    }

    /// A replica recovers after f+1 responses, including one from the latest view's primary.
    record Recover(Bounds bounds) implements ReadInbox<Replica, RecoveryResponse> {
        @Override
        public Outcome<Replica> step(Replica self, Inbox<RecoveryResponse> in, Local at) {
            if (!self.isRecovering()) return skip("is not recovering");
            var recoveredStates =
                    in.messages()
                            .filter(it -> it.nonce() == self.nonce())
                            .filter(it -> isLatestInQuorum(it, in))
                            .flatMap(it ->
                                    it.known().stream().map(known -> recoverFrom(self, it, known)))
                            .distinct()
                            .toList();
            if (recoveredStates.isEmpty()) return skip("needs f+1 responses, one from the primary");
            return oneOf(recoveredStates.stream().map(Outcome::to).toList());
        }

        /// Returns whether a quorum has responded with views no later than that of `response`.
        private boolean isLatestInQuorum(RecoveryResponse response, Inbox<RecoveryResponse> in) {
            var quorum =
                    in.sources(
                            it -> it.nonce() == response.nonce() && it.view() <= response.view());
            return quorum.size() > bounds.f();
        }

        private static Replica recoverFrom(
                Replica self, RecoveryResponse from, Known primaryState) {
            return self.enterView(from.view(), primaryState.log(), primaryState.commit());
        }
    }
}
