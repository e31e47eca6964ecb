package dev.ironwright.explorer.partialorder;

import dev.ironwright.protocols.model.ClaimType;

import java.util.List;

/// Determines which host transitions can affect the checked claims. Partial-order reduction may
/// postpone the others.
public interface ClaimVisibility {

    /// Returns all claims that the search checks.
    List<ClaimType> claims();

    /// Returns true if changing only this host's state preserves every invariant violation and
    /// every satisfied goal. `stateIdBefore` and `stateIdAfter` are state ids in the [LocalGraph].
    boolean keeps(int hostIndex, int stateIdBefore, int stateIdAfter);
}
