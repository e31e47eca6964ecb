/// Lexical analysis of Java text, for the passes that work on generated code.
@NullMarked
package dev.ironwright.protocols.generator.internal.tokens;

import org.jspecify.annotations.NullMarked;
