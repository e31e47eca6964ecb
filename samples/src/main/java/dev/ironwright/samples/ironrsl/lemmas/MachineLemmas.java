package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.samples.ironrsl.lemmas.SingleMachine.deduplicates;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.capacityOf;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.hasFewClients;
import static dev.ironwright.samples.ironrsl.lemmas.TableTerms.hasValidTable;

import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.ironrsl.lemmas.AnswerLemmas.AnswerKeepsTable;
import dev.ironwright.samples.ironrsl.lemmas.CapacityLemmas.AnswerKeepsFew;
import dev.ironwright.samples.ironrsl.lemmas.SingleMachine.Machine;

import java.util.List;

/// Lemmas about all positions of a log, most of them by induction.
@ProofOnly
interface MachineLemmas {

    /// A later slot does not start earlier.
    @Proof(byInduction = true, hides = "batchAt")
    record StartsAscend(Machine machine, long slot, long later) implements Contract {
        @Override
        public boolean requires() {
            return slot <= later;
        }

        @Override
        public boolean holds() {
            return 0 <= machine.startOf(slot) && machine.startOf(slot) <= machine.startOf(later);
        }

        @Override
        public List<?> trigger() {
            return List.of(machine.startOf(slot), machine.startOf(later));
        }
    }

    /// A slot is as long as its batch.
    @Proof
    record SlotFitsItsBatch(Machine machine, long slot) implements Contract {
        @Override
        public boolean holds() {
            return machine.startOf(slot + 1)
                    == machine.startOf(slot) + machine.batchAt(slot).requests().size();
        }

        @Override
        public List<?> trigger() {
            return List.of(machine.batchAt(slot));
        }
    }

    /// The search finds the request at a position.
    @Proof(
            byInduction = true,
            contracts = {StartsAscend.class, SlotFitsItsBatch.class},
            hides = {"startOf", "batchAt"})
    record RequestIsFound(Machine machine, long slots, long slot, long position)
            implements Contract {
        @Override
        public boolean requires() {
            return 0 <= slot
                    && slot < slots
                    && slots <= machine.log().size()
                    && machine.startOf(slot) <= position
                    && position < machine.startOf(slot + 1);
        }

        @Override
        public boolean holds() {
            var requests = machine.batchAt(slot).requests();
            return machine.requestIn(slots, position)
                    .equals(requests.get((int) (position - machine.startOf(slot))));
        }

        @Override
        public List<?> trigger() {
            return List.of(machine.requestIn(slots, position), machine.batchAt(slot));
        }
    }

    /// The positions of a slot hold the requests of its batch, in order.
    @Proof(
            contracts = {StartsAscend.class, SlotFitsItsBatch.class, RequestIsFound.class},
            hides = {"requestIn", "startOf"})
    record RequestIsInItsSlot(Machine machine, long slot, long position) implements Contract {
        @Override
        public boolean requires() {
            return machine.startOf(slot) <= position && position < machine.startOf(slot + 1);
        }

        @Override
        public boolean holds() {
            int index = (int) (position - machine.startOf(slot));
            return machine.requestAt(position).equals(machine.batchAt(slot).requests().get(index));
        }

        @Override
        public List<?> trigger() {
            return List.of(machine.batchAt(slot), machine.requestAt(position));
        }
    }

    /// Every state of a machine has the representation invariant.
    @Proof(
            byInduction = true,
            contracts = {AnswerKeepsTable.class, StartsAscend.class},
            hides = {"answer", "requestAt", "startOf"})
    record StatesAreValid(Machine machine, long position) implements Contract {
        @Override
        public boolean holds() {
            var state = machine.stateAt(position);
            return hasValidTable(state)
                    && capacityOf(state) == Math.max(0, machine.rememberedClients());
        }

        @Override
        public List<?> trigger() {
            return List.of(machine.stateAt(position));
        }
    }

    /// A log of few clients fills no table.
    @Proof(
            byInduction = true,
            contracts = {AnswerKeepsFew.class, StatesAreValid.class},
            hides = {"answer", "requestAt", "length"})
    record StatesHaveFew(Machine machine, long position) implements Contract {
        @Override
        public boolean requires() {
            return 0 <= position
                    && position <= machine.length()
                    && deduplicates(0, position, machine);
        }

        @Override
        public boolean holds() {
            return hasFewClients(machine.stateAt(position));
        }

        @Override
        public List<?> trigger() {
            return List.of(machine.stateAt(position));
        }
    }

    /// Within a slot, the machine answers the requests of that slot's batch.
    @Proof(
            contracts = {StartsAscend.class, SlotFitsItsBatch.class, RequestIsFound.class},
            hides = {"answer", "requestIn", "startOf"})
    record StepAnswersItsRequest(Machine machine, long slot, long position) implements Contract {
        @Override
        public boolean requires() {
            return machine.startOf(slot) <= position && position < machine.startOf(slot + 1);
        }

        @Override
        public boolean holds() {
            int index = (int) (position - machine.startOf(slot));
            var answered =
                    machine.stateAt(position).answer(machine.batchAt(slot).requests().get(index));
            return answered.state().equals(machine.stateAt(position + 1))
                    && answered.reply().equals(machine.replyAt(position));
        }

        @Override
        public List<?> trigger() {
            return List.of(machine.batchAt(slot), machine.replyAt(position));
        }
    }
}
