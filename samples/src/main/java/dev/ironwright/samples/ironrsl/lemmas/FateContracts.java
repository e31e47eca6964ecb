package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.protocols.SessionTable.FIRST_EVICTABLE;
import static dev.ironwright.samples.ironrsl.RequestFates.isIgnored;
import static dev.ironwright.samples.ironrsl.RequestFates.isRepeated;
import static dev.ironwright.samples.ironrsl.lemmas.SingleMachine.stepsBefore;
import static dev.ironwright.samples.ironrsl.lemmas.SingleMachine.storedIn;
import static dev.ironwright.samples.ironrsl.lemmas.SpecContracts.mirrors;
import static dev.ironwright.samples.ironrsl.lemmas.SpecContracts.specAt;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.capacityOf;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.hasValidTable;

import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Opaque;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.ironrsl.Application;
import dev.ironwright.samples.ironrsl.ChosenLog;
import dev.ironwright.samples.ironrsl.Reply;
import dev.ironwright.samples.ironrsl.Request;
import dev.ironwright.samples.ironrsl.RslMachine.State;
import dev.ironwright.samples.ironrsl.lemmas.ApplicationLemmas.InnerRemembers;
import dev.ironwright.samples.ironrsl.lemmas.EvictionLemmas.RejectionIsExact;
import dev.ironwright.samples.ironrsl.lemmas.MachineContracts.IgnoredRequestsOnlyGrow;
import dev.ironwright.samples.ironrsl.lemmas.MachineContracts.MachineStartsEmpty;
import dev.ironwright.samples.ironrsl.lemmas.MachineContracts.SlotsAreInOrder;
import dev.ironwright.samples.ironrsl.lemmas.MachineContracts.StepStoresOnlyItsAnswer;
import dev.ironwright.samples.ironrsl.lemmas.MachineLemmas.RequestIsInItsSlot;
import dev.ironwright.samples.ironrsl.lemmas.MachineLemmas.SlotFitsItsBatch;
import dev.ironwright.samples.ironrsl.lemmas.MachineLemmas.StatesAreValid;
import dev.ironwright.samples.ironrsl.lemmas.SingleMachine.Machine;
import dev.ironwright.samples.ironrsl.lemmas.SingleMachine.Step;
import dev.ironwright.samples.ironrsl.lemmas.SpecContracts.LogIsFollowed;
import dev.ironwright.samples.ironrsl.lemmas.SpecContracts.MachineFitsItsLog;
import dev.ironwright.samples.ironrsl.lemmas.SpecContracts.MachineHasTheBatches;
import dev.ironwright.samples.ironrsl.lemmas.SpecContracts.SpecMirrors;
import dev.ironwright.samples.ironrsl.lemmas.SpecContracts.SpecTakesRequest;

import java.util.List;
import java.util.Set;

/// The proof that the specification allows the fate that a replica's tables give each request.
@ProofOnly
interface FateContracts {

    /// Returns the clients that have an evictable session.
    @Opaque
    static Set<HostId> sessionsOf(Application.State state) {
        return state instanceof Application.Once once
                        && once.app() instanceof Application.Sessions it
                ? it.replies().keySet()
                : Set.of();
    }

    static boolean reaches(List<Reply> stored, HostId client, long seqno) {
        return stored.stream().anyMatch(it -> it.client().equals(client) && it.seqno() >= seqno);
    }

    // 1. What the tables hold when they ignore a request.

    /// A repeated request has a stored reply, or a later request of its client has one.
    @Proof(contracts = InnerRemembers.class)
    record RepetitionIsStored(Application.State state, HostId client, long seqno)
            implements Contract {
        @Override
        public boolean requires() {
            return hasValidTable(state) && isRepeated(state, client, seqno);
        }

        @Override
        public boolean holds() {
            return capacityOf(state) > 0 && reaches(storedIn(state), client, seqno);
        }

        @Override
        public List<?> trigger() {
            return List.of(isRepeated(state, client, seqno));
        }

        static List<?> examples() {
            return ExampleMachines.withEachRequest((step, it) ->
                    new RepetitionIsStored(
                            step.machine().stateAt(step.position()), it.client(), it.seqno()));
        }
    }

    /// A table rejects a request only if it is full of other clients' numbers that are not lower.
    @Proof(
            contracts = {InnerRemembers.class, RejectionIsExact.class},
            hides = {"rejection", "isExpiryError"})
    record RejectionNeedsFullTable(Application.State state, HostId client, long seqno)
            implements Contract {
        @Override
        public boolean requires() {
            return hasValidTable(state)
                    && isIgnored(state, client, seqno)
                    && !isRepeated(state, client, seqno);
        }

        @Override
        public boolean holds() {
            var sessions = sessionsOf(state);
            return seqno >= FIRST_EVICTABLE
                    && capacityOf(state) > 0
                    && sessions.size() >= capacityOf(state)
                    && sessions.stream()
                            .allMatch(it ->
                                    !it.equals(client) && reaches(storedIn(state), it, seqno));
        }

        @Override
        public List<?> trigger() {
            return List.of(isRepeated(state, client, seqno));
        }

        static List<?> examples() {
            return ExampleMachines.withEachRequest((step, it) ->
                    new RejectionNeedsFullTable(
                            step.machine().stateAt(step.position()), it.client(), it.seqno()));
        }
    }

