package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.SingleMachine.anyMachine;
import static dev.ironwright.samples.ironrsl.lemmas.SingleMachine.deduplicates;
import static dev.ironwright.samples.ironrsl.lemmas.SingleMachine.hasChosenBatches;
import static dev.ironwright.samples.ironrsl.lemmas.SingleMachine.stepsBefore;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.ironrsl.Application;
import dev.ironwright.samples.ironrsl.ExecutionInvariants.DecidedOperationWasChosen;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.Reply;
import dev.ironwright.samples.ironrsl.RslMessage.AppStateSupply;
import dev.ironwright.samples.ironrsl.RslMessage.Message2b;
import dev.ironwright.samples.ironrsl.RslMessage.MessageReply;
import dev.ironwright.samples.ironrsl.RslMessage.MessageRequest;
import dev.ironwright.samples.ironrsl.lemmas.LivenessContracts.CachedReplyIsRecent;
import dev.ironwright.samples.ironrsl.lemmas.MachineContracts.BatchIsExecutedInOrder;
import dev.ironwright.samples.ironrsl.lemmas.MachineContracts.DiscardedReplyIsAnError;
import dev.ironwright.samples.ironrsl.lemmas.MachineContracts.IgnoredRequestsOnlyGrow;
import dev.ironwright.samples.ironrsl.lemmas.MachineContracts.MachineStartsEmpty;
import dev.ironwright.samples.ironrsl.lemmas.MachineContracts.NewestReplyIsStored;
import dev.ironwright.samples.ironrsl.lemmas.MachineContracts.ReplyFitsRequest;
import dev.ironwright.samples.ironrsl.lemmas.MachineContracts.RetryGetsStoredReply;
import dev.ironwright.samples.ironrsl.lemmas.MachineContracts.SlotsAreInOrder;
import dev.ironwright.samples.ironrsl.lemmas.MachineContracts.StepStoresOnlyItsAnswer;
import dev.ironwright.samples.ironrsl.lemmas.ReplicaContracts.CacheGainsOnlyNewReplies;
import dev.ironwright.samples.ironrsl.lemmas.ReplicaContracts.CacheStartsEmpty;
import dev.ironwright.samples.ironrsl.lemmas.ReplicaContracts.CachedReplyIsTheClients;
import dev.ironwright.samples.ironrsl.lemmas.ReplicaContracts.RequestKeepsItsParts;
import dev.ironwright.samples.ironrsl.lemmas.SingleMachine.Machine;
import dev.ironwright.samples.ironrsl.lemmas.SingleMachine.Step;

/// The proof that clients see a [SingleMachine].
@ProofOnly
interface ReplyLemmas {

    /// Returns the number of requests in the slots that a replica has completed.
    private static long progressOf(Replica replica, Machine machine) {
        return machine.startOf(replica.executor().opsComplete());
    }

    private static boolean wasComputed(Reply stored, long end, Machine machine) {
        return stepsBefore(end, machine).anyMatch(it -> it.computes(stored));
    }

    // 1. The machine alone, by induction on its steps.

