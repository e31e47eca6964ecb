package dev.ironwright.invariants;

import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Model;

import java.util.Collection;
import java.util.List;

/// Lists the claims that a search neither confirmed nor refuted.
public final class Undecided {

    private Undecided() {}

    /// Returns the names of the undecided temporal claims and reachability goals. Temporal
    /// claims need the complete state graph, and a partial search cannot show that a goal is
    /// unreachable.
    ///
    /// @param decidedClaimNames the names of the claims that already have a result
    public static List<String> of(Model model, Collection<String> decidedClaimNames) {
        return model.claims().stream()
                .filter(claim -> claim.is(Temporal.class) || claim.is(Reachable.class))
                .map(ClaimType::name)
                .filter(claimName -> !decidedClaimNames.contains(claimName))
                .toList();
    }
}
