/// Sets and maps whose iteration order depends only on their contents. Start with `ValueOrder`.
///
/// The generator copies these sources into its projects, so they use only the JDK.
@NullMarked
package dev.ironwright.protocols.internal.collect;

import org.jspecify.annotations.NullMarked;
