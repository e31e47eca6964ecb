package dev.ironwright.samples.chainstore;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.chainstore.ChainStore.*;
import dev.ironwright.samples.chainstore.Claims.*;

import java.util.List;
import java.util.stream.IntStream;

/// The inductive invariant behind [NoAcknowledgedWriteIsLost].
@ProofOnly
@Theorem({NoAcknowledgedWriteIsLost.class, HeadIsTrusted.class})
@Proof(of = HeadIsTrusted.class)
@Proof(
        of = NoAcknowledgedWriteIsLost.class,
        followsFrom = {
            ChainStoreLemmas.MasterHasLastView.class,
            ChainStoreLemmas.TrustedStaysMember.class,
            ChainStoreLemmas.MembersPrecedeAck.class,
            ChainStoreLemmas.ReplicaHasAcks.class
        })
interface ChainStoreLemmas {

    private static int epochOf(At<Replica> replica) {
        return replica.state().view().epoch();
    }

    private static boolean isRecorded(View view, Chains chains) {
        return chains.has(view.epoch()) && chains.of(view.epoch()).equals(view.chain());
    }

    private static boolean links(List<HostId> chain, HostId from, HostId to) {
        return chain.contains(from) && chain.indexOf(to) == chain.indexOf(from) + 1;
    }

    private static boolean covers(Store newer, Store older) {
        return older.entries().keySet().stream().allMatch(it -> newer.get(it).covers(older.get(it)))
                && newer.entries().keySet().stream()
                        .allMatch(it -> newer.get(it).covers(older.get(it)));
    }

    private static boolean has(Store store, Update update) {
        return store.get(update.key()).covers(update.entry());
    }

    private static boolean hasItsReplies(Store store) {
        return store.replies().values().stream()
                .allMatch(it -> store.get(it.key()).covers(it.entry()));
    }

    /// Returns whether a replica is in every chain after that of its own epoch, up to an epoch.
    private static boolean staysMember(At<Replica> replica, int last, Chains chains) {
        return IntStream.range(0, chains.byEpoch().size())
                .filter(it -> epochOf(replica) < it && it <= last)
                .allMatch(it -> chains.of(it).contains(replica.id()));
    }

    /// Returns whether a member of an epoch, at or after a position, is in a later epoch.
    private static boolean hasLeft(int epoch, int position, Hosts<Replica> all, Chains chains) {
        return all.stream()
                .anyMatch(
                        it -> epochOf(it) > epoch && chains.of(epoch).indexOf(it.id()) >= position);
    }

    /// Returns whether an update can never reach the tail.
    private static boolean isDoomed(Packet<Update> update, Hosts<Replica> all, Chains chains) {
        int epoch = update.message().epoch();
        return hasLeft(epoch, chains.of(epoch).indexOf(update.destination()), all, chains);
    }

    // Each epoch has one chain, and packets travel along it.

    /// The master's view is the latest.
    @Proof
    record MasterHasLastView(At<Master> master, Chains chains) implements Invariant {
        @Override
        public boolean holds() {
            var view = master.state().view();
            return isRecorded(view, chains) && !chains.has(view.epoch() + 1);
        }
    }

    /// No chain has a member twice.
    @Proof(uses = MasterHasLastView.class)
    record MembersAreDistinct(Chains chains) implements Invariant {
        @Override
        public boolean holds() {
            return chains.byEpoch().stream().allMatch(MembersAreDistinct::isDistinct);
        }

        private static boolean isDistinct(List<HostId> chain) {
            return IntStream.range(0, chain.size()).allMatch(i -> chain.indexOf(chain.get(i)) == i);
        }
    }

    /// An announced view is one of the master's.
    @Proof(uses = MasterHasLastView.class)
    record NewViewIsRecorded(Packet<NewView> packet, Chains chains) implements Invariant {
        @Override
        public boolean holds() {
            return isRecorded(packet.message().view(), chains);
        }
    }

