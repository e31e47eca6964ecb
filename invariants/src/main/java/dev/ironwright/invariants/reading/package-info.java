/// Tracks which record components a claim reads, so that its result can be cached by those
/// alone.
///
/// The entry point is [ReadTracker]. It loads a second, instrumented copy of the model's classes
/// and leaves the originals unchanged.
@NullMarked
package dev.ironwright.invariants.reading;

import org.jspecify.annotations.NullMarked;
