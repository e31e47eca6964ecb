/// Takes model values apart and rebuilds them.
///
/// `ValueShape` has the one list of supported containers. Code that copies, converts or
/// permutes a value only says how a child changes, so no copier can lose an order or a
/// comparator that another keeps.
@NullMarked
package dev.ironwright.protocols.internal.shape;

import org.jspecify.annotations.NullMarked;