    /// A snapshot goes to the successor of a replica that has entered its view.
    @Proof(uses = {MembersAreDistinct.class, NewViewIsRecorded.class})
    record SnapshotFollowsChain(Packet<Snapshot> packet, Hosts<Replica> all, Chains chains)
            implements Invariant {
        @Override
        public boolean holds() {
            var view = packet.message().view();
            return isRecorded(view, chains)
                    && links(view.chain(), packet.source(), packet.destination())
                    && all.stream()
                            .anyMatch(it ->
                                    it.id().equals(packet.source()) && epochOf(it) >= view.epoch());
        }
    }

    /// A replica is a member of its view, unless it has never had one.
    @Proof(uses = {NewViewIsRecorded.class, SnapshotFollowsChain.class})
    record ReplicaIsMember(At<Replica> replica, Chains chains) implements Invariant {
        @Override
        public boolean holds() {
            var view = replica.state().view();
            if (view.epoch() == 0) return !replica.state().serving() && view.chain().isEmpty();
            return isRecorded(view, chains) && view.chain().contains(replica.id());
        }
    }

    /// An update goes to its sender's successor, and its entry covers that of its reply.
    @Proof(uses = {MembersAreDistinct.class, ReplicaIsMember.class, StoreHasItsReplies.class})
    record UpdateFollowsChain(Packet<Update> packet, Chains chains) implements Invariant {
        @Override
        public boolean holds() {
            var update = packet.message();
            return chains.has(update.epoch())
                    && links(chains.of(update.epoch()), packet.source(), packet.destination())
                    && update.entry().covers(update.reply().entry());
        }
    }

    // Within an epoch, entries get older along the chain, so a store only advances.

    /// Each member before an update has stored it, and keeps it until it leaves the epoch.
    @Proof(
            uses = {
                MembersAreDistinct.class,
                ReplicaIsMember.class,
                UpdateFollowsChain.class,
                UpdateCoversReceiver.class
            })
    record UpstreamHasUpdate(Packet<Update> packet, At<Replica> replica, Chains chains)
            implements Invariant {
        @Override
        public boolean holds() {
            var update = packet.message();
            if (!chains.has(update.epoch())) return true;
            var chain = chains.of(update.epoch());
            return !chain.contains(replica.id())
                    || chain.indexOf(replica.id()) >= chain.indexOf(packet.destination())
                    || epochOf(replica) > update.epoch()
                    || (epochOf(replica) == update.epoch() && has(replica.state().store(), update));
        }
    }

    /// The sender of a snapshot has all of its entries, until it leaves the epoch.
    @Proof(uses = {SnapshotFollowsChain.class, UpdateCoversReceiver.class})
    record SenderCoversSnapshot(Packet<Snapshot> packet, At<Replica> sender) implements Invariant {
        @Override
        public boolean holds() {
            return !sender.id().equals(packet.source())
                    || epochOf(sender) != packet.message().view().epoch()
                    || covers(sender.state().store(), packet.message().store());
        }
    }

    /// A member enters an epoch after its predecessor, and is never ahead of it in that epoch.
    @Proof(
            uses = {
                ReplicaIsMember.class,
                SnapshotFollowsChain.class,
                SenderCoversSnapshot.class,
                UpdateFollowsChain.class,
                UpstreamHasUpdate.class,
                UpdateCoversReceiver.class
            })
    record PredecessorCoversMember(At<Replica> up, At<Replica> down) implements Invariant {
        @Override
        public boolean holds() {
            return !links(down.state().view().chain(), up.id(), down.id())
                    || epochOf(up) > epochOf(down)
                    || (epochOf(up) == epochOf(down)
                            && covers(up.state().store(), down.state().store()));
        }
    }

    /// The updates of a key get newer along a connection.
    @Proof(
            uses = {
                ReplicaIsMember.class,
                UpdateFollowsChain.class,
                UpstreamHasUpdate.class,
                UpdateCoversReceiver.class
            })
    record UpdatesAreOrdered(Queued<Update> first, Queued<Update> second) implements Invariant {
        @Override
        public boolean holds() {
            return !first.precedes(second)
                    || first.message().epoch() != second.message().epoch()
                    || !first.message().key().equals(second.message().key())
                    || second.message().entry().covers(first.message().entry());
        }
    }

