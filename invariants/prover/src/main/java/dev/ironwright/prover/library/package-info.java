/// The meaning of the supported methods of the JDK and of the modelling API. Any method that is
/// not listed here is unsupported.
///
/// `Library` passes each `LibraryCall` to the class for its owner, such as
/// `CollectionMethods`. These definitions are trusted. Each must be total: where Java throws,
/// it records a failure, and still returns a value whose size, members and positions agree. A
/// contract could otherwise be false of that value, and prove anything.
///
/// A new method needs a line in the tests' `library-operations.txt`, which compares it with
/// Java.
@NullMarked
package dev.ironwright.prover.library;

import org.jspecify.annotations.NullMarked;