    // 2. What the tables say about the history.

    /// Every stored reply belongs to a request that was executed.
    @Proof(
            byInduction = true,
            contracts = {MachineStartsEmpty.class, StepStoresOnlyItsAnswer.class},
            hides = {
                "storedAt",
                "requestAt",
                "ignores",
                "appAt",
                "handle",
                "length",
                "startOf",
                "isDiscarded"
            })
    record StoredRequestsWereExecuted(Machine machine, long position) implements Contract {
        @Override
        public boolean requires() {
            return 0 <= position && position <= machine.length();
        }

        @Override
        public boolean holds() {
            var step = new Step(machine, position);
            return machine.storedAt(position).stream()
                    .allMatch(it -> step.followsExecutionOf(it.client(), it.seqno()));
        }

        @Override
        public List<?> trigger() {
            return List.of(machine.storedAt(position));
        }

        static List<?> examples() {
            return ExampleMachines.atEachPosition(StoredRequestsWereExecuted::new);
        }
    }

    /// The tables ignore every evictable request that they have seen.
    @Proof(
            byInduction = true,
            contracts = IgnoredRequestsOnlyGrow.class,
            hides = {"requestAt", "ignores", "length"})
    record SeenRequestIsIgnored(Machine machine, long position, HostId client, long seqno)
            implements Contract {
        @Override
        public boolean requires() {
            return machine.rememberedClients() > 0
                    && seqno >= FIRST_EVICTABLE
                    && 0 <= position
                    && position <= machine.length();
        }

        @Override
        public boolean holds() {
            return machine.ignores(position, client, seqno)
                    || stepsBefore(position, machine).noneMatch(it -> it.isFor(client, seqno));
        }

        @Override
        public List<?> trigger() {
            return List.of(machine.ignores(position, client, seqno));
        }

        static List<?> examples() {
            return ExampleMachines.withEachRequest((step, it) ->
                    new SeenRequestIsIgnored(
                            step.machine(), step.position(), it.client(), it.seqno()));
        }
    }

    /// The specification has taken no evictable request that the tables would execute.
    @Proof(
            contracts = SeenRequestIsIgnored.class,
            hides = {"handle", "ignores", "repeats", "appAt", "requestAt", "length"})
    record ExecutedRequestIsNew(
            State state, Machine machine, long position, HostId client, long seqno)
            implements Contract {
        @Override
        public boolean requires() {
            return mirrors(state, machine, position)
                    && position <= machine.length()
                    && !machine.ignores(position, client, seqno);
        }

        @Override
        public boolean holds() {
            return state.capacity() == machine.rememberedClients()
                    && (state.capacity() <= 0
                            || seqno < FIRST_EVICTABLE
                            || !state.hasTaken(client, seqno));
        }

        @Override
        public List<?> trigger() {
            return List.of(mirrors(state, machine, position), state.hasTaken(client, seqno));
        }

        static List<?> examples() {
            return ExampleMachines.withSpecState((state, it) ->
                    new ExecutedRequestIsNew(
                            state,
                            it.machine(),
                            it.position(),
                            it.request().client(),
                            it.request().seqno()));
        }
    }

    /// It has executed every request for which the tables store a reply.
    @Proof(
            contracts = StoredRequestsWereExecuted.class,
            hides = {
                "handle",
                "ignores",
                "repeats",
                "appAt",
                "requestAt",
                "length",
                "storedIn",
                "stateAt"
            })
    record StoredRequestIsRecorded(State state, Machine machine, long position, long seqno)
            implements Contract {
        @Override
        public boolean requires() {
            return mirrors(state, machine, position) && position <= machine.length();
        }

        @Override
        public boolean holds() {
            return areRecorded(machine.storedAt(position))
                    && areRecorded(storedIn(machine.stateAt(position)));
        }

        private boolean areRecorded(List<Reply> stored) {
            return stored.stream()
                    .allMatch(it ->
                            it.seqno() < seqno || state.clientsFrom(seqno).contains(it.client()));
        }

        @Override
        public List<?> trigger() {
            return List.of(mirrors(state, machine, position), state.clientsFrom(seqno));
        }

        static List<?> examples() {
            return ExampleMachines.withSpecState((state, it) ->
                    new StoredRequestIsRecorded(
                            state, it.machine(), it.position(), it.request().seqno()));
        }
    }

    // 3. So the specification allows each request's fate, and each slot is one of its steps.

