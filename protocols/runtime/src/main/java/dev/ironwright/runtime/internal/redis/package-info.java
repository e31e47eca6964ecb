/// The Redis protocol listener of the key-value services.
/// This package is not public API.
@NullMarked
package dev.ironwright.runtime.internal.redis;

import org.jspecify.annotations.NullMarked;
