/// Lexical analysis of Java text, for the passes that work on generated code.
///
/// A pass that wraps, indents or searches text uses `Tokens`, so that it cannot change or
/// match the inside of a literal or a comment.
@NullMarked
package dev.ironwright.protocols.generator.internal.tokens;

import org.jspecify.annotations.NullMarked;
