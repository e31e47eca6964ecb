/// The JSON form of users' records: typed requests, and the values of a typed service.
@NullMarked
package dev.ironwright.runtime.internal.json;

import org.jspecify.annotations.NullMarked;
