/// Fixtures and tests for protocols that span packages.
@NullMarked
package dev.ironwright.junit.hashing;

import org.jspecify.annotations.NullMarked;
