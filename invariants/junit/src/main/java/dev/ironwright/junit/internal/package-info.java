/// The engine of model-based tests, which runs an implementation in lockstep with its model.
///
/// `TestGenerator` plans paths in the `ModelGraph` that cover each host's transitions. An
/// `Execution` applies only inputs, and keeps all model states that match the observations so
/// far. The implementation diverges when none is left, so it may choose any outcome that the
/// model allows. `ExecutionRunner` repeats and shrinks a failure, each time on a new system.
@NullMarked
package dev.ironwright.junit.internal;

import org.jspecify.annotations.NullMarked;
