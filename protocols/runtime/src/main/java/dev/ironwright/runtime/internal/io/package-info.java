/// Binary and JSON encoding, and the queue of unacknowledged messages.
/// This package is not public API.
@NullMarked
package dev.ironwright.runtime.internal.io;

import org.jspecify.annotations.NullMarked;
