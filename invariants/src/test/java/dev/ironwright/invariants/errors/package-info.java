/// Tests of the errors that are reported for invalid models, damaged files and full disks.
@NullMarked
package dev.ironwright.invariants.errors;

import org.jspecify.annotations.NullMarked;
