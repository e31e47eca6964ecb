/// Client sessions: registration, retries and duplicate suppression.
/// This package is not public API.
@NullMarked
package dev.ironwright.runtime.internal.session;

import org.jspecify.annotations.NullMarked;
