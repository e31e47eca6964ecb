/// The search by host sets, which stores a set of states for each host instead of one state.
/// Start at [HostSetRun].
///
/// A `Centre` is everything that hosts have in common: the packets, the shared and ghost
/// variables, the faults and the clocks. A `Node` is a centre with one `LocalSet` for each host,
/// and stands for every combination of their states, its *members*. A step that leaves the centre
/// unchanged is *silent*, and only adds a state to its host's set. Any other step is an *exit* to
/// another node, in which the acting host keeps only the step's results.
///
/// The members are exactly the reachable states. A step reads only its own host and the centre,
/// so it is enabled whichever states the other hosts have. All members of a node are therefore
/// reachable if those of its parent are, and all successors of a member are in the same node or
/// behind an exit. `Parts` establishes the premise: it moves a host into the centre if a step or a
/// constraint reads it together with another. Actions need not be monotone.
///
/// `LocalGraph` finds the silent steps and exits of one host in the transition tables.
/// `CentreExpansion` closes the nodes of one centre under silent steps, drops those that add
/// nothing, and counts their distinct members with `MemberCounter`.
///
/// `ClaimCheck` evaluates a claim once for each combination of the `Views` of its inputs, always
/// on a member of the node. It only nominates a `Suspect`. `NodePaths` finds a path to that
/// state, and an ordinary `SearchWorker` replays the path and reports the finding.
@NullMarked
package dev.ironwright.explorer.hostsets;

import org.jspecify.annotations.NullMarked;
