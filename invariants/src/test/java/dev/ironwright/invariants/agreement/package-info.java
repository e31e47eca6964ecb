/// Tests that compare a search, reduction or cache with an unoptimized search.
@NullMarked
package dev.ironwright.invariants.agreement;

import org.jspecify.annotations.NullMarked;
