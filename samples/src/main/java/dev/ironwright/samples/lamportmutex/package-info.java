/// Mutual exclusion by logical clocks, without shared memory.
///
/// A process enters once all others have acknowledged its request and it knows of no earlier
/// one. Start with `Ask` and `Enter` in [LamportMutex].
@NullMarked
package dev.ironwright.samples.lamportmutex;

import org.jspecify.annotations.NullMarked;
