package dev.ironwright.samples.ironkv;

import java.util.Optional;

/// A reply as it appears in the service's specification.
///
/// @param seqno the sequence number under which the host sent it
public record AppReply(int seqno, int key, Optional<Integer> value) {}
