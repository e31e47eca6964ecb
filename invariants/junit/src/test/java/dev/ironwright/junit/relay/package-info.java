/// A deterministic model for the tests of drivers.
@NullMarked
package dev.ironwright.junit.relay;

import org.jspecify.annotations.NullMarked;
