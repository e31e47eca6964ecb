/// Class files and bytecode tables for the modules that analyze or rewrite the code of a model.
///
/// `ModelClassIndex` defines which classes belong to a model, so that all analyses examine the
/// same code. `CollectionReplacements`, `HashReplacements` and `OverflowingMethods` define how
/// a model's Java differs from plain Java. The loader applies them to class files and the
/// generator to source text, so that a model and its servers agree.
@NullMarked
package dev.ironwright.protocols.internal.bytecode;

import org.jspecify.annotations.NullMarked;
