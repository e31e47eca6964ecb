/// Binary and JSON encoding, and the queue of unacknowledged messages.
/// This package is not public API.
///
/// Journals, snapshots and peers depend on the exact bytes of `ByteWriter`, so its encoding
/// must not change. `ByteReader` rejects malformed input. `HeapLimits` derives the default
/// sizes of requests and buffers from the heap.
@NullMarked
package dev.ironwright.runtime.internal.io;

import org.jspecify.annotations.NullMarked;
