/// Client sessions: registration, retries and duplicate suppression.
/// This package is not public API.
///
/// On the client, a `SessionPool` gives each outstanding request a session whose name is never
/// reused, and a `RequestTracker` retries it. Where a protocol needs exactly-once delivery,
/// `ReliableSession` numbers the messages, and the server's `SessionHost` discards duplicates.
/// That host is deterministic, so the journal makes its sessions durable.
///
/// A `RegisteredSession` is known to a server before its first message. An unknown session has
/// therefore expired, and its retry is rejected instead of being executed twice.
@NullMarked
package dev.ironwright.runtime.internal.session;

import org.jspecify.annotations.NullMarked;
