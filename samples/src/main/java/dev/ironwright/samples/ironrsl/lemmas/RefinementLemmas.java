package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.RslRefinement.chosenLog;
import static dev.ironwright.samples.ironrsl.lemmas.SingleMachine.anyMachine;
import static dev.ironwright.samples.ironrsl.lemmas.SingleMachine.hasChosenBatches;
import static dev.ironwright.samples.ironrsl.lemmas.SingleMachine.machineOf;

import dev.ironwright.protocols.Instantiates;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.SessionTable;
import dev.ironwright.protocols.StepSequence;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.RslMachine;
import dev.ironwright.samples.ironrsl.RslMessage.Message2a;
import dev.ironwright.samples.ironrsl.RslMessage.Message2b;
import dev.ironwright.samples.ironrsl.RslMessage.MessageReply;
import dev.ironwright.samples.ironrsl.RslMessage.MessageRequest;
import dev.ironwright.samples.ironrsl.RslRefinement.ExecutedRequestWasSent;
import dev.ironwright.samples.ironrsl.RslRefinement.RefinesRslSpec;
import dev.ironwright.samples.ironrsl.RslRefinement.ReplySentIsAllowed;
import dev.ironwright.samples.ironrsl.RslSpec;
import dev.ironwright.samples.ironrsl.VoteInvariants.Message2bHasCorresponding2aMessage;
import dev.ironwright.samples.ironrsl.lemmas.FateContracts.SlotIsOneStep;
import dev.ironwright.samples.ironrsl.lemmas.IronRslLemmas.Agreement;
import dev.ironwright.samples.ironrsl.lemmas.LogContracts.LogEndsAtAGap;
import dev.ironwright.samples.ironrsl.lemmas.LogContracts.LogKeepsItsParts;
import dev.ironwright.samples.ironrsl.lemmas.LogContracts.LogOnlyGrows;
import dev.ironwright.samples.ironrsl.lemmas.LogContracts.SlotHasItsVote;
import dev.ironwright.samples.ironrsl.lemmas.MachineContracts.SlotsAreInOrder;
import dev.ironwright.samples.ironrsl.lemmas.ReplyLemmas.RepliesComeFromOneMachine;
import dev.ironwright.samples.ironrsl.lemmas.ReplyLemmas.SeenRequestsAreIgnored;
import dev.ironwright.samples.ironrsl.lemmas.RequestLemmas.ClientsSendTheirCommands;
import dev.ironwright.samples.ironrsl.lemmas.RequestLemmas.VotedBatchIsAllowed;
import dev.ironwright.samples.ironrsl.lemmas.SingleMachine.Machine;
import dev.ironwright.samples.ironrsl.lemmas.SpecContracts.LogIsMirrored;
import dev.ironwright.samples.ironrsl.lemmas.SpecContracts.MachineFitsItsLog;
import dev.ironwright.samples.ironrsl.lemmas.SpecContracts.MachineHasTheBatches;
import dev.ironwright.samples.ironrsl.lemmas.SpecContracts.MirrorAllowsRead;
import dev.ironwright.samples.ironrsl.lemmas.SpecContracts.MirrorAllowsReply;
import dev.ironwright.samples.ironrsl.lemmas.SpecContracts.MirrorHasTheSteps;
import dev.ironwright.samples.ironrsl.lemmas.SpecContracts.ReplicasStartFresh;
import dev.ironwright.samples.ironrsl.lemmas.SpecContracts.StepsComeFromVotes;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// The proof that IronRSL refines [RslSpec].
///
/// By agreement, a vote can only extend the chosen log, and each new slot is a step of the
/// specification. The [ReplyLemmas] hold for every machine, and so for the one with that log.
@ProofOnly
@Proof(
        of = RefinesRslSpec.class,
        uses = {
            RefinementLemmas.ChosenVotesAgree.class,
            RefinementLemmas.ChosenBatchesAreAllowed.class
        },
        contracts = {
            LogKeepsItsParts.class,
            LogEndsAtAGap.class,
            SlotHasItsVote.class,
            SlotIsOneStep.class,
            LogOnlyGrows.class
        })
@Proof(of = ReplySentIsAllowed.class, followsFrom = RefinementLemmas.ChosenLogAllowsReplies.class)
@Proof(
        of = ExecutedRequestWasSent.class,
        followsFrom = VotedBatchIsAllowed.class,
        contracts = {LogKeepsItsParts.class, StepsComeFromVotes.class})
interface RefinementLemmas {

