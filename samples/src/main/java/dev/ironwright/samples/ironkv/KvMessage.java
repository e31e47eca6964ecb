package dev.ironwright.samples.ironkv;

import dev.ironwright.protocols.HostId;

import java.util.Optional;

/// An application-level IronKV message, carried inside a [SingleMessage].
public sealed interface KvMessage {

    /// Requests the value of a key.
    record GetRequest(int key) implements KvMessage {}

    /// Requests a write of a key. An empty value deletes it.
    record SetRequest(int key, Optional<Integer> value) implements KvMessage {}

    /// Returns the value that a get read or a set wrote.
    record Reply(int key, Optional<Integer> value) implements KvMessage {}

    /// Redirects a client to the presumed owner of a key.
    record Redirect(int key, HostId host) implements KvMessage {}

    /// Requests that a host transfer a key range to the recipient.
    record Shard(KeyRange range, HostId recipient) implements KvMessage {}

    /// Transfers ownership of a key range, together with its entries.
    record Delegate(KeyRange range, Hashtable table) implements KvMessage {}

    /// Reads or writes a binary key. A write without a value removes the key.
    record BytesRequest(String key, boolean writes, Optional<String> value) implements KvMessage {}

    /// Answers a [BytesRequest], or a [GetRequest] whose value is not a number.
    ///
    /// @param before the key's value before the request; a write reports only its presence
    record BytesReply(Optional<String> before) implements KvMessage {}

    /// Requests the atomic execution of an encoded `KeyValueTransaction`.
    record Transaction(String text) implements KvMessage {}

    /// Returns the result of a [Transaction].
    record TransactionReply(String text) implements KvMessage {}

    /// Declines a [Transaction] without executing it, because there is no room for its reply.
    record Busy() implements KvMessage {}
}
