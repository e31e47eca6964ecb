/// A model of the checker's own concurrent fingerprint set.
///
/// Threads look keys up without a lock, while another inserts a key or grows the table. Start
/// with `Look` and `Put` in [OpenAddressing].
@NullMarked
package dev.ironwright.samples.openaddressing;

import org.jspecify.annotations.NullMarked;
