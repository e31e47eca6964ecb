package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.SingleMachine.machineOf;
import static dev.ironwright.samples.ironrsl.lemmas.SingleMachine.stepsBefore;

import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Opaque;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.ironrsl.Application;
import dev.ironwright.samples.ironrsl.ChosenLog;
import dev.ironwright.samples.ironrsl.Parameters;
import dev.ironwright.samples.ironrsl.Request;
import dev.ironwright.samples.ironrsl.RequestFates;
import dev.ironwright.samples.ironrsl.RslMachine;
import dev.ironwright.samples.ironrsl.RslMachine.Fate;
import dev.ironwright.samples.ironrsl.RslMachine.State;
import dev.ironwright.samples.ironrsl.RslSpec;
import dev.ironwright.samples.ironrsl.lemmas.LogContracts.LogEndsAtAGap;
import dev.ironwright.samples.ironrsl.lemmas.LogContracts.SlotHasItsVote;
import dev.ironwright.samples.ironrsl.lemmas.MachineContracts.OnlyExecutionChangesTheApp;
import dev.ironwright.samples.ironrsl.lemmas.MachineContracts.SlotHoldsItsBatch;
import dev.ironwright.samples.ironrsl.lemmas.MachineContracts.SlotsAreInOrder;
import dev.ironwright.samples.ironrsl.lemmas.MachineLemmas.SlotFitsItsBatch;
import dev.ironwright.samples.ironrsl.lemmas.SingleMachine.Machine;
import dev.ironwright.samples.ironrsl.lemmas.SingleMachine.Step;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/// The proof that [RslSpec] takes the same steps as the [SingleMachine] with the same log.
@ProofOnly
interface SpecContracts {

    /// Returns true if the specification is in the state of a machine before a position.
    @Opaque
    static boolean mirrors(State state, Machine machine, long end) {
        return state.app().equals(machine.appAt(end))
                && state.capacity() == machine.rememberedClients()
                && hasSteps(state, machine, end);
    }

    /// Returns the specification's state after the requests before a position.
    @Opaque
    static State specAt(Machine machine, long end) {
        return end <= 0
                ? RslMachine.initial(machine.application(), machine.rememberedClients())
                : specAt(machine, end - 1)
                        .take(machine.requestAt(end - 1), machine.fateAt(end - 1));
    }

    static boolean hasSteps(State state, Machine machine, long end) {
        return state.steps().size() == end
                && stepsBefore(end, machine)
                        .allMatch(it ->
                                state.steps().get((int) it.position()).equals(specStepOf(it)));
    }

    private static RslMachine.Step specStepOf(Step step) {
        return new RslMachine.Step(
                step.request(),
                step.fate(),
                step.executes() ? Optional.of(step.answer()) : Optional.empty(),
                step.machine().appAt(step.position() + 1));
    }

    // 1. The machine of a chosen log.

    /// Replicas start with the application's initial state.
    @Proof(hides = "initialize")
    record ReplicasStartFresh(Parameters parameters) implements Contract {
        @Override
        public boolean holds() {
            var initial = parameters.application().initialize(parameters.rememberedClients());
            return parameters.initialState().equals(initial);
        }

        @Override
        public List<?> trigger() {
            return List.of(parameters.initialState());
        }
    }

    /// The machine of a log has the log's settings and length.
    @Proof(
            contracts = LogEndsAtAGap.class,
            hides = {
                "ChosenLog.length",
                "ChosenLog.batchAt",
                "initialize",
                "answer",
                "requestAt",
                "startOf"
            })
    record MachineFitsItsLog(ChosenLog log) implements Contract {
        @Override
        public boolean requires() {
            return log.rememberedClients() >= 0;
        }

        @Override
        public boolean holds() {
            var machine = machineOf(log);
            return machine.application() == log.application()
                    && machine.rememberedClients() == log.rememberedClients()
                    && machine.stateAt(0)
                            .equals(log.application().initialize(log.rememberedClients()))
                    && machine.slots() == log.length()
                    && machine.length() == machine.startOf(log.length());
        }

        @Override
        public List<?> trigger() {
            return List.of(machineOf(log));
        }

        static List<?> examples() {
            return ExampleMachines.chosenLogs();
        }
    }

