package dev.ironwright.samples.ironrsl.lemmas;

import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.ironrsl.Application;
import dev.ironwright.samples.ironrsl.ChosenLog;
import dev.ironwright.samples.ironrsl.RslMachine;
import dev.ironwright.samples.ironrsl.RslMessage.Message2b;

import java.util.List;
import java.util.Set;

/// What the proof needs of a [ChosenLog]: further votes only extend it.
@ProofOnly
interface LogContracts {

    /// Returns true if all quorums for a slot have the same batch.
    static boolean isConsistent(ChosenLog log) {
        return log.votes().stream()
                .allMatch(one ->
                        log.votes().stream()
                                .allMatch(
                                        it -> it.opn() != one.opn() || it.val().equals(one.val())));
    }

    /// A log returns the components that it was given.
    @Proof
    record LogKeepsItsParts(Application application, int rememberedClients, Set<Message2b> votes)
            implements Contract {
        @Override
        public boolean holds() {
            var log = new ChosenLog(application, rememberedClients, votes);
            return log.application() == application
                    && log.rememberedClients() == rememberedClients
                    && log.votes().equals(votes);
        }
    }

    /// A log leads from the initial state to the first slot without a vote.
    @Proof(hides = {"initial", "follow", "applyBatch", "initialize", "batchAt"})
    record LogEndsAtAGap(ChosenLog log) implements Contract {
        @Override
        public boolean holds() {
            long end = log.length();
            return log.stateAfter(0)
                            .equals(RslMachine.initial(log.application(), log.rememberedClients()))
                    && end >= 0
                    && !log.isChosen(end)
                    && log.votes().stream().noneMatch(it -> it.opn() == end)
                    && (end == 0
                            || log.isChosen(end - 1)
                                    && log.votes().stream().anyMatch(it -> it.opn() == end - 1));
        }

        @Override
        public List<?> trigger() {
            return List.of(log.length());
        }

        static List<?> examples() {
            return ExampleMachines.chosenLogs();
        }
    }

    /// Each slot of a log has the batch of a vote.
    @Proof
    record SlotHasItsVote(ChosenLog log, long slot) implements Contract {
        @Override
        public boolean requires() {
            return 0 <= slot && slot < log.length();
        }

        @Override
        public boolean holds() {
            var batch = log.batchAt(slot);
            return log.isChosen(slot)
                    && log.votes().stream()
                            .anyMatch(it -> it.opn() == slot && it.val().equals(batch));
        }

        @Override
        public List<?> trigger() {
            return List.of(log.batchAt(slot));
        }

        static List<?> examples() {
            return ExampleMachines.chosenLogs();
        }
    }

    /// Further votes that agree with a log change none of its states.
    @Proof(
            byInduction = true,
            contracts = {LogEndsAtAGap.class, SlotHasItsVote.class},
            hides = {
                "initial",
                "follow",
                "applyBatch",
                "initialize",
                "batchAt",
                "length",
                "isChosen"
            })
    record LogOnlyGrows(ChosenLog log, ChosenLog later, long slots) implements Contract {
        @Override
        public boolean requires() {
            return 0 <= slots
                    && slots <= log.length()
                    && later.application() == log.application()
                    && later.rememberedClients() == log.rememberedClients()
                    && later.votes().containsAll(log.votes())
                    && isConsistent(later);
        }

        @Override
        public boolean holds() {
            return slots <= later.length()
                    && later.stateAfter(slots).equals(log.stateAfter(slots))
                    && later.replicaAfter(slots).equals(log.replicaAfter(slots));
        }

        @Override
        public List<?> trigger() {
            return List.of(log.stateAfter(slots), later.length());
        }

        static List<?> examples() {
            return ExampleMachines.chosenLogs().stream()
                    .map(it -> new LogOnlyGrows(it, it, 1))
                    .toList();
        }
    }
}
