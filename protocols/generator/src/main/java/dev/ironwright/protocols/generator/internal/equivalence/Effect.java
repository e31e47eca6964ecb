package dev.ironwright.protocols.generator.internal.equivalence;

/// What an operation that is not interpreted may do to mutable objects.
enum Effect {
    READS,
    /// It returns a new mutable object.
    ALLOCATES,
    /// It modifies only its first argument.
    UPDATES,
    /// It may modify any object.
    WRITES
}
