/// Support for the tests of all modules.
@NullMarked
package dev.ironwright.testing;

import org.jspecify.annotations.NullMarked;
