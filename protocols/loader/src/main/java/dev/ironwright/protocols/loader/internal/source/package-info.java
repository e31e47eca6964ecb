/// Finds, reads and parses the source files, variants and libraries of a model.
/// This package is not public API.
///
/// `SourceTree` and `SourceOutline` describe a project from its tokens, so they also work for
/// files with syntax errors. `CompilerChecks` runs the checks that need javac's types, such as
/// `UnrelatedTypeCheck` and `ConstantOverflowCheck`, during the compilation. `JarCopies` lets
/// a long-running process see a jar that was rebuilt.
@NullMarked
package dev.ironwright.protocols.loader.internal.source;

import org.jspecify.annotations.NullMarked;
