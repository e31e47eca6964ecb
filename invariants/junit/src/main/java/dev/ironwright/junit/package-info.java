/// Runs model checks as JUnit tests, through [ProtocolCheck] or the [CheckProtocol] annotation.
@NullMarked
package dev.ironwright.junit;

import org.jspecify.annotations.NullMarked;
