/// Loads a user's state machine, and checks that it is immutable and that `restore` undoes `save`.
/// This package is not public API.
///
/// A snapshot replaces the journal, so it must not trust the machine. `MachineFinder` locates
/// the machines in a state. Unless `Immutability` proves that they cannot change, they are
/// saved on the host's thread, and `FieldComparison` checks the restored copy. Anything
/// unknown counts as mutable.
///
/// `MachineLoader` loads the generated classes once for each service, so that each finds its
/// own machine. Data directories store the results of `StateDigest`, which therefore must not
/// change.
@NullMarked
package dev.ironwright.runtime.internal.machine;

import org.jspecify.annotations.NullMarked;
