/// Chain replication of a log.
@NullMarked
package dev.ironwright.samples.chainreplication;

import org.jspecify.annotations.NullMarked;
