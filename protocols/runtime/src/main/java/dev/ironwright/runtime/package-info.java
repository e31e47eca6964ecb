/// Runs generated protocol code as servers, with networking, durable storage and clients.
///
/// Start a server with [Server] or [RunningServer], and send requests with [Client]. The
/// runtime does not depend on the model checker; it accesses a protocol through [HostCode].
@NullMarked
package dev.ironwright.runtime;

import org.jspecify.annotations.NullMarked;