    /// The table holds only the answers to executed requests, or placeholders for them.
    @Proof(
            contracts = {MachineStartsEmpty.class, StepStoresOnlyItsAnswer.class},
            byInduction = true)
    record StoredRepliesWereComputed(Packets<Message2b> votes, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            var machine = anyMachine();
            return stepsBefore(machine.length() + 1, machine)
                    .allMatch(step ->
                            machine.storedAt(step.position()).stream()
                                    .allMatch(it -> wasComputed(it, step.position(), machine)));
        }
    }

    /// A step's reply is explained by that step or by an earlier one.
    @Proof(
            followsFrom = StoredRepliesWereComputed.class,
            contracts = {
                ReplyFitsRequest.class,
                RetryGetsStoredReply.class,
                DiscardedReplyIsAnError.class,
                NewestReplyIsStored.class
            })
    record MachineRepliesAreExplained(Packets<Message2b> votes, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var machine = anyMachine();
            return stepsBefore(machine.length(), machine)
                    .allMatch(step -> {
                        var reply = machine.replyAt(step.position());
                        return stepsBefore(step.position() + 1, machine)
                                .anyMatch(it ->
                                        it.explains(reply.client(), reply.seqno(), reply.reply()));
                    });
        }
    }

    /// The table ignores every request that it has seen.
    @Proof(contracts = IgnoredRequestsOnlyGrow.class, byInduction = true)
    record SeenRequestsAreIgnored(Packets<Message2b> votes, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            var machine = anyMachine();
            return stepsBefore(machine.length(), machine)
                    .map(Step::position)
                    .allMatch(end ->
                            stepsBefore(end, machine)
                                    .map(Step::request)
                                    .filter(it -> deduplicates(it.seqno(), end, machine))
                                    .allMatch(it -> machine.ignores(end, it.client(), it.seqno())));
        }
    }

    // 2. Each replica is the machine, at the end of some slot.

    /// No replica and no state transfer passes the end of the machine's log.
    @Proof(uses = DecisionIsInTheLog.class)
    record ReplicasStayInTheLog(
            Hosts<Replica> replicas,
            Packets<AppStateSupply> transfers,
            Packets<Message2b> votes,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return !hasChosenBatches(anyMachine(), votes, bounds)
                    || replicas.states().allMatch(it -> isInLog(it.executor().opsComplete()))
                            && transfers.messages().allMatch(it -> isInLog(it.opn()));
        }

        private boolean isInLog(long slot) {
            return 0 <= slot && slot <= anyMachine().slots();
        }
    }

    /// A decided batch is the machine's.
    @Proof(followsFrom = {DecidedOperationWasChosen.class, ReplicasStayInTheLog.class})
    record DecisionIsInTheLog(At<Replica> replica, Packets<Message2b> votes, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var machine = anyMachine();
            var executor = replica.state().executor();
            return !hasChosenBatches(machine, votes, bounds)
                    || executor.nextOpToExecute().stream()
                            .allMatch(it ->
                                    SingleMachine.hasBatch(
                                            machine, executor.opsComplete(), it.v()));
        }
    }

    /// Replicas and state transfers have the machine's state, including its table.
    @Proof(
            uses = DecisionIsInTheLog.class,
            contracts = {
                MachineStartsEmpty.class,
                SlotsAreInOrder.class,
                BatchIsExecutedInOrder.class
            })
    record ReplicasHaveMachineStates(
            Hosts<Replica> replicas,
            Packets<AppStateSupply> transfers,
            Packets<Message2b> votes,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var machine = anyMachine();
            if (!hasChosenBatches(machine, votes, bounds)) return true;
            return replicas.states()
                            .map(Replica::executor)
                            .allMatch(it -> isStateAt(it.app(), it.opsComplete(), machine))
                    && transfers.messages().allMatch(it -> isStateAt(it.app(), it.opn(), machine));
        }

        private static boolean isStateAt(Application.State app, long slot, Machine machine) {
            return app.equals(machine.stateAt(machine.startOf(slot)));
        }
    }

    /// A replica's own cache holds the machine's answers, each under its client.
    @Proof(
            uses = {DecisionIsInTheLog.class, ReplicasHaveMachineStates.class},
            contracts = {
                SlotsAreInOrder.class,
                BatchIsExecutedInOrder.class,
                ReplyFitsRequest.class,
                CacheStartsEmpty.class,
                CacheGainsOnlyNewReplies.class
            })
    record CachedRepliesWereComputed(At<Replica> replica, Packets<Message2b> votes, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var machine = anyMachine();
            long end = progressOf(replica.state(), machine);
            return !hasChosenBatches(machine, votes, bounds)
                    || replica.state().executor().replyCache().replies().entrySet().stream()
                            .allMatch(it ->
                                    it.getKey().equals(it.getValue().client())
                                            && wasComputed(it.getValue(), end, machine));
        }
    }

    // 3. What clients see.

    /// Every reply is the answer that a single machine gave to that request of that client, in a slot
    /// that the sender has completed. It may instead be an expiry error that a step of the machine
    /// allows, or for a read, the machine's answer in a later state.
    @Proof(
            uses = {
                DecisionIsInTheLog.class,
                ReplicasHaveMachineStates.class,
                CachedRepliesWereComputed.class,
                StoredRepliesWereComputed.class,
                MachineRepliesAreExplained.class
            },
            contracts = {
                SlotsAreInOrder.class,
                BatchIsExecutedInOrder.class,
                RequestKeepsItsParts.class,
                CachedReplyIsTheClients.class,
                CachedReplyIsRecent.class,
                NewestReplyIsStored.class,
                RetryGetsStoredReply.class,
                DiscardedReplyIsAnError.class
            })
    record RepliesComeFromOneMachine(
            Packet<MessageReply> sent,
            Hosts<Replica> replicas,
            Packets<MessageRequest> requests,
            Packets<Message2b> votes,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var machine = anyMachine();
            if (!hasChosenBatches(machine, votes, bounds)) return true;
            long end = progressOf(replicas.state(sent.source()), machine);
            var reply = sent.message();
            return stepsBefore(end, machine)
                            .anyMatch(it ->
                                    it.explains(sent.destination(), reply.seqno(), reply.reply()))
                    || stepsBefore(end + 1, machine).anyMatch(this::repeatsReadBefore);
        }

        private boolean repeatsReadBefore(Step step) {
            var client = sent.destination();
            long seqno = sent.message().seqno();
            return requests.stream()
                    .filter(it -> it.source().equals(client) && it.message().seqno() == seqno)
                    .map(it -> it.message().request())
                    .anyMatch(text ->
                            step.mayRepeat(client, seqno, text)
                                    && sent.message().reply().equals(step.answerTo(text)));
        }
    }
}
