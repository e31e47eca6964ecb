package dev.ironwright.protocols.generator;

/// A file of a generated project.
///
/// @param path the path relative to the project folder, separated by `/`
public record GeneratedFile(String path, String text) {}
