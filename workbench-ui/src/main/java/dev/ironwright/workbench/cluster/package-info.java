/// The Implementation page, and its cluster, whose steps are checked against the model.
///
/// `ClusterViewModel` starts and polls the servers. `StepsViewModel` holds the recent steps
/// from their logs, with the result of the conformance check, and `DiagramFrame` prepares them
/// for display.
@NullMarked
package dev.ironwright.workbench.cluster;

import org.jspecify.annotations.NullMarked;
