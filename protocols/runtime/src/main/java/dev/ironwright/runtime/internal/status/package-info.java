/// Server logs, Prometheus metrics and resource usage.
/// This package is not public API.
@NullMarked
package dev.ironwright.runtime.internal.status;

import org.jspecify.annotations.NullMarked;
