package dev.ironwright.samples.chainstore;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;
import dev.ironwright.protocols.history.*;
import dev.ironwright.samples.chainstore.ChainStore.*;

import java.util.List;
import java.util.Set;

/// The store's ghosts, safety claims and goals.
interface Claims {

    /// An entry that a replica has sent to a user in an epoch.
    record Ack(int epoch, String key, Entry entry) {
        boolean isIn(Store store) {
            return store.get(key).covers(entry);
        }
    }

    /// Records every reply that any replica sends, even one that is then lost.
    record Acknowledged(Set<Ack> acks) implements HostGhost<Acknowledged, Replica> {
        @Override
        public Acknowledged after(HostStep step, Change<Replica> replica) {
            int epoch = replica.after().view().epoch();
            var all = acks;
            for (var packet : step.sent()) {
                if (packet.message() instanceof Reply reply) {
                    all = plus(all, new Ack(epoch, reply.key(), reply.entry()));
                }
            }
            return new Acknowledged(all);
        }
    }

    /// Records the chain of each epoch, for the proof.
    record Chains(List<List<HostId>> byEpoch) implements HostGhost<Chains, Master> {

        boolean has(int epoch) {
            return 1 <= epoch && epoch < byEpoch.size();
        }

        List<HostId> of(int epoch) {
            return byEpoch.get(epoch);
        }

        @Override
        public Chains after(HostStep step, Change<Master> master) {
            var view = master.after().view();
            if (view.epoch() == master.before().view().epoch()) return this;
            return new Chains(append(byEpoch, view.chain()));
        }
    }

    /// Records the operations of the users.
    record Observed(History history) implements HostGhost<Observed, User> {
        @Override
        public Observed after(HostStep step, Change<User> user) {
            var before = user.before().pending();
            var after = user.after().pending();
            if (before.equals(after)) return this;
            int index = step.host().index();
            if (after.isPresent()) return new Observed(history.invoked(index, call(after.get())));
            var reply = (Reply) step.received().orElseThrow().message();
            Object result =
                    before.get() instanceof Put ? Sequential.Done.DONE : reply.entry().value();
            return new Observed(history.returned(index, result));
        }

        private static Object call(Request request) {
            return switch (request) {
                case Put put -> new KeyValueMap.Put(put.key(), put.value());
                case Get get -> new KeyValueMap.Get(get.key());
            };
        }
    }

    /// Every member of the master's chain stores every acknowledged entry, or a later version of
    /// its key. Only a joiner that still waits for its snapshot is exempt.
    record NoAcknowledgedWriteIsLost(At<Master> master, At<Replica> replica, Acknowledged ghost)
            implements Invariant {
        @Override
        public boolean holds() {
            var state = replica.state();
            boolean isCurrent = state.view().epoch() == master.state().view().epoch();
            if (!isCurrent && !master.state().trusts(replica.id())) return true;
            return ghost.acks().stream().allMatch(it -> it.isIn(state.store()));
        }
    }

    /// The master's chain has a head, which is not the joiner. So some replica always has all
    /// acknowledged writes.
    record HeadIsTrusted(At<Master> master) implements Invariant {
        @Override
        public boolean holds() {
            var chain = master.state().view().chain();
            return !chain.isEmpty() && master.state().trusts(chain.getFirst());
        }
    }

    /// The users cannot tell the chain from a single map.
    record OneCopy(Observed observed) implements Linearizable {
        @Override
        public History history() {
            return observed.history();
        }

        @Override
        public KeyValueMap specification() {
            return new KeyValueMap();
        }
    }

    /// A former spare stores a write that was acknowledged before it joined.
    record SpareInheritsWrite(At<Replica> replica, Acknowledged ghost, Parameters parameters)
            implements Reachable {
        @Override
        public boolean holds() {
            return replica.id().index() >= parameters.copies()
                    && ghost.acks().stream()
                            .filter(it -> it.epoch() == 1 && it.entry().value().isPresent())
                            .anyMatch(it -> it.isIn(replica.state().store()));
        }
    }

    /// A user gets a written value from the chain after its first head has been evicted.
    record ServesWithoutFirstHead(At<Master> master, Packet<Reply> reply, Acknowledged ghost)
            implements Reachable {
        @Override
        public boolean holds() {
            var view = master.state().view();
            var ack = new Ack(view.epoch(), reply.message().key(), reply.message().entry());
            return view.chain().getFirst().index() > 0
                    && ack.entry().value().isPresent()
                    && ghost.acks().contains(ack);
        }
    }
}
