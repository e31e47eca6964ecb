package dev.ironwright.protocols.loader;

/// A range of lines in a source file. Line numbers are 1-based and inclusive.
public record Span(SourceFile file, int firstLine, int lastLine) {}
