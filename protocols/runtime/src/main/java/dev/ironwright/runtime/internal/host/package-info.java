/// Runs a host: scheduling, reliable links to its peers, journaling and recovery.
/// This package is not public API.
@NullMarked
package dev.ironwright.runtime.internal.host;

import org.jspecify.annotations.NullMarked;