    /// An update is not older than the snapshot of its epoch on the same connection.
    @Proof(
            uses = {
                UpdateFollowsChain.class,
                UpstreamHasUpdate.class,
                SenderCoversSnapshot.class,
                UpdateCoversReceiver.class
            })
    record UpdateCoversSnapshot(Packet<Update> packet, Packet<Snapshot> snapshot)
            implements Invariant {
        @Override
        public boolean holds() {
            var update = packet.message();
            return !packet.source().equals(snapshot.source())
                    || update.epoch() != snapshot.message().view().epoch()
                    || update.entry().covers(snapshot.message().store().get(update.key()));
        }
    }

    /// An update is not older than its receiver's entry, so storing it loses nothing.
    @Proof(
            uses = {
                MembersAreDistinct.class,
                NewViewIsRecorded.class,
                ReplicaIsMember.class,
                SnapshotFollowsChain.class,
                UpdateFollowsChain.class,
                PredecessorCoversMember.class,
                UpdatesAreOrdered.class,
                UpdateCoversSnapshot.class
            })
    record UpdateCoversReceiver(Packet<Update> packet, At<Replica> receiver) implements Invariant {
        @Override
        public boolean holds() {
            var update = packet.message();
            return !receiver.id().equals(packet.destination())
                    || epochOf(receiver) != update.epoch()
                    || update.entry().covers(receiver.state().store().get(update.key()));
        }
    }

    /// A replica stores the entry of each reply that a retry could get.
    @Proof(
            uses = {
                SnapshotHasItsReplies.class,
                UpdateFollowsChain.class,
                UpdateCoversReceiver.class
            })
    record StoreHasItsReplies(At<Replica> replica) implements Invariant {
        @Override
        public boolean holds() {
            return hasItsReplies(replica.state().store());
        }
    }

    /// A snapshot contains the entry of each of its replies.
    @Proof(uses = StoreHasItsReplies.class)
    record SnapshotHasItsReplies(Packet<Snapshot> packet) implements Invariant {
        @Override
        public boolean holds() {
            return hasItsReplies(packet.message().store());
        }
    }

    // A head is a member of every epoch that it has missed.

    /// A ping never overstates its sender's epoch.
    @Proof
    record PingIsHonest(Packet<Ping> ping, At<Replica> sender) implements Invariant {
        @Override
        public boolean holds() {
            return !sender.id().equals(ping.source()) || ping.message().epoch() <= epochOf(sender);
        }
    }

    /// A replica that the master trusts is a member of every epoch after its own.
    @Proof(uses = {MasterHasLastView.class, PingIsHonest.class})
    record TrustedStaysMember(At<Master> master, At<Replica> replica, Chains chains)
            implements Invariant {
        @Override
        public boolean holds() {
            return !master.state().trusts(replica.id())
                    || staysMember(replica, master.state().view().epoch(), chains);
        }
    }

    /// The head of an announced view is a member of every epoch between its own and that view.
    @Proof(
            uses = {
                MasterHasLastView.class,
                NewViewIsRecorded.class,
                HeadIsTrusted.class,
                TrustedStaysMember.class
            })
    record HeadStaysMember(Packet<NewView> packet, At<Replica> replica, Chains chains)
            implements Invariant {
        @Override
        public boolean holds() {
            var view = packet.message().view();
            return !view.isHead(replica.id()) || staysMember(replica, view.epoch(), chains);
        }
    }

    /// An epoch starts only when each earlier epoch has lost a member.
    @Proof(
            uses = {
                NewViewIsRecorded.class,
                ReplicaIsMember.class,
                SnapshotFollowsChain.class,
                HeadStaysMember.class
            })
    record EarlierEpochsAreLeft(At<Replica> replica, Hosts<Replica> all, Chains chains)
            implements Invariant {
        @Override
        public boolean holds() {
            return IntStream.range(0, chains.byEpoch().size())
                    .filter(it -> 1 <= it && it < epochOf(replica))
                    .allMatch(it -> hasLeft(it, 0, all, chains));
        }
    }

