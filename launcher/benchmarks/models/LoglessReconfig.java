import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;
import java.util.*;

/// MongoDB's reconfiguration without a log. An election changes a whole quorum in one step, so the servers' states are shared.
/// Source of the problem: Schultz and others, MongoLoglessDynamicRaft, in the endive suite.
public final class LoglessReconfig implements Protocol<LoglessReconfig.Bounds> {

    record Bounds(
            @Default("3") @Range(min = 1) int servers,
            @Default("2") int lastTerm,
            @Default("2") int lastVersion) {}

    record Server() {}

    record Config(Set<HostId> members, int term, int version) {
        boolean isNewerThan(Config other) {
            return term > other.term || term == other.term && version > other.version;
        }

        boolean isQuorum(Set<HostId> some) {
            return members.containsAll(some) && 2 * some.size() > members.size();
        }
    }

    record State(int term, boolean primary, Config config) {}

    record Cluster(Map<HostId, State> states) {
        State of(HostId server) {
            return states.get(server);
        }
    }

    public Setup setup(Bounds bounds) {
        var all = HostId.all(Server.class, bounds.servers());
        return new Setup()
                .shared(new Cluster(mapOf(all, _ -> new State(0, false, new Config(Set.copyOf(all), 0, 0)))))
                .hosts(Server.class, bounds.servers(), _ -> Outcome.to(new Server()))
                .mayStop();
    }

    record Elect(@In("server") Set<HostId> voters, Bounds bounds) implements HostSharedAction<Server, Cluster> {
        public Outcome<Server> step(Server self, Cluster cluster, Local at) {
            var mine = cluster.of(at.self());
            int term = mine.term + 1;
            if (term > bounds.lastTerm()) return skip("the terms are used up");
            if (!voters.contains(at.self()) || !mine.config.isQuorum(voters)) return skip("has no quorum");
            if (voters.stream().anyMatch(v -> cluster.of(v).term >= term || cluster.of(v).config.isNewerThan(mine.config))) {
                return skip("a voter refuses");
            }
            var states = mapOf(at.role(), s -> voters.contains(s) ? new State(term, false, cluster.of(s).config) : cluster.of(s));
            var config = new Config(mine.config.members, term, mine.config.version);
            return to(self).write(new Cluster(put(states, at.self(), new State(term, true, config))));
        }
    }

    /// A primary adds or removes one member, once a quorum has its term and its configuration.
    record Reconfigure(HostId server, Bounds bounds) implements HostSharedAction<Server, Cluster> {
        public Outcome<Server> step(Server self, Cluster cluster, Local at) {
            var mine = cluster.of(at.self());
            var old = mine.config;
            if (!mine.primary || server.equals(at.self()) || old.version >= bounds.lastVersion()) return skip("cannot reconfigure");
            var current = filter(old.members, s -> cluster.of(s).term == mine.term
                    && cluster.of(s).config.term == old.term && cluster.of(s).config.version == old.version);
            if (!old.isQuorum(current)) return skip("its configuration is not committed");
            var members = old.members.contains(server) ? minus(old.members, server) : plus(old.members, server);
            var next = new State(mine.term, true, new Config(members, mine.term, old.version + 1));
            return to(self).write(new Cluster(put(cluster.states, at.self(), next)));
        }
    }

    record LearnConfig(HostId server) implements HostSharedAction<Server, Cluster> {
        public Outcome<Server> step(Server self, Cluster cluster, Local at) {
            var mine = cluster.of(at.self());
            var config = cluster.of(server).config;
            if (mine.primary || !config.isNewerThan(mine.config)) return skip("learns nothing");
            return to(self).write(new Cluster(put(cluster.states, at.self(), new State(mine.term, false, config))));
        }
    }

    record LearnTerm(HostId server) implements HostSharedAction<Server, Cluster> {
        public Outcome<Server> step(Server self, Cluster cluster, Local at) {
            var mine = cluster.of(at.self());
            int term = cluster.of(server).term;
            if (term <= mine.term) return skip("learns nothing");
            return to(self).write(new Cluster(put(cluster.states, at.self(), new State(term, false, mine.config))));
        }
    }

    @Proof(uses = {PrimaryOwnsItsConfig.class, ActiveConfigsKnowTerms.class})
    record OnePrimaryPerTerm(At<Server> a, At<Server> b, Cluster cluster) implements Invariant {
        public boolean holds() {
            var one = cluster.of(a.id());
            var other = cluster.of(b.id());
            return a.id().equals(b.id()) || !(one.primary && other.primary && one.term == other.term);
        }
    }

    /// A configuration is active while a quorum of its members has no newer one, and could elect a primary.
    static boolean isActive(Config config, Cluster cluster) {
        return config.isQuorum(filter(config.members, s -> !cluster.of(s).config.isNewerThan(config)));
    }

    @Proof
    record PrimaryOwnsItsConfig(At<Server> a, Cluster cluster) implements Invariant {
        public boolean holds() {
            var one = cluster.of(a.id());
            return !one.primary || one.config.term == one.term;
        }
    }

    @Proof(uses = {PrimaryOwnsItsConfig.class, OnePrimaryPerTerm.class, ActiveConfigsKnowTerms.class})
    record PrimaryHasNewestOfTerm(At<Server> a, At<Server> b, Cluster cluster) implements Invariant {
        public boolean holds() {
            var one = cluster.of(a.id());
            var other = cluster.of(b.id());
            return !one.primary || other.config.term != one.term || other.config.version <= one.config.version;
        }
    }

    @Proof(uses = {PrimaryOwnsItsConfig.class, PrimaryHasNewestOfTerm.class, ActiveConfigsKnowTerms.class})
    record ConfigsAreUnique(At<Server> a, At<Server> b, Cluster cluster) implements Invariant {
        public boolean holds() {
            var one = cluster.of(a.id()).config;
            var other = cluster.of(b.id()).config;
            return one.term != other.term || one.version != other.version || one.members.equals(other.members);
        }
    }

    /// Two active configurations differ by at most one member, so their quorums intersect.
    @Proof(uses = {PrimaryOwnsItsConfig.class, PrimaryHasNewestOfTerm.class, ConfigsAreUnique.class, ActiveConfigsKnowTerms.class})
    record ActiveConfigsAreAdjacent(At<Server> a, At<Server> b, At<Server> x, At<Server> y, Cluster cluster) implements Invariant {
        public boolean holds() {
            var one = cluster.of(a.id()).config;
            var other = cluster.of(b.id()).config;
            return !isActive(one, cluster) || !isActive(other, cluster) || x.id().equals(y.id())
                    || one.members.contains(x.id()) == other.members.contains(x.id())
                    || one.members.contains(y.id()) == other.members.contains(y.id());
        }
    }

    /// No active configuration can elect a primary in the term of any configuration, or in an earlier one.
    @Proof(uses = {PrimaryOwnsItsConfig.class, ActiveConfigsAreAdjacent.class})
    record ActiveConfigsKnowTerms(At<Server> a, At<Server> b, Cluster cluster) implements Invariant {
        public boolean holds() {
            var config = cluster.of(a.id()).config;
            int term = cluster.of(b.id()).config.term;
            return !isActive(config, cluster) || !config.isQuorum(filter(config.members, s -> cluster.of(s).term < term));
        }
    }
}
