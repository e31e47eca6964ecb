package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.RslMachine.isExpiryError;
import static dev.ironwright.samples.ironrsl.lemmas.SingleMachine.deduplicates;
import static dev.ironwright.samples.ironrsl.lemmas.SingleMachine.stepsBefore;

import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.SessionTable;
import dev.ironwright.protocols.Values;
import dev.ironwright.samples.ironrsl.Application;
import dev.ironwright.samples.ironrsl.Executor;
import dev.ironwright.samples.ironrsl.Reply;
import dev.ironwright.samples.ironrsl.Request;
import dev.ironwright.samples.ironrsl.RslMachine.Fate;
import dev.ironwright.samples.ironrsl.lemmas.AnswerLemmas.AnswerExecutes;
import dev.ironwright.samples.ironrsl.lemmas.AnswerLemmas.AnswerIgnores;
import dev.ironwright.samples.ironrsl.lemmas.AnswerLemmas.AnswerIgnoresMore;
import dev.ironwright.samples.ironrsl.lemmas.AnswerLemmas.AnswerStores;
import dev.ironwright.samples.ironrsl.lemmas.ApplicationLemmas.LookUpIsStored;
import dev.ironwright.samples.ironrsl.lemmas.ApplicationLemmas.ReadChangesNothing;
import dev.ironwright.samples.ironrsl.lemmas.ApplicationLemmas.StateForwards;
import dev.ironwright.samples.ironrsl.lemmas.CapacityLemmas.FewAreRemembered;
import dev.ironwright.samples.ironrsl.lemmas.MachineLemmas.RequestIsFound;
import dev.ironwright.samples.ironrsl.lemmas.MachineLemmas.SlotFitsItsBatch;
import dev.ironwright.samples.ironrsl.lemmas.MachineLemmas.StartsAscend;
import dev.ironwright.samples.ironrsl.lemmas.MachineLemmas.StatesAreValid;
import dev.ironwright.samples.ironrsl.lemmas.MachineLemmas.StatesHaveFew;
import dev.ironwright.samples.ironrsl.lemmas.MachineLemmas.StepAnswersItsRequest;
import dev.ironwright.samples.ironrsl.lemmas.SingleMachine.Machine;
import dev.ironwright.samples.ironrsl.lemmas.SingleMachine.Step;

import java.util.List;

/// What the proof needs of one step of the sequential code that executes requests.
///
/// These contracts name a machine and a position instead of a state, because they are false of tables
/// that no execution builds.
@ProofOnly
interface MachineContracts {

    /// A machine starts at position 0, with an empty table.
    @Proof(
            contracts = StartsAscend.class,
            hides = {"answer", "requestAt"})
    record MachineStartsEmpty(Machine machine) implements Contract {
        @Override
        public boolean holds() {
            return machine.length() >= 0
                    && machine.startOf(0) == 0
                    && machine.storedAt(0).isEmpty();
        }
    }

    /// Slots divide the log in order.
    @Proof(contracts = StartsAscend.class, hides = "batchAt")
    record SlotsAreInOrder(Machine machine, long slot, long later) implements Contract {
        @Override
        public boolean holds() {
            long start = machine.startOf(slot);
            long end = machine.startOf(later);
            return slot > later || 0 <= start && start <= end && end <= machine.length();
        }
    }

    /// The positions of a slot hold the requests of its batch.
    @Proof(
            contracts = {StartsAscend.class, SlotFitsItsBatch.class, RequestIsFound.class},
            hides = {"requestIn", "startOf"})
    record SlotHoldsItsBatch(Machine machine, long slot, long position) implements Contract {
        @Override
        public boolean holds() {
            var batch = machine.batchAt(slot);
            var request = machine.requestAt(position);
            return position < machine.startOf(slot)
                    || position >= machine.startOf(slot + 1)
                    || batch.requests().contains(request);
        }

        @Override
        public List<?> trigger() {
            return List.of(machine.batchAt(slot), machine.requestAt(position));
        }
    }

    /// A replica executes a batch as the machine does.
    @Proof(
            contracts = {
                SlotsAreInOrder.class,
                SlotFitsItsBatch.class,
                StepAnswersItsRequest.class
            },
            hides = {"answer", "startOf", "stateAt", "replyAt"})
    record BatchIsExecutedInOrder(Machine machine, long slot) implements Contract {
        @Override
        public boolean holds() {
            var batch = machine.batchAt(slot);
            var result = Executor.applyBatch(machine.stateAt(machine.startOf(slot)), batch);
            long end = machine.startOf(slot + 1);
            return result.state().equals(machine.stateAt(end))
                    && stepsBefore(end, machine)
                            .map(it -> machine.replyAt(it.position()))
                            .toList()
                            .containsAll(result.replies());
        }

