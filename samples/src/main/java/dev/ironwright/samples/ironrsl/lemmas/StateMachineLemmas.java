package dev.ironwright.samples.ironrsl.lemmas;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Opaque;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.ironrsl.Application;
import dev.ironwright.samples.ironrsl.Client;
import dev.ironwright.samples.ironrsl.ExecutionInvariants.DecidedOperationWasChosen;
import dev.ironwright.samples.ironrsl.Executor;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Parameters;
import dev.ironwright.samples.ironrsl.Replica;
import dev.ironwright.samples.ironrsl.Request;
import dev.ironwright.samples.ironrsl.RequestBatch;
import dev.ironwright.samples.ironrsl.RslMessage.AppStateSupply;
import dev.ironwright.samples.ironrsl.RslMessage.Message2b;

/// The proof that all replicas have the application states of a single machine.
///
/// Take any sequence of states that starts with the initial one, and in which each chosen batch
/// leads from its slot's state to the next. By [IronRslLemmas.Agreement], there is such a sequence.
/// A replica that has completed n slots then has state n, even if it got there by a state transfer.
@ProofOnly
interface StateMachineLemmas {

    /// The sequence of states. It is opaque, so the proof covers every sequence. This one, in which
    /// each slot has the first client's next request, serves `check --lemmas`.
    @Opaque
    private static Application.State stateAfter(long slots, Parameters parameters) {
        var state = parameters.initialState();
        for (long seqno = 1; seqno <= slots; seqno++) {
            var text = parameters.toLoggedRequest(parameters.application().request(0, seqno));
            state = state.answer(new Request(HostId.of(Client.class, 0), seqno, text)).state();
        }
        return state;
    }

    /// Returns true if the sequence is that of one machine which executes the chosen batches.
    private static boolean executesChosenBatches(Packets<Message2b> votes, Bounds bounds) {
        var parameters = bounds.parameters();
        return stateAfter(0, parameters).equals(parameters.initialState())
                && votes.messages()
                        .filter(vote -> IronRslLemmas.isChosen(vote, votes, bounds))
                        .allMatch(vote -> leadsToNextState(vote.val(), vote.opn(), parameters));
    }

    private static boolean leadsToNextState(RequestBatch batch, long opn, Parameters parameters) {
        var result = Executor.applyBatch(stateAfter(opn, parameters), batch);
        return result.state().equals(stateAfter(opn + 1, parameters));
    }

    /// The batch that a replica is about to execute is the one that the single machine executes.
    @Proof(followsFrom = DecidedOperationWasChosen.class)
    record DecisionMatchesStateMachine(At<Replica> replica, Packets<Message2b> votes, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var executor = replica.state().executor();
            return !executesChosenBatches(votes, bounds)
                    || executor.nextOpToExecute().stream()
                            .allMatch(next ->
                                    leadsToNextState(
                                            next.v(), executor.opsComplete(), bounds.parameters()));
        }
    }

    /// Every replica, and every state transfer, has the application state of a single machine that has
    /// executed the chosen batches up to the same slot.
    @Proof(uses = DecisionMatchesStateMachine.class)
    record AppStatesMatchStateMachine(
            Hosts<Replica> replicas,
            Packets<AppStateSupply> transfers,
            Packets<Message2b> votes,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            if (!executesChosenBatches(votes, bounds)) return true;
            return replicas.states()
                            .map(Replica::executor)
                            .allMatch(it -> matchesStateMachine(it.app(), it.opsComplete()))
                    && transfers.messages().allMatch(it -> matchesStateMachine(it.app(), it.opn()));
        }

        private boolean matchesStateMachine(Application.State app, long slots) {
            return app.equals(stateAfter(slots, bounds.parameters()));
        }
    }
}
