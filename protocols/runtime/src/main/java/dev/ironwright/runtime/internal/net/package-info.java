/// TCP, UDP and TLS connections and their framing.
/// This package is not public API.
@NullMarked
package dev.ironwright.runtime.internal.net;

import org.jspecify.annotations.NullMarked;
