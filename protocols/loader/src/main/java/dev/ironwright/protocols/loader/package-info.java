/// Loads a model from a built-in name, Java file, folder or jar, and scans it for modelling
/// errors without running any step. The entry points are [Loader] and [Library].
///
/// 1. `ModelFiles` selects the files from their tokens. Nothing refers to a claim, so a file
///    that is missed would hide a violation; a selected file that does not compile fails the
///    load.
/// 2. A [Variant] patches the text, and `MemoryCompiler` compiles it.
/// 3. A new class loader from `internal.instrument` rewrites the classes, so that their
///    results are the same in every process.
/// 4. `internal.lint` scans for modelling errors. It is a lint, and not a sandbox.
///
/// The editor's queries, such as `Completion` and `Renaming`, use the same compiler through
/// `ResolvedSources`, so they cannot disagree with a load.
@NullMarked
package dev.ironwright.protocols.loader;

import org.jspecify.annotations.NullMarked;
