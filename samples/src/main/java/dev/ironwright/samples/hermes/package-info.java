/// Replication by invalidation, with a membership service.
@NullMarked
package dev.ironwright.samples.hermes;

import org.jspecify.annotations.NullMarked;
