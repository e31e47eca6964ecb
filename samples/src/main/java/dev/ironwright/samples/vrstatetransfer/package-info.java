/// The state transfer of Viewstamped Replication, with its published bug.
///
/// A lagging replica asks the primary for its log, and must not truncate its own first. Start
/// with `AskForState` in [VrStateTransfer]. `README.md` explains the bug.
@NullMarked
package dev.ironwright.samples.vrstatetransfer;

import org.jspecify.annotations.NullMarked;
