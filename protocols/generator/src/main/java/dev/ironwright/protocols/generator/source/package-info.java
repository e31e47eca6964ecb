/// Parses a model's source files, resolves names and edits source text. See [ModelSource].
///
/// JavaParser's trees keep the comments and offsets, and `SymbolResolver` attaches javac's
/// `Symbol` to each name. Later stages compare symbols and never spellings, so overloads and
/// shadowed names stay distinct. They change code through `Edits`, which keeps all other text
/// as the author wrote it. An unsupported construct throws `Ungeneratable`.
@NullMarked
package dev.ironwright.protocols.generator.source;

import org.jspecify.annotations.NullMarked;