        @Override
        public List<?> trigger() {
            return List.of(machine.batchAt(slot));
        }

        static List<?> examples() {
            return ExampleMachines.atEachPosition(BatchIsExecutedInOrder::new);
        }

        boolean invariant(Application.State state, List<Reply> replies, List<Request> visited) {
            long end = machine.startOf(slot) + visited.size();
            var expected = stepsBefore(end, machine).map(it -> machine.replyAt(it.position()));
            return state.equals(machine.stateAt(end))
                    && (replies.isEmpty() || replies.getLast().equals(machine.replyAt(end - 1)))
                    && expected.toList().containsAll(replies);
        }
    }

    /// The application changes exactly by the requests that are executed.
    @Proof(
            contracts = {StatesAreValid.class, AnswerExecutes.class, AnswerIgnores.class},
            hides = {
                "answer",
                "handle",
                "newestReply",
                "replyToRetry",
                "appOf",
                "storedIn",
                "isIgnored",
                "requestAt",
                "length"
            })
    record OnlyExecutionChangesTheApp(Machine machine, long position) implements Contract {
        @Override
        public boolean holds() {
            var step = new Step(machine, position);
            var text = step.request().request();
            var app = machine.appAt(position);
            return !step.isInLog()
                    || machine.appAt(position + 1)
                            .equals(step.executes() ? app.handle(text).state() : app);
        }

        @Override
        public List<?> trigger() {
            return List.of(machine.requestAt(position));
        }

        static List<?> examples() {
            return ExampleMachines.atEachPosition(OnlyExecutionChangesTheApp::new);
        }
    }

    /// An executed request gets the application's answer. An ignored one is rejected, or is a retry.
    @Proof(
            contracts = {StatesAreValid.class, AnswerExecutes.class, AnswerIgnores.class},
            hides = {
                "answer",
                "handle",
                "newestReply",
                "replyToRetry",
                "appOf",
                "storedIn",
                "isIgnored",
                "isRepeated",
                "requestAt",
                "length"
            })
    record ReplyFitsRequest(Machine machine, long position) implements Contract {
        @Override
        public boolean holds() {
            var reply = machine.replyAt(position);
            var step = new Step(machine, position);
            if (!step.isInLog()) return true;
            boolean isForRequest = step.isFor(reply.client(), reply.seqno());
            if (step.executes()) return isForRequest && reply.reply().equals(step.answer());
            boolean isRejection =
                    isForRequest
                            && step.fate() == Fate.REJECTED
                            && isExpiryError(reply.seqno(), reply.reply());
            var state = machine.stateAt(position);
            boolean isFromTable =
                    state.newestReply(step.request().client()).stream()
                            .filter(it -> it.seqno() >= step.request().seqno())
                            .anyMatch(it ->
                                    reply.equals(it)
                                            || reply.equals(
                                                    state.replyToRetry(step.request(), it)));
            return machine.rememberedClients() > 0 && (isRejection || isFromTable);
        }

        @Override
        public List<?> trigger() {
            return List.of(machine.replyAt(position));
        }

        static List<?> examples() {
            return ExampleMachines.atEachPosition(ReplyFitsRequest::new);
        }
    }

    /// A retry gets the stored reply. If that was discarded, it gets an error, or its read runs again.
    @Proof(
            contracts = {StatesAreValid.class, StateForwards.class, ReadChangesNothing.class},
            hides = {"stateAt", "handle", "isRead", "onlyReads", "appOf"})
    record RetryGetsStoredReply(Machine machine, long position, Request retry, Reply stored)
            implements Contract {
        @Override
        public boolean holds() {
            var reply = machine.stateAt(position).replyToRetry(retry, stored);
            if (!stored.isDiscarded()) return reply.equals(stored);
            var step = new Step(machine, position);
            return reply.client().equals(retry.client())
                    && reply.seqno() == retry.seqno()
                    && (isExpiryError(reply.seqno(), reply.reply())
                                    && (retry.seqno() != stored.seqno()
                                            || reply.reply().equals(stored.reply()))
                            || retry.seqno() == stored.seqno()
                                    && step.onlyReads(retry.request())
                                    && reply.reply().equals(step.answerTo(retry.request())));
        }

        static List<?> examples() {
            return ExampleMachines.withEachRequest((step, other) ->
                    new RetryGetsStoredReply(
                            step.machine(),
                            step.position(),
                            other,
                            step.machine().replyAt(step.position()).discarded()));
        }
    }

