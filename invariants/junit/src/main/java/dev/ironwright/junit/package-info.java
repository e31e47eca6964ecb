/// Runs model checks as JUnit tests, through [ProtocolCheck] or the [CheckProtocol] annotation.
/// [ImplementationCheck] tests existing code against a model.
@NullMarked
package dev.ironwright.junit;

import org.jspecify.annotations.NullMarked;
