/// A model for the tests of drivers.
@NullMarked
package dev.ironwright.junit.gossip;

import org.jspecify.annotations.NullMarked;
