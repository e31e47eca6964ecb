package dev.ironwright.protocols;

import dev.ironwright.protocols.internal.RecordCopier;

import java.io.Serializable;

/// A record that can be copied with one component changed, like `[r EXCEPT !.log = next]` in
/// TLA+.
///
/// ```java
/// record Replica(int view, List<Entry> log) implements Copyable<Replica> {}
///
/// self.with(Replica::log, next).with(Replica::view, 2)
/// ```
///
/// @param <R> the record that implements this interface
public interface Copyable<R extends Record> {

    /// A reference to the accessor of a record component, such as `Replica::log`.
    ///
    /// @param <R> the record
    /// @param <V> the type of the component
    @FunctionalInterface
    interface Accessor<R, V> extends Serializable {
        /// Returns the value of the component.
        V get(R record);
    }

    /// Returns a copy of this record in which one component has the given value. The copy is
    /// created by the canonical constructor.
    ///
    /// The compiler accepts a value of any type. A value that could not be assigned to the
    /// component is reported when the model loads.
    ///
    /// @param component an accessor reference, such as `Replica::log`, written in the call
    /// @throws IllegalArgumentException if `component` does not refer to an accessor of this
    ///     record, or the value has the wrong type
    @SuppressWarnings("unchecked")
    default <V> R with(Accessor<R, V> component, V value) {
        return (R) RecordCopier.copy(this, component, value);
    }
}