    /// It also has the log's batches.
    @Proof(hides = {"ChosenLog.length", "ChosenLog.batchAt"})
    record MachineHasTheBatches(ChosenLog log, long slot) implements Contract {
        @Override
        public boolean requires() {
            return 0 <= slot && slot < log.length();
        }

        @Override
        public boolean holds() {
            return machineOf(log).batchAt(slot).equals(log.batchAt(slot));
        }

        @Override
        public List<?> trigger() {
            return List.of(machineOf(log).batchAt(slot));
        }

        static List<?> examples() {
            return ExampleMachines.chosenLogs();
        }
    }

    // 2. The specification mirrors that machine, by induction on requests and slots.

    /// Both start alike.
    @Proof(hides = {"answer", "requestAt", "length", "handle", "isIgnored", "isRepeated"})
    record InitialStateMirrors(Machine machine) implements Contract {
        @Override
        public boolean requires() {
            return machine.rememberedClients() >= 0;
        }

        @Override
        public boolean holds() {
            return mirrors(
                    RslMachine.initial(machine.application(), machine.rememberedClients()),
                    machine,
                    0);
        }

        @Override
        public List<?> trigger() {
            return List.of(machine.application());
        }
    }

    /// Both take a request alike.
    @Proof(
            contracts = OnlyExecutionChangesTheApp.class,
            hides = {"answer", "handle", "ignores", "repeats", "appAt", "requestAt", "length"})
    record RequestIsMirrored(
            State state, Machine machine, long position, Request request, Fate fate)
            implements Contract {
        @Override
        public boolean requires() {
            return mirrors(state, machine, position)
                    && position < machine.length()
                    && request.equals(machine.requestAt(position))
                    && fate == machine.fateAt(position);
        }

        @Override
        public boolean holds() {
            return mirrors(state.take(request, fate), machine, position + 1);
        }

        @Override
        public List<?> trigger() {
            return List.of(mirrors(state, machine, position), state.take(request, fate));
        }

        static List<?> examples() {
            return ExampleMachines.withSpecState((state, it) ->
                    new RequestIsMirrored(
                            state, it.machine(), it.position(), it.request(), it.fate()));
        }
    }

    /// Both take all requests alike.
    @Proof(
            byInduction = true,
            contracts = {InitialStateMirrors.class, RequestIsMirrored.class},
            hides = {"mirrors", "initial", "take", "requestAt", "fateAt", "length"})
    record SpecMirrors(Machine machine, long end) implements Contract {
        @Override
        public boolean requires() {
            return machine.rememberedClients() >= 0 && 0 <= end && end <= machine.length();
        }

        @Override
        public boolean holds() {
            return mirrors(specAt(machine, end), machine, end);
        }

        @Override
        public List<?> trigger() {
            return List.of(specAt(machine, end));
        }
    }

    /// The refinement mapping gives a request the fate that it has in the machine.
    @Proof(
            hides = {
                "initial",
                "take",
                "answer",
                "requestAt",
                "length",
                "isIgnored",
                "isRepeated",
                "initialize"
            })
    record SpecTakesRequest(Machine machine, long position) implements Contract {
        @Override
        public boolean requires() {
            return 0 <= position && position < machine.length();
        }

        @Override
        public boolean holds() {
            var request = machine.requestAt(position);
            var replica = machine.stateAt(position);
            var fate = machine.fateAt(position);
            return RequestFates.fateOf(replica, request) == fate
                    && specAt(machine, position + 1)
                            .equals(specAt(machine, position).take(request, fate))
                    && machine.stateAt(position + 1).equals(replica.answer(request).state());
        }

        @Override
        public List<?> trigger() {
            return List.of(specAt(machine, position), machine.requestAt(position));
        }
    }

    /// It follows the machine through a batch.
    @Proof(
            contracts = {
                SlotFitsItsBatch.class,
                SpecTakesRequest.class,
                MachineLemmas.RequestIsInItsSlot.class,
                SlotsAreInOrder.class
            },
            hides = {
                "specAt",
                "take",
                "fateOf",
                "fateAt",
                "answer",
                "stateAt",
                "requestAt",
                "startOf",
                "batchAt",
                "length"
            })
    record BatchIsFollowed(Machine single, long slot) implements Contract {
        @Override
        public boolean holds() {
            long start = single.startOf(slot);
            return RequestFates.follow(
                            specAt(single, start), single.stateAt(start), single.batchAt(slot))
                    .equals(specAt(single, single.startOf(slot + 1)));
        }

