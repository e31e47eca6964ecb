import static dev.ironwright.protocols.Values.plus;

import dev.ironwright.protocols.*;

import java.util.Optional;
import java.util.Set;

/// A lease from a majority of voters that have no disks, proved for all sizes and durations.
///
/// Each host measures durations on its own clock. A candidate starts its timer before it asks,
/// so its lease ends before the voters' promises do. A restarted voter has forgotten its
/// promise, and therefore grants nothing for the length of one lease.
public final class QuorumLease implements Protocol<QuorumLease.Bounds> {
    record Bounds(
            @Default("1") @Range(min = 1) int voters,
            @Default("2") @Range(min = 1) int candidates,
            @Default("3") @Range(min = 1) int length,
            @Default("1") @Range(min = 1) int skew,
            @Default("4") @Range(min = 0) int lastTick) {}

    /// Before the tick `until` of its clock, a voter grants a lease only to the holder.
    record Voter(boolean hasRestarted, Optional<HostId> holder, int until) {}

    /// The tick at which a candidate last asked, and the voters that granted that request.
    record Candidate(int start, Set<HostId> grants) {}

    /// The tick identifies the request. A voter returns it without interpreting it.
    record Ask(int start) implements Message {}

    record Grant(int start) implements Message {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(Voter.class, bounds.voters, _ -> Outcome.to(new Voter(false, Optional.empty(), 0)))
                .hosts(Candidate.class, bounds.candidates, _ -> Outcome.to(new Candidate(0, Set.of())))
                .clocks(bounds.lastTick, bounds.skew)
                .faults(new Faults().crashes(Voter.class, 1, _ -> new Voter(true, Optional.empty(), 0)))
                .over(Network.UNORDERED_DUPLICATING)
                .mayStop();
    }

    /// A candidate starts its timer and asks all voters.
    record Campaign(Clock now) implements HostAction<Candidate> {
        @Override
        public Outcome<Candidate> step(Candidate self, Local at) {
            return to(new Candidate(now.tick(), Set.of())).broadcast(at.hosts(Voter.class), new Ask(now.tick()));
        }
    }

    /// A restarted voter waits until any promise that it has forgotten has expired.
    record Recover(Clock now, Bounds bounds) implements HostAction<Voter> {
        @Override
        public Outcome<Voter> step(Voter self, Local at) {
            if (!self.hasRestarted) return skip("has not restarted");
            return to(new Voter(false, Optional.empty(), now.tick() + bounds.length));
        }
    }

    /// A voter grants or renews a lease.
    record OnAsk(Clock now, Bounds bounds) implements Receive<Voter, Ask> {
        @Override
        public Outcome<Voter> step(Voter self, Packet<Ask> in, Local at) {
            var asker = Optional.of(in.source());
            if (self.hasRestarted) return skip("is recovering");
            if (!self.holder.equals(asker) && now.tick() < self.until) return skip("another lease is active");
            return to(new Voter(false, asker, now.tick() + bounds.length))
                    .send(in.source(), new Grant(in.message().start));
        }
    }

    /// A candidate counts a grant of its latest request.
    record OnGrant() implements Receive<Candidate, Grant> {
        @Override
        public Outcome<Candidate> step(Candidate self, Packet<Grant> in, Local at) {
            if (in.message().start != self.start) return skip("the grant is stale");
            return to(new Candidate(self.start, plus(self.grants, in.source())));
        }
    }

    /// Whether a request's timer still runs. The margin is twice the skew, because a voter's
    /// clock may be behind when it grants the lease, and ahead when the lease ends.
    static boolean isActive(HostId candidate, int start, Environment time, Bounds bounds) {
        return time.clock(candidate).tick() < start + bounds.length - 2 * bounds.skew;
    }

    static boolean leads(At<Candidate> candidate, Environment time, Bounds bounds) {
        return candidate.state().grants.size() > bounds.voters / 2 && isActive(candidate.id(), candidate.state().start, time, bounds);
    }

    /// No two candidates lead at once.
    record OneLeader(At<Candidate> one, At<Candidate> other, Environment time, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return one.id().equals(other.id()) || !leads(one, time, bounds) || !leads(other, time, bounds);
        }
    }

    /// A candidate's timer starts before its request is sent.
    @ProofOnly
    record AskIsPast(Packet<Ask> ask, Environment time) implements Invariant {
        @Override
        public boolean holds() { return ask.message().start <= time.clock(ask.source()).tick(); }
    }

    /// A candidate's timer starts before its request is granted.
    @ProofOnly
    record GrantIsPast(Packet<Grant> grant, Environment time) implements Invariant {
        @Override
        public boolean holds() { return grant.message().start <= time.clock(grant.destination()).tick(); }
    }

    /// While a grant is active, its voter rejects all other candidates.
    @ProofOnly
    record VoterWaits(Packet<Grant> grant, At<Voter> voter, Environment time, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            var self = voter.state();
            int start = grant.message().start;
            boolean waitsLongEnough = self.until >= start + bounds.length - bounds.skew;
            boolean excludesOthers = self.holder.isEmpty() || self.holder.equals(Optional.of(grant.destination()));
            return !grant.source().equals(voter.id())
                    || !isActive(grant.destination(), start, time, bounds)
                    || self.hasRestarted
                    || (waitsLongEnough && excludesOthers);
        }
    }

    /// A voter's active grants all go to one candidate.
    @ProofOnly
    record OneActiveGrant(Packet<Grant> one, Packet<Grant> other, Environment time, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return !one.source().equals(other.source())
                    || one.destination().equals(other.destination())
                    || !isActive(one.destination(), one.message().start, time, bounds)
                    || !isActive(other.destination(), other.message().start, time, bounds);
        }
    }

    /// A candidate counts only real grants. Two majorities share a voter, so `OneLeader` follows.
    @ProofOnly
    record GrantsWereSent(At<Candidate> candidate, Packets<Grant> sent) implements Invariant {
        @Override
        public boolean holds() {
            return candidate.state().grants.stream().allMatch(this::hasGranted);
        }

        private boolean hasGranted(HostId voter) {
            var grant = new Packet<>(voter, candidate.id(), new Grant(candidate.state().start));
            return sent.stream().anyMatch(it -> it.equals(grant));
        }
    }
}
