@NullMarked
package dev.ironwright.invariants.options;

import org.jspecify.annotations.NullMarked;