    // Later epochs have every update that can still be acknowledged.

    /// A replica in a later epoch has an update, unless the update is doomed.
    @Proof(
            uses = {
                MembersAreDistinct.class,
                ReplicaIsMember.class,
                UpdateFollowsChain.class,
                UpstreamHasUpdate.class,
                UpdateCoversReceiver.class,
                HeadStaysMember.class,
                EarlierEpochsAreLeft.class,
                LaterSnapshotHasUpdate.class
            })
    record LaterReplicaHasUpdate(
            Packet<Update> packet, At<Replica> replica, Hosts<Replica> all, Chains chains)
            implements Invariant {
        @Override
        public boolean holds() {
            return !chains.has(packet.message().epoch())
                    || epochOf(replica) <= packet.message().epoch()
                    || has(replica.state().store(), packet.message())
                    || isDoomed(packet, all, chains);
        }
    }

    /// A snapshot of a later epoch has an update, unless the update is doomed.
    @Proof(
            uses = {
                MembersAreDistinct.class,
                ReplicaIsMember.class,
                SnapshotFollowsChain.class,
                UpdateFollowsChain.class,
                UpstreamHasUpdate.class,
                HeadStaysMember.class,
                EarlierEpochsAreLeft.class,
                LaterReplicaHasUpdate.class
            })
    record LaterSnapshotHasUpdate(
            Packet<Update> packet, Packet<Snapshot> snapshot, Hosts<Replica> all, Chains chains)
            implements Invariant {
        @Override
        public boolean holds() {
            return !chains.has(packet.message().epoch())
                    || snapshot.message().view().epoch() <= packet.message().epoch()
                    || has(snapshot.message().store(), packet.message())
                    || isDoomed(packet, all, chains);
        }
    }

    /// All members of an epoch have entered it before its first reply.
    @Proof(uses = {ReplicaIsMember.class, UpstreamHasUpdate.class})
    record MembersPrecedeAck(At<Replica> replica, Acknowledged ghost, Chains chains)
            implements Invariant {
        @Override
        public boolean holds() {
            return ghost.acks().stream().allMatch(it -> hasEntered(it.epoch()));
        }

        private boolean hasEntered(int epoch) {
            return chains.has(epoch)
                    && (epochOf(replica) >= epoch || !chains.of(epoch).contains(replica.id()));
        }
    }

    /// A replica has every entry that was acknowledged in its epoch or an earlier one.
    @Proof(
            uses = {
                ReplicaIsMember.class,
                SnapshotFollowsChain.class,
                UpdateFollowsChain.class,
                UpstreamHasUpdate.class,
                UpdateCoversReceiver.class,
                StoreHasItsReplies.class,
                HeadStaysMember.class,
                EarlierEpochsAreLeft.class,
                LaterReplicaHasUpdate.class,
                MembersPrecedeAck.class,
                SnapshotHasAcks.class
            })
    record ReplicaHasAcks(At<Replica> replica, Acknowledged ghost) implements Invariant {
        @Override
        public boolean holds() {
            return ghost.acks().stream()
                    .allMatch(it ->
                            it.epoch() > epochOf(replica) || it.isIn(replica.state().store()));
        }
    }

    /// A snapshot has every entry that was acknowledged in an earlier epoch.
    @Proof(
            uses = {
                ReplicaIsMember.class,
                SnapshotFollowsChain.class,
                UpdateFollowsChain.class,
                HeadStaysMember.class,
                EarlierEpochsAreLeft.class,
                LaterSnapshotHasUpdate.class,
                MembersPrecedeAck.class,
                ReplicaHasAcks.class
            })
    record SnapshotHasAcks(Packet<Snapshot> packet, Acknowledged ghost) implements Invariant {
        @Override
        public boolean holds() {
            var snapshot = packet.message();
            return ghost.acks().stream()
                    .allMatch(it ->
                            it.epoch() >= snapshot.view().epoch() || it.isIn(snapshot.store()));
        }
    }
}
