/// Copying a log over a connection that may break.
///
/// A backup appends only the next entry, and asks the primary to resend after a gap. Start
/// with `Write` and `Take` in [LogShipping].
@NullMarked
package dev.ironwright.samples.logshipping;

import org.jspecify.annotations.NullMarked;
