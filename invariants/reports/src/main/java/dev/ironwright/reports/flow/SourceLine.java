package dev.ironwright.reports.flow;

/// A line of the model's source.
///
/// @param fileName the file's name without its folders
public record SourceLine(String fileName, int number) {}