    /// The placeholder for a discarded reply is an error.
    @Proof
    record DiscardedReplyIsAnError(Reply reply) implements Contract {
        @Override
        public boolean holds() {
            return !reply.isDiscarded()
                    || reply.seqno() >= SessionTable.FIRST_DISCARDABLE
                            && isExpiryError(reply.seqno(), reply.reply());
        }

        @Override
        public List<?> trigger() {
            return List.of(reply.isDiscarded());
        }

        static List<?> examples() {
            return ExampleMachines.atEachPosition((machine, position) ->
                    new DiscardedReplyIsAnError(machine.replyAt(position).discarded()));
        }
    }

    /// A look-up finds a stored reply to the same client.
    @Proof(
            contracts = {StatesAreValid.class, LookUpIsStored.class},
            hides = {"stateAt", "newestReply", "storedIn"})
    record NewestReplyIsStored(Machine machine, long position, HostId client) implements Contract {
        @Override
        public boolean holds() {
            return machine.stateAt(position).newestReply(client).stream()
                    .allMatch(it ->
                            it.client().equals(client) && machine.storedAt(position).contains(it));
        }

        static List<?> examples() {
            var huge = ExampleMachines.withHugeReplies();
            return Values.append(
                    ExampleMachines.withEachRequest((step, it) ->
                            new NewestReplyIsStored(step.machine(), step.position(), it.client())),
                    new NewestReplyIsStored(huge, 3, huge.requestAt(1).client()));
        }
    }

    /// A step stores only its own answer. It may discard or drop other replies.
    @Proof(
            contracts = {StatesAreValid.class, AnswerExecutes.class, AnswerStores.class},
            hides = {
                "answer",
                "handle",
                "newestReply",
                "replyToRetry",
                "appOf",
                "storedIn",
                "isIgnored",
                "requestAt",
                "length",
                "isDiscarded"
            })
    record StepStoresOnlyItsAnswer(Machine machine, long position) implements Contract {
        @Override
        public boolean holds() {
            var stored = machine.storedAt(position);
            var step = new Step(machine, position - 1);
            return !step.isInLog()
                    || stored.stream().allMatch(it -> step.computes(it) || wasStored(it));
        }

        private boolean wasStored(Reply reply) {
            return machine.storedAt(position - 1).stream()
                    .anyMatch(old -> TableTerms.isKept(old, reply));
        }

        @Override
        public List<?> trigger() {
            return List.of(machine.storedAt(position));
        }

        static List<?> examples() {
            return Values.append(
                    ExampleMachines.atEachPosition(StepStoresOnlyItsAnswer::new),
                    new StepStoresOnlyItsAnswer(ExampleMachines.withHugeReplies(), 3));
        }
    }

    /// After a step, the table ignores that step's request, and all that it ignored before.
    @Proof(
            contracts = {
                StatesAreValid.class,
                StatesHaveFew.class,
                AnswerIgnoresMore.class,
                FewAreRemembered.class
            },
            hides = {
                "answer",
                "handle",
                "newestReply",
                "replyToRetry",
                "appOf",
                "storedIn",
                "isIgnored",
                "requestAt",
                "length"
            })
    record IgnoredRequestsOnlyGrow(Machine machine, long position, HostId client, long seqno)
            implements Contract {
        @Override
        public boolean holds() {
            var step = new Step(machine, position - 1);
            return machine.ignores(position, client, seqno)
                    || !step.isInLog()
                    || !deduplicates(seqno, position, machine)
                    || !step.isFor(client, seqno) && !machine.ignores(position - 1, client, seqno);
        }

        static List<?> examples() {
            var huge = ExampleMachines.withHugeReplies();
            return Values.append(
                    ExampleMachines.withEachRequest(IgnoredRequestsOnlyGrow::of),
                    of(new Step(huge, 3), huge.requestAt(1)));
        }

        private static IgnoredRequestsOnlyGrow of(Step step, Request request) {
            return new IgnoredRequestsOnlyGrow(
                    step.machine(), step.position(), request.client(), request.seqno());
        }
    }
}
