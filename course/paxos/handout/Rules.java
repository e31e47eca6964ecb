import dev.ironwright.protocols.*;

import java.util.Optional;
import java.util.Set;

/// The rules of Paxos. Fill in the four gaps and submit this file.
///
/// Your rules must work for any number of acceptors.
public interface Rules {

    /// Phase 1b: an acceptor receives a request for a promise.
    record GivePromise() implements Receive<PaxosLab.Acceptor, PaxosLab.Prepare> {
        @Override
        public Outcome<PaxosLab.Acceptor> step(
                PaxosLab.Acceptor self, Packet<PaxosLab.Prepare> in, Local at) {
            // Gap 1. Which ballots may it promise, and what must it report to the proposer?
            //     return to(new PaxosLab.Acceptor(…, …))
            //             .send(in.source(), new PaxosLab.Promise(…, …));
            return skip("gap 1 is open");
        }
    }

    /// Phase 2a: a proposer asks the acceptors to vote.
    record MakeProposal() implements HostAction<PaxosLab.Proposer> {
        @Override
        public Outcome<PaxosLab.Proposer> step(PaxosLab.Proposer self, Local at) {
            if (self.proposed()) return skip("has already proposed");
            // Gap 2. How many promises does it need, and which value must it propose?
            //     return to(self.with(PaxosLab.Proposer::proposed, true))
            //             .broadcast(at.hosts(PaxosLab.Acceptor.class), new PaxosLab.Propose(…));
            return skip("gap 2 is open");
        }
    }

    /// Phase 2b: an acceptor receives a proposal.
    record CastVote() implements Receive<PaxosLab.Acceptor, PaxosLab.Propose> {
        @Override
        public Outcome<PaxosLab.Acceptor> step(
                PaxosLab.Acceptor self, Packet<PaxosLab.Propose> in, Local at) {
            // Gap 3. When may it vote, and what must it record? Report every vote to the learner:
            //     .send(at.host(PaxosLab.Learner.class), new PaxosLab.Voted(…))
            return skip("gap 3 is open");
        }
    }

    /// Returns the value that these votes show to be chosen, if any.
    static Optional<PaxosLab.Colour> chosen(Set<PaxosLab.Cast> votes, int acceptors) {
        // Gap 4. When is a value chosen?
        return Optional.empty();
    }
}