        boolean invariant(State machine, Application.State replica, List<Request> visited) {
            long end = single.startOf(slot) + visited.size();
            return machine.equals(specAt(single, end))
                    && replica.equals(single.stateAt(end))
                    && (visited.isEmpty() || visited.getLast().equals(single.requestAt(end - 1)));
        }

        @Override
        public List<?> trigger() {
            return List.of(single.batchAt(slot));
        }

        static List<?> examples() {
            return ExampleMachines.chosenLogs().stream()
                    .map(it -> new BatchIsFollowed(machineOf(it), 1))
                    .toList();
        }
    }

    /// It follows the machine through a log.
    @Proof(
            byInduction = true,
            contracts = {
                MachineFitsItsLog.class,
                MachineHasTheBatches.class,
                MachineContracts.MachineStartsEmpty.class,
                MachineContracts.BatchIsExecutedInOrder.class,
                BatchIsFollowed.class
            },
            hides = {
                "machineOf",
                "initial",
                "initialize",
                "follow",
                "applyBatch",
                "take",
                "fateAt",
                "requestAt",
                "replyAt",
                "stateAt",
                "storedAt",
                "startOf",
                "batchAt",
                "length"
            })
    record LogIsFollowed(ChosenLog log, long slots) implements Contract {
        @Override
        public boolean requires() {
            return log.rememberedClients() >= 0 && 0 <= slots && slots <= log.length();
        }

        @Override
        public boolean holds() {
            var machine = machineOf(log);
            long end = machine.startOf(slots);
            return (slots == 0 || machine.batchAt(slots - 1).equals(log.batchAt(slots - 1)))
                    && log.replicaAfter(slots).equals(machine.stateAt(end))
                    && log.stateAfter(slots).equals(specAt(machine, end));
        }

        @Override
        public List<?> trigger() {
            return List.of(log.stateAfter(slots));
        }

        static List<?> examples() {
            return ExampleMachines.chosenLogs();
        }
    }

    /// So both take a log alike.
    @Proof(
            contracts = {
                MachineFitsItsLog.class,
                SlotsAreInOrder.class,
                LogIsFollowed.class,
                SpecMirrors.class
            },
            hides = {
                "mirrors",
                "machineOf",
                "stateAfter",
                "replicaAfter",
                "specAt",
                "stateAt",
                "startOf",
                "batchAt",
                "length"
            })
    record LogIsMirrored(ChosenLog log, long slots) implements Contract {
        @Override
        public boolean requires() {
            return log.rememberedClients() >= 0 && 0 <= slots && slots <= log.length();
        }

        @Override
        public boolean holds() {
            return mirrors(log.stateAfter(slots), machineOf(log), machineOf(log).startOf(slots));
        }

        @Override
        public List<?> trigger() {
            return List.of(log.stateAfter(slots));
        }

        static List<?> examples() {
            return ExampleMachines.chosenLogs();
        }
    }

    // 3. So it has the machine's requests, and allows the machine's replies.

    /// The specification records the machine's steps.
    @Proof(hides = {"handle", "ignores", "repeats", "appAt", "stateAt", "requestAt"})
    record MirrorHasTheSteps(State state, Machine machine, long end) implements Contract {
        @Override
        public boolean holds() {
            return !mirrors(state, machine, end) || hasSteps(state, machine, end);
        }

        @Override
        public List<?> trigger() {
            return List.of(mirrors(state, machine, end));
        }
    }

    /// It has the machine's capacity.
    @Proof(hides = {"handle", "ignores", "repeats", "appAt", "stateAt", "requestAt"})
    record MirrorHasTheCapacity(State state, Machine machine, long end) implements Contract {
        @Override
        public boolean holds() {
            return !mirrors(state, machine, end) || state.capacity() == machine.rememberedClients();
        }

        @Override
        public List<?> trigger() {
            return List.of(mirrors(state, machine, end));
        }
    }

