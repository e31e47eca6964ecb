/// Order, equality and hash codes that depend only on the contents of values, and sets and maps
/// that iterate in that order. Start with `ValueOrder`.
///
/// The generator copies these sources into its projects, so they use only the JDK.
@NullMarked
package dev.ironwright.protocols.internal.collect;

import org.jspecify.annotations.NullMarked;
