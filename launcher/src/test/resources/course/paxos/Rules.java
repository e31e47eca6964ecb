import dev.ironwright.protocols.*;

import java.util.Comparator;
import java.util.Optional;
import java.util.Set;

/// The reference solution.
public interface Rules {

    record GivePromise() implements Receive<PaxosLab.Acceptor, PaxosLab.Prepare> {
        @Override
        public Outcome<PaxosLab.Acceptor> step(
                PaxosLab.Acceptor self, Packet<PaxosLab.Prepare> in, Local at) {
            int ballot = in.message().ballot();
            if (ballot <= self.promised()) return skip("has promised this ballot or a higher one");
            return to(new PaxosLab.Acceptor(ballot, self.last()))
                    .send(in.source(), new PaxosLab.Promise(ballot, self.last()));
        }
    }

    record MakeProposal() implements HostAction<PaxosLab.Proposer> {
        @Override
        public Outcome<PaxosLab.Proposer> step(PaxosLab.Proposer self, Local at) {
            if (self.proposed()) return skip("has already proposed");
            int acceptors = at.hosts(PaxosLab.Acceptor.class).size();
            if (self.promises().size() * 2 <= acceptors) return skip("no majority has promised");
            var value =
                    self.promises().stream()
                            .flatMap(answer -> answer.last().stream())
                            .max(Comparator.comparingInt(PaxosLab.Vote::ballot))
                            .map(PaxosLab.Vote::value)
                            .orElse(self.wish());
            return to(self.with(PaxosLab.Proposer::proposed, true))
                    .broadcast(
                            at.hosts(PaxosLab.Acceptor.class),
                            new PaxosLab.Propose(new PaxosLab.Vote(self.ballot(), value)));
        }
    }

    record CastVote() implements Receive<PaxosLab.Acceptor, PaxosLab.Propose> {
        @Override
        public Outcome<PaxosLab.Acceptor> step(
                PaxosLab.Acceptor self, Packet<PaxosLab.Propose> in, Local at) {
            var vote = in.message().vote();
            if (vote.ballot() < self.promised()) return skip("has promised a higher ballot");
            if (self.last().equals(Optional.of(vote))) return skip("has already cast this vote");
            return to(new PaxosLab.Acceptor(vote.ballot(), Optional.of(vote)))
                    .send(at.host(PaxosLab.Learner.class), new PaxosLab.Voted(vote));
        }
    }

    static Optional<PaxosLab.Colour> chosen(Set<PaxosLab.Cast> votes, int acceptors) {
        return votes.stream()
                .map(PaxosLab.Cast::vote)
                .filter(vote ->
                        votes.stream().filter(cast -> cast.vote().equals(vote)).count() * 2
                                > acceptors)
                .map(PaxosLab.Vote::value)
                .findFirst();
    }
}
