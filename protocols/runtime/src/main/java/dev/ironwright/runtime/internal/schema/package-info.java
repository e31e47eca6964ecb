/// The schema of stored data and of clients' messages, and the conversion between its versions.
/// This package is not public API.
@NullMarked
package dev.ironwright.runtime.internal.schema;

import org.jspecify.annotations.NullMarked;
