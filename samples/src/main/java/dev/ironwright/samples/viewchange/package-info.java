/// View changes with doubling timeouts.
@NullMarked
package dev.ironwright.samples.viewchange;

import org.jspecify.annotations.NullMarked;
