package dev.ironwright.invariants.agreement;

import static dev.ironwright.protocols.Values.append;
import static dev.ironwright.protocols.Values.plus;
import static dev.ironwright.protocols.Values.put;

import dev.ironwright.protocols.*;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/// A pseudo-random protocol whose shared variables hold interchangeable hosts and values in sets,
/// maps, lists and nested records. Its choices depend only on which of them are equal.
final class RandomRegistry implements Protocol<RandomRegistry.Bounds> {

    /// The part of the model that singles out one host or value.
    enum Flaw {
        NONE,
        HOST_STEP,
        SHARED_STEP,
        PAIR_STEP,
        HOSTS_STEP,
        CLAIM
    }

    /// @param rarity one in this many tuples violates the invariant
    record Bounds(
            @Default("0") long seed,
            @Default("3") int members,
            @Default("2") int tokenCount,
            @Default("3") int steps,
            @Default("1000000") int rarity,
            @Default("NONE") Flaw flaw) {

        List<Token> tokens() {
            return Values.map(Values.range(1, tokenCount), Token::new);
        }

        int choose(int optionCount, Object... key) {
            return new SplittableRandom(31 * seed + Arrays.toString(key).hashCode())
                    .nextInt(optionCount);
        }
    }

    record Token(int id) {}

    record Link(HostId from, HostId to) {}

    record Member(Optional<HostId> partner, Optional<Token> token) {}

    record Registry(int steps, Set<Link> links, Map<HostId, Token> owners, List<Token> history) {

        Registry with(Link link) {
            return new Registry(steps + 1, plus(links, link), owners, history);
        }

        Registry with(HostId owner, Token token) {
            return new Registry(steps + 1, links, put(owners, owner, token), history);
        }

        Registry with(Token token) {
            return new Registry(steps + 1, links, owners, append(history, token));
        }
    }

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(
                        Member.class,
                        bounds.members,
                        _ -> Outcome.to(new Member(Optional.empty(), Optional.empty())))
                .shared(new Registry(0, Set.of(), Map.of(), List.of()))
                .symmetric(Member.class)
                .symmetric(bounds.tokens())
                .mayStop();
    }

    record Connect(HostId member, Bounds bounds) implements HostSharedAction<Member, Registry> {
        @Override
        public Outcome<Member> step(Member self, Registry registry, Local at) {
            if (registry.steps == bounds.steps || member.equals(at.self())) return skip("done");
            if (bounds.flaw == Flaw.HOST_STEP && registry.steps > 0 && member.index() == 0) {
                return skip("flawed");
            }
            boolean isLinkedBack = registry.links.contains(new Link(member, at.self()));
            int choice = bounds.choose(4, "connect", registry.steps, isLinkedBack);
            var next = choice == 0 ? new Member(Optional.of(member), self.token) : self;
            return to(next).write(registry.with(new Link(at.self(), member)));
        }
    }

    record Acquire(Token token, Bounds bounds) implements HostSharedAction<Member, Registry> {
        @Override
        public Outcome<Member> step(Member self, Registry registry, Local at) {
            boolean isOwned = registry.owners.containsValue(token);
            int choice = bounds.choose(3, "acquire", registry.steps, isOwned);
            if (registry.steps == bounds.steps || choice == 0) return skip("done");
            var next = choice == 1 ? new Member(self.partner, Optional.of(token)) : self;
            return to(next).write(registry.with(at.self(), token));
        }
    }

    record Log(Token token, Bounds bounds) implements SharedAction<Registry> {
        @Override
        public Outcome<Registry> step(Registry registry) {
            if (registry.steps == bounds.steps) return skip("done");
            boolean isFlawed = bounds.flaw == Flaw.SHARED_STEP && registry.steps > 0;
            return to(registry.with(isFlawed ? new Token(1) : token));
        }
    }

    record Pass(Bounds bounds) implements PairAction<Member, Member> {
        @Override
        public Outcome<Member> step(Member self, At<Member> other, Local at) {
            if (bounds.flaw == Flaw.PAIR_STEP && other.id().index() == 0) return stay();
            if (!self.partner.equals(Optional.of(other.id()))) return skip("not the partner");
            return to(new Member(Optional.empty(), other.state().token))
                    .write(new Member(other.state().partner, self.token));
        }
    }

    record Audit(Bounds bounds) implements ReadHosts<Registry, Member> {
        @Override
        public Outcome<Registry> step(Registry registry, Hosts<Member> members) {
            if (registry.steps == bounds.steps) return skip("done");
            return oneOf(
                    members.all().stream()
                            .limit(bounds.flaw == Flaw.HOSTS_STEP ? 1 : bounds.members)
                            .filter(it -> bounds.flaw != Flaw.NONE || it.state().token.isPresent())
                            .map(it -> to(registry.with(new Link(it.id(), it.id()))))
                            .toList());
        }
    }

    record Plausible(At<Member> member, Registry registry, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            boolean isOwner = registry.owners.containsKey(member.id());
            int linkCount = registry.links.size();
            return registry.steps < 2
                    || bounds.choose(bounds.rarity, isOwner, linkCount, registry.history.size())
                            > 0;
        }
    }

    record Logged(Registry registry, Bounds bounds) implements Constraint {
        @Override
        public boolean holds() {
            return bounds.flaw != Flaw.CLAIM
                    || !registry.history.equals(List.of(new Token(1), new Token(1)));
        }
    }
}
