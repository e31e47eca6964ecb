package dev.ironwright.samples.ironkv;

/// Requests a [Located] from the owner of a key. It changes no state, so a client may send it to
/// all hosts, without a sequence number. A host also resends the client's [LargeReplies].
///
/// @param round distinguishes the responses from those to the client's earlier searches
public record Locate(int key, int round) implements Frame {}
