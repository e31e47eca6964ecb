package dev.ironwright.samples.ironkv;

import dev.ironwright.protocols.Message;

/// An IronKV network message: either a numbered payload or an acknowledgement.
public sealed interface Frame extends Message permits SingleMessage, Ack {}
