/// State storage for the search: visited sets of fingerprints, bit-packed unexpanded states,
/// and predecessor links for reconstructing traces.
@NullMarked
package dev.ironwright.explorer.store;

import org.jspecify.annotations.NullMarked;
