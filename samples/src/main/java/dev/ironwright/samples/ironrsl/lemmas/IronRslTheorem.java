package dev.ironwright.samples.ironrsl.lemmas;

import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.Theorem;
import dev.ironwright.samples.ironrsl.RslRefinement;

/// The claims that `prove iron-rsl` proves by default, and with `--liveness`.
@ProofOnly
@Theorem(
        value = {
            RslRefinement.RefinesRslSpec.class,
            RslRefinement.ReplySentIsAllowed.class,
            RslRefinement.ExecutedRequestWasSent.class,
            RefinementLemmas.RequestsExecuteAtMostOnce.class,
            IronRslLemmas.Agreement.class
        },
        liveness = LivenessTheorems.ClientGetsReply.class,
        anyClock = true,
        sufficesForExport = true)
interface IronRslTheorem {}
