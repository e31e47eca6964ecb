package dev.ironwright.protocols;

import java.util.List;

/// A fact about [Opaque] code, which `prove` may use. It is a record, and must hold for all values
/// of its components that satisfy [#requires], whether or not an execution reaches them.
///
/// ```java
/// record ReadsWhatWasWritten(Store store, String key, String value) implements Contract {
///     public boolean holds() { return store.write(key, value).read(key).equals(value); }
/// }
/// ```
///
/// `prove` tries to prove every contract from the code, and must succeed for one with [Proof].
/// Any other is tested instead, and is then an assumption, which the verdict names. A method
/// `static List<?> examples()` may add test values, or whole instances of the contract. A method
/// `boolean invariant(…)` states an invariant of the loop whose variables its parameters name.
public interface Contract {
    /// Returns the precondition, such as the representation invariant of an opaque type.
    default boolean requires() {
        return true;
    }

    /// Returns true if the code behaves as promised for these components.
    boolean holds();

    /// Returns the opaque calls at which the solver applies this contract. Together they must
    /// mention all components. By default, the prover chooses the calls.
    default List<?> trigger() {
        return List.of();
    }
}