    /// It allows a read that the machine may repeat.
    @Proof(hides = {"handle", "isRead", "ignores", "repeats", "appAt", "stateAt", "requestAt"})
    record MirrorAllowsRead(
            State state,
            Machine machine,
            long end,
            long position,
            HostId client,
            long seqno,
            String read,
            String reply)
            implements Contract {
        @Override
        public boolean requires() {
            var step = new Step(machine, position);
            return mirrors(state, machine, end)
                    && position <= end
                    && step.mayRepeat(client, seqno, read)
                    && reply.equals(step.answerTo(read));
        }

        @Override
        public boolean holds() {
            return state.steps().size() == end
                    && state.steps().get((int) position - 1).app().equals(machine.appAt(position))
                    && state.allowsRead(client, seqno, read, reply);
        }

        @Override
        public List<?> trigger() {
            return List.of(
                    mirrors(state, machine, end),
                    machine.appAt(position).isRead(read),
                    state.allowsRead(client, seqno, read, reply));
        }

        static List<?> examples() {
            return ExampleMachines.withSpecState((state, it) -> {
                var request = it.machine().requestAt(0);
                long end = it.position();
                return new MirrorAllowsRead(
                        state,
                        it.machine(),
                        end,
                        end,
                        request.client(),
                        request.seqno(),
                        "k",
                        it.answerTo("k"));
            });
        }
    }

    /// It allows a reply that a step of the machine explains.
    @Proof(
            contracts = MirrorAllowsRead.class,
            hides = {
                "handle",
                "isRead",
                "ignores",
                "repeats",
                "appAt",
                "stateAt",
                "requestAt",
                "allowsRead",
                "isExpiryError"
            })
    record MirrorAllowsReply(
            State state,
            Machine machine,
            long end,
            long position,
            HostId client,
            long seqno,
            String reply)
            implements Contract {
        @Override
        public boolean requires() {
            return mirrors(state, machine, end)
                    && 0 <= position
                    && position < end
                    && new Step(machine, position).explains(client, seqno, reply);
        }

        @Override
        public boolean holds() {
            return state.steps().size() == end
                    && state.steps()
                            .get((int) position)
                            .request()
                            .equals(machine.requestAt(position))
                    && state.allowsReply(client, seqno, reply);
        }

        @Override
        public List<?> trigger() {
            return List.of(
                    mirrors(state, machine, end),
                    machine.requestAt(position),
                    state.allowsReply(client, seqno, reply));
        }

        static List<?> examples() {
            return ExampleMachines.withSpecState((_, it) -> {
                var reply = it.machine().replyAt(it.position());
                return new MirrorAllowsReply(
                        specAt(it.machine(), it.position() + 1),
                        it.machine(),
                        it.position() + 1,
                        it.position(),
                        reply.client(),
                        reply.seqno(),
                        reply.reply());
            });
        }
    }

    /// A request of the first slots is in one of their batches.
    @Proof(
            byInduction = true,
            contracts = SlotHoldsItsBatch.class,
            hides = {"batchAt", "requestAt"})
    record RequestHasASlot(Machine machine, long slots, long position) implements Contract {
        @Override
        public boolean requires() {
            return 0 <= position && position < machine.startOf(slots) && slots <= machine.slots();
        }

        @Override
        public boolean holds() {
            var request = machine.requestAt(position);
            return LongStream.range(0, slots)
                    .anyMatch(slot -> machine.batchAt(slot).requests().contains(request));
        }

        @Override
        public List<?> trigger() {
            return List.of(machine.startOf(slots), machine.requestAt(position));
        }
    }

    /// The specification takes only the requests of chosen batches.
    @Proof(
            contracts = {
                LogEndsAtAGap.class,
                SlotHasItsVote.class,
                MachineFitsItsLog.class,
                MachineHasTheBatches.class,
                LogIsMirrored.class,
                MirrorHasTheSteps.class,
                RequestHasASlot.class
            },
            hides = {"stateAfter", "length"})
    record StepsComeFromVotes(ChosenLog log) implements Contract {
        @Override
        public boolean requires() {
            return log.rememberedClients() >= 0;
        }

        @Override
        public boolean holds() {
            var state = log.stateAfter(log.length());
            return mirrors(state, machineOf(log), machineOf(log).length())
                    && state.steps().stream()
                            .allMatch(step ->
                                    log.votes().stream()
                                            .anyMatch(it ->
                                                    it.val().requests().contains(step.request())));
        }

        @Override
        public List<?> trigger() {
            return List.of(log.length());
        }

        static List<?> examples() {
            return ExampleMachines.chosenLogs();
        }
    }
}
