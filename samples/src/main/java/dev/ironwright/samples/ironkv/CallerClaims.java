package dev.ironwright.samples.ironkv;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.When;
import dev.ironwright.protocols.history.History;
import dev.ironwright.protocols.history.Linearizable;
import dev.ironwright.protocols.history.Sequential;

import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;

/// IronKV's guarantees to [Caller]s: independent shards, and linearizable conditional writes.
interface CallerClaims {

    /// While a key's owner is reachable, a request for the key is at a reachable host, which
    /// executes or declines it, or else the next retry contacts the owner.
    @When("hasOutage")
    record RequestDependsOnlyOnOwner(At<Caller> caller, At<Host> host) implements Invariant {
        @Override
        public boolean holds() {
            var router = caller.state().router();
            if (router.pending().filter(it -> host.state().owns(host.id(), it.key())).isEmpty()
                    || !caller.state().canReach(host.id())
                    || router.target().filter(caller.state()::canReach).isPresent()) {
                return true;
            }
            var retryPackets = new ArrayList<Packet<Frame>>();
            var _ = router.retry(retryPackets);
            return retryPackets.stream().anyMatch(packet -> packet.destination().equals(host.id()));
        }
    }

    /// A caller completes a request without any reply from the first host, which is unreachable.
    @When("canShardDuringOutage")
    record ServedWithoutFirstHost(At<Caller> caller, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            var state = caller.state();
            var first = bounds.servers().getFirst();
            return !state.canReach(first)
                    && state.router().sd().tombstone(first) == 0
                    && state.gets() + state.sets() > 0
                    && state.router().pending().isEmpty();
        }
    }

    /// The callers' history is linearizable. A repeated write would return its own value.
    @When("hasRoutingClients")
    record ConditionalWritesAreLinearizable(Deliveries deliveries) implements Linearizable {
        @Override
        public History history() {
            return deliveries.history();
        }

        @Override
        public WriteOnceMap specification() {
            return new WriteOnceMap();
        }
    }

    /// Returns a key's value. If there is none, stores `proposal`, which a read omits.
    record Access(int key, Optional<String> proposal) {}

    /// The specification of `GET` and `SET NX GET`, with replies in the Redis protocol.
    record WriteOnceMap() implements Sequential<Map<Integer, String>, Access> {
        @Override
        public Map<Integer, String> initial() {
            return Map.of();
        }

        @Override
        public Answer<Map<Integer, String>> execute(Map<Integer, String> state, Access call) {
            var value = state.get(call.key());
            if (value != null) return new Answer<>(state, "*1 $" + value.length() + " " + value);
            return new Answer<>(
                    call.proposal().map(it -> Values.put(state, call.key(), it)).orElse(state),
                    "*1 $-1");
        }
    }
}
