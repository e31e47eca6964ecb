/// Runs generated protocol code as servers, with networking, durable storage and clients.
///
/// Start a server with [Server] or [RunningServer], and send requests with [Client]. The
/// runtime does not depend on the model checker; it accesses a protocol through [HostCode].
///
/// A [Host] is a deterministic state machine without I/O. One `HostLoop` drives it:
///
/// 1. A [Transport] delivers frames.
/// 2. The loop runs the host's actions, and holds back their output.
/// 3. The journal writes the inputs that had an effect. Once they are durable, the output is
///    sent.
///
/// A crash therefore never undoes a step that another process has seen, and a restart restores
/// the host by replaying those inputs. Read `HostLoop` first; it lists its rules. It has no
/// thread or clock of its own, so a simulation runs the same code.
///
/// `ClusterCommands` operates a running cluster through each server's `AdminService`. A backup
/// or a replacement pauses the servers, so that their states are from one moment.
@NullMarked
package dev.ironwright.runtime;

import org.jspecify.annotations.NullMarked;
