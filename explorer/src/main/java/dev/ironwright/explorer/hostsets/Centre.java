package dev.ironwright.explorer.hostsets;

import java.math.BigInteger;
import java.util.List;

/// The slots that belong to no part, with the nodes that have those values.
///
/// Pruned states are kept apart by the constraints that their hosts violate, so the members of
/// different centres are disjoint. Only the thread that coordinates the search changes a centre.
final class Centre {

    /// @param violatedByHosts the indexes of the constraints that the parts violate
    record Key(IdVector vector, List<Integer> violatedByHosts) {}

    final Key key;

    /// The nodes that have been expanded, except those that a later one contains.
    List<Node> nodes = List.of();

    /// The nodes that wait to be closed and expanded. The centre is queued while there are any.
    List<Node> pending = List.of();

    /// The number of distinct members of [#nodes].
    BigInteger memberCount = BigInteger.ZERO;

    Centre(Key key) {
        this.key = key;
    }

    IdVector vector() {
        return key.vector;
    }
}
