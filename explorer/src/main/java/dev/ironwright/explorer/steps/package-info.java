/// Invokes model code, detects calls that hang, and reports failures with their source
/// location. Start at [ModelInvoker].
///
/// Each thread records its current call in a `Watch`, which a `Watchdog` polls. Java cannot
/// stop a thread in an endless loop, so model code runs on daemon threads, and one that hangs
/// is abandoned. A time limit or a cancellation ends the work at the next call, with a
/// `CallAbortedError`.
@NullMarked
package dev.ironwright.explorer.steps;

import org.jspecify.annotations.NullMarked;
