/// IronFleet's sharded key-value store: delegation of key ranges over reliable delivery.
///
/// Each key belongs to one host, or is in flight between two. Start with `Host` and
/// `HostActions`. `README.md` describes the other files, and the sample `kv-core` is a short
/// version.
@NullMarked
package dev.ironwright.samples.ironkv;

import org.jspecify.annotations.NullMarked;
