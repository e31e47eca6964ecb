/// Finds, reads and parses the source files, variants and libraries of a model.
/// This package is not public API.
@NullMarked
package dev.ironwright.protocols.loader.internal.source;

import org.jspecify.annotations.NullMarked;