    /// A step executes the slots by which it extends the chosen log.
    record NewSlotsExecute() implements StepSequence<RefinesRslSpec, RslMachine.State> {
        @Override
        public List<RslMachine.State> states(RefinesRslSpec before, RefinesRslSpec after) {
            var log = chosenLog(after.votes(), after.bounds());
            long start = chosenLog(before.votes(), before.bounds()).length();
            return LongStream.rangeClosed(start, log.length()).mapToObj(log::stateAfter).toList();
        }
    }

    /// The chosen log has one batch for each slot.
    @Proof(followsFrom = Agreement.class, contracts = LogKeepsItsParts.class)
    record ChosenVotesAgree(Packets<Message2b> votes, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return LogContracts.isConsistent(chosenLog(votes, bounds));
        }
    }

    /// Each of its batches was proposed, and the specification may take it.
    @Proof(
            followsFrom = {
                Message2bHasCorresponding2aMessage.class,
                VotedBatchIsAllowed.class,
                ClientsSendTheirCommands.class
            },
            contracts = LogKeepsItsParts.class)
    record ChosenBatchesAreAllowed(
            Packets<Message2b> votes, Packets<Message2a> proposals, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return chosenLog(votes, bounds).votes().stream()
                    .allMatch(it ->
                            new RslSpec.ExecuteBatch(it.val(), bounds.parameters()).isAllowed()
                                    && proposals
                                            .messages()
                                            .anyMatch(
                                                    new Message2a(it.bal(), it.opn(), it.val())
                                                            ::equals));
        }
    }

    /// Its machine is one of those that the [ReplyLemmas] are about.
    @Proof(
            followsFrom = ChosenVotesAgree.class,
            contracts = {
                LogKeepsItsParts.class,
                LogEndsAtAGap.class,
                SlotHasItsVote.class,
                ReplicasStartFresh.class,
                MachineFitsItsLog.class,
                MachineHasTheBatches.class
            })
    record ChosenLogIsAMachine(Packets<Message2b> votes, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return hasChosenBatches(machineOf(chosenLog(votes, bounds)), votes, bounds);
        }
    }

    /// That machine explains every reply, so the specification allows it.
    @Proof(
            followsFrom = {ChosenLogIsAMachine.class, RepliesComeFromOneMachine.class},
            contracts = {
                LogKeepsItsParts.class,
                LogEndsAtAGap.class,
                MachineFitsItsLog.class,
                SlotsAreInOrder.class,
                LogIsMirrored.class,
                MirrorAllowsRead.class,
                MirrorAllowsReply.class
            })
    record ChosenLogAllowsReplies(
            Packet<MessageReply> sent,
            RslMachine.State machine,
            Packets<MessageRequest> requests,
            Packets<Message2b> votes,
            Bounds bounds)
            implements Instantiates<Machine> {
        @Override
        public Machine unknown() {
            return anyMachine();
        }

        @Override
        public Machine witness() {
            return machineOf(chosenLog(votes, bounds));
        }

        @Override
        public boolean holds() {
            return new ReplySentIsAllowed(sent, machine, requests).holds();
        }
    }

    /// With `rememberedClients`, the specification executes no request twice. If its number is not
    /// evictable, there must be no more clients than that.
    @Proof(
            followsFrom = {SeenRequestsAreIgnored.class, ExecutedRequestWasSent.class},
            contracts = {
                LogKeepsItsParts.class,
                LogEndsAtAGap.class,
                MachineFitsItsLog.class,
                LogIsMirrored.class,
                MirrorHasTheSteps.class
            })
    record RequestsExecuteAtMostOnce(
            RslMachine.State machine, Packets<Message2b> votes, Bounds bounds)
            implements Instantiates<Machine> {
        @Override
        public Machine unknown() {
            return anyMachine();
        }

        @Override
        public Machine witness() {
            return machineOf(chosenLog(votes, bounds));
        }

        @Override
        public boolean holds() {
            var steps = machine.steps();
            return IntStream.range(0, steps.size())
                    .allMatch(i ->
                            IntStream.range(0, i)
                                    .noneMatch(j -> repeats(steps.get(i), steps.get(j))));
        }

        private boolean repeats(RslMachine.Step step, RslMachine.Step earlier) {
            var request = earlier.request();
            int capacity = bounds.parameters().rememberedClients();
            return capacity > 0
                    && (request.seqno() >= SessionTable.FIRST_EVICTABLE
                            || bounds.clients() <= capacity)
                    && step.executes(request.client(), request.seqno());
        }
    }
}
