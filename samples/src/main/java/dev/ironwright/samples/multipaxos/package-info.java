/// Multi-Paxos: consensus on a log of commands.
///
/// A leader runs phase 1 once for all slots, and then needs only phase 2 for each command.
/// Read the sample `paxos` first, and then `PhaseOne` and `PhaseTwo`. `README.md` describes
/// the other files.
@NullMarked
package dev.ironwright.samples.multipaxos;

import org.jspecify.annotations.NullMarked;