    /// Sessions of other clients are among those that fill the specification's table.
    @Proof(hides = {"clientsFrom", "sessionsOf"})
    record SessionsFillTheTable(State state, Application.State table, HostId client, long seqno)
            implements Contract {
        @Override
        public boolean requires() {
            return sessionsOf(table).stream()
                    .allMatch(it -> !it.equals(client) && state.clientsFrom(seqno).contains(it));
        }

        @Override
        public boolean holds() {
            return state.countRivals(client, seqno) >= sessionsOf(table).size();
        }

        @Override
        public List<?> trigger() {
            return List.of(state.countRivals(client, seqno), capacityOf(table));
        }

        static List<?> examples() {
            return ExampleMachines.withSpecState((state, it) ->
                    new SessionsFillTheTable(
                            state,
                            it.machine().stateAt(it.position()),
                            it.request().client(),
                            it.request().seqno()));
        }
    }

    /// The specification allows the fate of the next request.
    @Proof(
            contracts = {
                StatesAreValid.class,
                RepetitionIsStored.class,
                RejectionNeedsFullTable.class,
                ExecutedRequestIsNew.class,
                StoredRequestIsRecorded.class,
                SessionsFillTheTable.class,
                SpecContracts.MirrorHasTheCapacity.class
            },
            hides = {
                "mirrors",
                "stateAt",
                "requestAt",
                "length",
                "isIgnored",
                "isRepeated",
                "storedIn",
                "sessionsOf",
                "capacityOf",
                "hasValidTable",
                "hasTaken",
                "clientsFrom",
                "countRivals"
            })
    record FateIsAllowed(State state, Machine machine, long position) implements Contract {
        @Override
        public boolean requires() {
            return mirrors(state, machine, position) && position < machine.length();
        }

        @Override
        public boolean holds() {
            return state.allows(machine.requestAt(position), machine.fateAt(position));
        }

        @Override
        public List<?> trigger() {
            return List.of(mirrors(state, machine, position), machine.requestAt(position));
        }

        static List<?> examples() {
            return ExampleMachines.withSpecState(
                    (state, it) -> new FateIsAllowed(state, it.machine(), it.position()));
        }
    }

    /// The specification may take a batch as the machine does.
    @Proof(
            contracts = {
                SlotFitsItsBatch.class,
                SlotsAreInOrder.class,
                RequestIsInItsSlot.class,
                SpecTakesRequest.class,
                SpecMirrors.class,
                FateIsAllowed.class
            },
            hides = {
                "specAt",
                "mirrors",
                "take",
                "allows",
                "startOf",
                "batchAt",
                "requestAt",
                "stateAt",
                "ignores",
                "repeats",
                "fateOf",
                "answer",
                "length"
            })
    record BatchIsAllowed(Machine single, long slot) implements Contract {
        @Override
        public boolean requires() {
            return single.rememberedClients() >= 0;
        }

        @Override
        public boolean holds() {
            return specAt(single, single.startOf(slot))
                    .afterBatch(single.batchAt(slot))
                    .contains(specAt(single, single.startOf(slot + 1)));
        }

        boolean invariant(List<State> machines, List<Request> visited) {
            long end = single.startOf(slot) + visited.size();
            return machines.contains(specAt(single, end))
                    && (visited.isEmpty() || visited.getLast().equals(single.requestAt(end - 1)));
        }

        @Override
        public List<?> trigger() {
            return List.of(single.batchAt(slot));
        }

        static List<?> examples() {
            return ExampleMachines.chosenLogs().stream()
                    .map(it -> new BatchIsAllowed(SingleMachine.machineOf(it), 1))
                    .toList();
        }
    }

    /// A slot is one step of the specification.
    @Proof(
            contracts = {
                MachineFitsItsLog.class,
                MachineHasTheBatches.class,
                LogIsFollowed.class,
                BatchIsAllowed.class
            },
            hides = {
                "stateAfter",
                "replicaAfter",
                "afterBatch",
                "specAt",
                "machineOf",
                "stateAt",
                "startOf",
                "batchAt",
                "length"
            })
    record SlotIsOneStep(ChosenLog log, long slot, long next) implements Contract {
        @Override
        public boolean requires() {
            return log.rememberedClients() >= 0
                    && 0 <= slot
                    && slot < log.length()
                    && next == slot + 1;
        }

        @Override
        public boolean holds() {
            var batch = log.batchAt(slot);
            return SingleMachine.machineOf(log).batchAt(slot).equals(batch)
                    && log.stateAfter(slot).afterBatch(batch).contains(log.stateAfter(next));
        }

        @Override
        public List<?> trigger() {
            return List.of(log.stateAfter(slot), log.stateAfter(next));
        }

        static List<?> examples() {
            return ExampleMachines.chosenLogs().stream()
                    .map(it -> new SlotIsOneStep(it, 0, 1))
                    .toList();
        }
    }
}
