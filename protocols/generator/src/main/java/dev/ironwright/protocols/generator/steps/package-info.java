/// Converts actions, which return a new state, into methods that update fields. See [HostCode].
///
/// An action that cannot be rewritten is copied and evaluated on a snapshot of the fields.
@NullMarked
package dev.ironwright.protocols.generator.steps;

import org.jspecify.annotations.NullMarked;
