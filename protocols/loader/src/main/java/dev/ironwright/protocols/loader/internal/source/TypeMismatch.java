package dev.ironwright.protocols.loader.internal.source;

import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.model.Mistake;

/// A comparison or look-up between unrelated types.
///
/// @param offset the position in the file's text

public record TypeMismatch(Mistake error, Diagnostic diagnostic, long offset) {}
