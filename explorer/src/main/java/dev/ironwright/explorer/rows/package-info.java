/// The data structures of the transition tables: cached action results ([LocalCell]), packed
/// transition lists ([Row]) and interned network contents ([Channel]).
///
/// A cell is the result of one action for one input, and a row has the transitions of all
/// actions for one combination of ids. Each transition has a precomputed change of the
/// fingerprint. A `RowSource` declares which slots form a row's key, and `Moves` presents
/// cached and uncached transitions alike to the search loop.
///
/// On the duplicating network, a state may hold one bit for each packet instead of content ids
/// (`PacketBits`). Both forms have the same fingerprint, so a search converts states as it
/// loads them.
@NullMarked
package dev.ironwright.explorer.rows;

import org.jspecify.annotations.NullMarked;
