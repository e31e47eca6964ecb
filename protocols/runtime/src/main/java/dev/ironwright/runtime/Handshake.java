package dev.ironwright.runtime;

import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/// Makes sure on each connection that a server is who it was, and has forgotten nothing.
///
/// A host that has lost its folder, or has an old copy of it, could promise the opposite of what it
/// promised before. Nobody speaks with it, and it stops once somebody has told it.
final class Handshake {

    /// Milliseconds after which an unanswered hello is said again.
    private static final long PATIENCE = 1000;

    private final DurableHost host;
    private final Peer peer;
    private final long incarnation;
    private final LoopOptions options;

    /// The number of this connection, or 0 before the first.
    private int connection;

    /// The number that the other has given it, or 0.
    private int other;

    private long claimed;
    private boolean heard;
    private boolean refused;
    private long helloAt = Long.MAX_VALUE;

    /// What the other had for certain when this connection began.
    private long acknowledgedThen;

    private long receivedThen;

    Handshake(DurableHost host, Peer peer, long incarnation, LoopOptions options) {
        this.host = host;
        this.peer = peer;
        this.incarnation = incarnation;
        this.options = options;
    }

    /// There is a new connection.
    void begin() {
        connection = ThreadLocalRandom.current().nextInt() | 1;
        other = 0;
        heard = false;
        refused = false;
        helloAt = host.time;
        acknowledgedThen = peer.acknowledged;
        receivedThen = peer.received;
    }

    /// True when the other is known to be who it was.
    boolean isHeard() {
        return heard;
    }

    /// True when a frame belongs to this connection. The sender of another is told, since it may have
    /// taken an old hello for a new one.
    boolean isCurrent(int echo) {
        if (echo != connection && connection != 0) {
            helloAt = host.time;
        }
        return heard && echo == connection;
    }

    /// What frames to the other begin with.
    int other() {
        return other;
    }

    boolean wantsToSpeak() {
        return helloAt <= host.time;
    }

    Hello speak() {
        helloAt = heard ? Long.MAX_VALUE : host.time + PATIENCE;
        boolean anew = claimed != peer.incarnation && options.admitted().contains(claimed);
        return new Hello(
                connection,
                other,
                heard,
                incarnation,
                anew ? 0 : peer.incarnation,
                anew ? 0 : peer.outbox.end() - 1,
                anew ? 0 : peer.received,
                anew ? 0 : peer.acknowledged,
                PeerProfile.of(host, incarnation));
    }

    /// Hears a hello.
    ///
    /// @return true when the two may speak from now on
    /// @throws HostStoppedException when this host has forgotten something
    boolean hear(Hello hello) {
        if (connection == 0) {
            return false;
        }
        claimed = hello.incarnation();
        if (hello.connection() != other) {
            other = hello.connection();
            heard = false;
        }
        if (hello.echo() != connection) {
            helloAt = host.time;
            return false;
        }
        boolean news = !heard;
        if (news) {
            if (!isCompatible(hello)) {
                return false;
            }
            checkSelf(hello);
            if (!isAccepted(hello)) {
                return false;
            }
            heard = true;
            learnMembers(hello.profile());
            ServerLog.info(options.reports(), "connected to " + peer.name);
        }
        helloAt = hello.heard() ? Long.MAX_VALUE : host.time;
        return news;
    }

    /// A foreign server's claims about this one do not count, unless a majority is foreign.
    private boolean isCompatible(Hello hello) {
        var profile = PeerProfile.of(host, incarnation);
        peer.foreign =
                profile.isForeign(hello.profile())
                        && !options.admitted().contains(hello.incarnation());
        if (2 * host.peers().stream().filter(each -> each.foreign).count() > host.peers().size()) {
            throw new HostStoppedException(
                    "this server's data directory belongs to another cluster than the majority's."
                            + " Start it with its own directory, or replace the member.");
        }
        var problem =
                peer.foreign
                        ? Optional.of("its data directory belongs to another cluster.")
                        : profile.mismatch(hello.profile());
        problem.ifPresent(why -> reject("%s is rejected: %s".formatted(peer.name, why)));
        return problem.isEmpty();
    }

    /// Lets this server recognize a lost disk even of a member that it has never met.
    private void learnMembers(PeerProfile profile) {
        for (var member : host.peers()) {
            long known =
                    member.index < profile.members().size()
                            ? profile.members().get(member.index)
                            : 0;
            if (member != host.self() && member.incarnation == 0 && known != 0) {
                host.meet(member, known);
            }
        }
    }

    private void checkSelf(Hello hello) {
        if (hello.met() != 0 && hello.met() != incarnation) {
            throw new HostStoppedException(
                    "this host has forgotten what it promised: %s knows it as another, incarnation=%016x and not %016x. Start it with its previous data directory, or rebuild that with the replace command."
                            .formatted(peer.name, hello.met(), incarnation));
        }
        boolean known = hello.incarnation() == peer.incarnation;
        if (known
                && (hello.received() >= peer.outbox.end()
                        || hello.acknowledged() > peer.received)) {
            throw new HostStoppedException(
                    "this host has forgotten what it promised: its folder is older than what %s has heard from it. Start it with the newest copy of its folder."
                            .formatted(peer.name));
        }
    }

    private boolean isAccepted(Hello hello) {
        if (peer.incarnation == 0) {
            host.meet(peer, hello.incarnation());
            return true;
        }
        if (hello.incarnation() != peer.incarnation) {
            if (options.admitted().contains(hello.incarnation())) {
                host.admit(peer, hello.incarnation());
                return true;
            }
            return refuse(
                    "it has come back as another, incarnation=%016x and not %016x. Start it with its previous data directory, or rebuild that with the replace command."
                            .formatted(hello.incarnation(), peer.incarnation));
        }
        if (hello.received() < acknowledgedThen || hello.sent() < receivedThen) {
            return refuse("its folder is an old copy. Start it with the newest one.");
        }
        return true;
    }

    private boolean refuse(String why) {
        reject("%s has forgotten what it promised, and is refused: %s".formatted(peer.name, why));
        return false;
    }

    /// Reports a rejection once per connection.
    private void reject(String report) {
        if (!refused) {
            refused = true;
            helloAt = host.time;
            options.reports().accept(report);
        }
    }
}
