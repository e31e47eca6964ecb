/// Parses a model's source files, resolves names and edits source text. See [ModelSource].
@NullMarked
package dev.ironwright.protocols.generator.source;

import org.jspecify.annotations.NullMarked;
