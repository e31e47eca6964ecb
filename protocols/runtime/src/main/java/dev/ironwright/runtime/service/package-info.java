/// Replicates an application's state machine. Only an export that is a library includes this package.
///
/// Implement [TypedMachine], and start at [ReplicatedService], which creates each
/// [ServiceNode] and [ServiceClient].
///
/// The protocol replicates only text, so `TypedBinding` converts states, commands and replies
/// to JSON. A type is supported only if a restored value behaves like the saved one
/// (`ValueTypes`). `StateLayout` is stored with the data, so that a later version of the
/// machine cannot misread it.
@NullMarked
package dev.ironwright.runtime.service;

import org.jspecify.annotations.NullMarked;
