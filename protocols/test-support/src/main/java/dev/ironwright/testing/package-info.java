/// Support for the tests of all modules.
///
/// Randomized tests take their seeds from `Seeds`, so that a run can vary or divide them, and
/// `SeedReporter` prints them after a failure. JUnit registers the extensions here
/// automatically.
@NullMarked
package dev.ironwright.testing;

import org.jspecify.annotations.NullMarked;
