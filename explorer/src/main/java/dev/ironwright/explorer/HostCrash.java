package dev.ironwright.explorer;

import dev.ironwright.protocols.HostId;

/// The effect of a crash on the state of a host.
///
/// @param before the state before the crash
/// @param survivor the state in which the host restarts
public record HostCrash(HostId host, Object before, Object survivor) {}
