package dev.ironwright.samples.ironrsl.lemmas;

import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.Theorem;
import dev.ironwright.samples.ironrsl.ExecutionInvariants.DecidedOperationWasChosen;

/// The claims that `prove iron-rsl` proves by default, and with `--liveness`.
@ProofOnly
@Theorem(
        value = {
            IronRslLemmas.Agreement.class,
            DecidedOperationWasChosen.class,
            StateMachineLemmas.AppStatesMatchStateMachine.class,
            RequestLemmas.VotedBatchIsAllowed.class,
            ReplyLemmas.MachineIsSequential.class,
            ReplyLemmas.RepliesComeFromOneMachine.class,
            ReplyLemmas.ExecutedRequestsWereSent.class,
            ReplyLemmas.RequestsExecuteAtMostOnce.class
        },
        liveness = LivenessTheorems.ClientGetsReply.class,
        anyClock = true,
        sufficesForExport = true)
interface IronRslTheorem {}
