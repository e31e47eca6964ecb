/// A key-value store with chain replication over connections.
///
/// The head executes each request, every member stores the result, and the tail replies. Start with
/// `Execute` and `OnUpdate` in [ChainStore]. `README.md` explains the proof.
@NullMarked
package dev.ironwright.samples.chainstore;

import org.jspecify.annotations.NullMarked;
