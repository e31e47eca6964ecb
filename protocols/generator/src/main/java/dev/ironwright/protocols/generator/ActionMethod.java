package dev.ironwright.protocols.generator;

/// The location of the generated method that implements a model action.
///
/// @param type the fully qualified name of the generated class
/// @param method the method name, unique within the class
/// @param path the source file, relative to the project
/// @param firstLine the first line of the doc comment, starting at 1
/// @param lastLine the last line of the method, inclusive
public record ActionMethod(String type, String method, String path, int firstLine, int lastLine) {}
