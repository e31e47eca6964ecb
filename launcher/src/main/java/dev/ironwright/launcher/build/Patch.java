package dev.ironwright.launcher.build;

import java.util.List;
import java.util.Set;

/// The result of compiling some files without Maven.
///
/// @param files the changed and deleted files, and the Java files that depend on them
/// @param classes all classes of those files, unless there are errors
/// @param errors the compiler's messages
record Patch(Set<SourceFile> files, List<CompiledClass> classes, List<String> errors) {}
