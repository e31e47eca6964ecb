/// Parses and validates `cluster.conf`.
/// This package is not public API.
@NullMarked
package dev.ironwright.runtime.internal.config;

import org.jspecify.annotations.NullMarked;
