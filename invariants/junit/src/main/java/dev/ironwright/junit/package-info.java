/// Runs model checks as JUnit tests, through [ProtocolCheck] or the [CheckProtocol] annotation.
/// [ImplementationCheck] tests existing code against a model.
///
/// [ProtocolProof] proves a model for all bounds. It alone needs the optional dependency on
/// the solvers.
///
/// A check compiles the model from its source, so that its verdict matches that of the command
/// line. A test fails if its result is in doubt, unless it accepts that kind of doubt.
@NullMarked
package dev.ironwright.junit;

import org.jspecify.annotations.NullMarked;
