/// The JSON form of users' records: typed requests, and the values of a typed service.
///
/// `ValueWriter` produces the same text in every replay, and journals depend on it.
/// `ValueReader` never drops data or invents a scalar, so a changed type causes an error
/// instead of a wrong state.
@NullMarked
package dev.ironwright.runtime.internal.json;

import org.jspecify.annotations.NullMarked;
