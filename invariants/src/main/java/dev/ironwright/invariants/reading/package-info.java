/// Tracks which record components a claim reads, so that its result can be cached by those
/// alone.
///
/// The entry point is [ReadTracker]. It loads a second, instrumented copy of the model's classes
/// and leaves the originals unchanged.
///
/// `ValueCopier` copies the arguments, and `ReadRecorder` maps each read to a path in them.
/// Code cannot distinguish values that agree in the resulting `ReadSet`, provided that no read
/// goes unrecorded. A library value therefore counts as read entirely, and a class that cannot
/// be instrumented fails to load. The caller then falls back to whole values.
@NullMarked
package dev.ironwright.invariants.reading;

import org.jspecify.annotations.NullMarked;
