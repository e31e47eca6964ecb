@NullMarked
package dev.ironwright.invariants.report;

import org.jspecify.annotations.NullMarked;
