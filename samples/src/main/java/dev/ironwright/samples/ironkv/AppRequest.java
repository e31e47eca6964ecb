package dev.ironwright.samples.ironkv;

import java.util.Optional;

/// An executed request as it appears in the service's specification.
public sealed interface AppRequest {

    /// Returns the request's sequence number.
    int seqno();

    /// Returns the key that is read or written.
    int key();

    /// A read of one key.
    record AppGet(int seqno, int key) implements AppRequest {}

    /// A write of one key. An empty value deletes it.
    record AppSet(int seqno, int key, Optional<Integer> value) implements AppRequest {}
}
