/// A simple, unoptimized reference model checker, with which every optimized search must agree.
///
/// [State] is a plain value, [Steps] computes its successors, [Claims] evaluates properties,
/// and [ReferenceExplorer] searches breadth-first.
@NullMarked
package dev.ironwright.explorer.reference;

import org.jspecify.annotations.NullMarked;
