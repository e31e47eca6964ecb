package dev.ironwright.invariants.liveness;

import dev.ironwright.protocols.Chain;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Model;

import java.util.List;

/// Rejects the eventual assumptions that the liveness check does not support.
final class AssumptionRules {
    private AssumptionRules() {}

    /// Returns the assumptions of a liveness claim.
    ///
    /// @throws MistakeException if one of them is not supported
    static List<ClaimType> supportedAssumptionsOf(Model model, ClaimType claim) {
        var assumptions = model.assumptionsOf(claim);
        if (claim.is(Chain.class) && !assumptions.isEmpty()) {
            throw Mistake.malformed(
                    claim.record(),
                    "the chain %s cannot rest on the assumption %s"
                            .formatted(claim.name(), assumptions.getFirst().name()),
                    "The links of a chain must hold from the start. Write the claim as a LeadsTo.");
        }
        for (var assumption : assumptions) {
            if (assumption.components().stream().anyMatch(Component.Packets.class::isInstance)) {
                throw Mistake.malformed(
                        assumption.record(),
                        "the assumption " + assumption.name() + " has a Packet component",
                        "Use Packets<…> to read the network.");
            }
        }
        return assumptions;
    }
}
