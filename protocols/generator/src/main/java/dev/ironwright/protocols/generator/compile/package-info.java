/// Gives generated code the semantics of a model, and compiles it in memory.
///
/// The loader rewrites a model's bytecode, but an export is source text. `ExactText` therefore
/// makes the same changes to the text, from the same tables: `OverflowCheckRewriter` checks
/// arithmetic, `ValueSemanticsWriter` redirects `==` and hash codes, and
/// `StableCollectionWriter` fixes the order of hash collections.
///
/// `InMemory` compiles the result. `CompilerInput` substitutes the precompiled
/// `SupportArchive` only if javac would write the same class files, so that code digests are
/// unaffected.
@NullMarked
package dev.ironwright.protocols.generator.compile;

import org.jspecify.annotations.NullMarked;
