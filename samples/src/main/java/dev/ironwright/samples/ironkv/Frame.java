package dev.ironwright.samples.ironkv;

import dev.ironwright.protocols.Message;

/// An IronKV network message: a numbered payload, an acknowledgement or a search for an owner.
public sealed interface Frame extends Message permits SingleMessage, Ack, Locate, Located {}
