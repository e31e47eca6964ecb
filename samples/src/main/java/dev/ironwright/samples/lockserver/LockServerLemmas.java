package dev.ironwright.samples.lockserver;

import dev.ironwright.protocols.*;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.samples.lockserver.LockServer.Client;
import dev.ironwright.samples.lockserver.LockServer.Grant;
import dev.ironwright.samples.lockserver.LockServer.Release;
import dev.ironwright.samples.lockserver.LockServer.Request;
import dev.ironwright.samples.lockserver.LockServer.Server;
import dev.ironwright.samples.lockserver.LockServer.Stage;

/// The lemmas for `prove`: the lock is in one place at most.
@ProofOnly
interface LockServerLemmas {

    /// While the server has the lock, no client does.
    record FreeExcludesHolder(At<Server> server, At<Client> client) implements Invariant {
        @Override
        public boolean holds() {
            return !server.state().free() || client.state().stage() != Stage.HOLDING;
        }
    }

    /// While a grant is in flight, no client has the lock.
    record GrantExcludesHolder(Packet<Grant> grant, At<Client> client) implements Invariant {
        @Override
        public boolean holds() {
            return client.state().stage() != Stage.HOLDING;
        }
    }

    /// While a grant is in flight, the server does not have the lock.
    record GrantExcludesFree(Packet<Grant> grant, At<Server> server) implements Invariant {
        @Override
        public boolean holds() {
            return !server.state().free();
        }
    }

    /// While a release is in flight, no client has the lock.
    record ReleaseExcludesHolder(Packet<Release> release, At<Client> client) implements Invariant {
        @Override
        public boolean holds() {
            return client.state().stage() != Stage.HOLDING;
        }
    }

    /// While a release is in flight, the server does not have the lock.
    record ReleaseExcludesFree(Packet<Release> release, At<Server> server) implements Invariant {
        @Override
        public boolean holds() {
            return !server.state().free();
        }
    }

    /// A grant and a release are never in flight together.
    record NeverGrantAndRelease(Packet<Grant> grant, Packet<Release> release) implements Invariant {
        @Override
        public boolean holds() {
            return false;
        }
    }

    /// At most one grant is in flight.
    record OneGrant(Packet<Grant> first, Packet<Grant> second) implements Invariant {
        @Override
        public boolean holds() {
            return first.equals(second);
        }
    }

    /// At most one release is in flight.
    record OneRelease(Packet<Release> first, Packet<Release> second) implements Invariant {
        @Override
        public boolean holds() {
            return first.equals(second);
        }
    }

    /// For liveness: the request or the grant of a waiting client is in flight.
    record RequestOrGrantInFlight(
            At<Client> client, Packets<Request> requests, Packets<Grant> grants)
            implements Invariant {
        @Override
        public boolean holds() {
            return client.state().stage() != Stage.WAITING
                    || requests.stream().anyMatch(it -> it.source().equals(client.id()))
                    || grants.stream().anyMatch(it -> it.destination().equals(client.id()));
        }
    }

    /// For liveness: the lock is never lost.
    record LockIsNeverLost(
            At<Server> server,
            Hosts<Client> clients,
            Packets<Grant> grants,
            Packets<Release> releases)
            implements Invariant {
        @Override
        public boolean holds() {
            return server.state().free()
                    || !grants.isEmpty()
                    || !releases.isEmpty()
                    || clients.states().anyMatch(it -> it.stage() == Stage.HOLDING);
        }
    }
}
