/// Fixtures and tests for protocols that span packages.
@NullMarked
package dev.ironwright.junit.limit;

import org.jspecify.annotations.NullMarked;
