/// Stores results across restarts, together with a fingerprint of the inputs that produced them.
@NullMarked
package dev.ironwright.workbench.results.store;

import org.jspecify.annotations.NullMarked;
