/// The Redis protocol listener of the key-value services.
/// This package is not public API.
///
/// `RedisListener` is an ordinary client of the cluster, so it inherits retries and duplicate
/// suppression. For each `RedisConnection`, `RedisParser` reads the commands, `RedisSession`
/// queues or rejects them, and `ClusterRequests` sends one request at a time, which keeps
/// their order.
///
/// An error does not close the connection, because clients would reconnect and resend
/// commands. The session rejects the commands that depend on a rejected one instead.
@NullMarked
package dev.ironwright.runtime.internal.redis;

import org.jspecify.annotations.NullMarked;
