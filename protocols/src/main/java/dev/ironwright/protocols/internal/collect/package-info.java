/// Order, equality and hash codes that depend only on the contents of values, and sets and maps
/// that iterate in that order. Start with `ValueOrder`.
///
/// The generator copies these sources into its projects, so they use only the JDK.
///
/// `CompactSet` and `CompactMap` are the immutable forms. They keep their elements in an
/// array, compute their order and hashes on demand, and pass those on to updated copies.
/// `StableHashSet` and `StableHashMap` replace the mutable ones. In a server, `Sharing`
/// selects persistent forms on a `Rope` for large collections.
///
/// All forms of a collection must behave alike. Membership depends only on `equals`, so
/// different elements may tie in the order.
@NullMarked
package dev.ironwright.protocols.internal.collect;

import org.jspecify.annotations.NullMarked;
