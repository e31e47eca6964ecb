/// A model of the checker's own concurrent fingerprint set.
@NullMarked
package dev.ironwright.samples.openaddressing;

import org.jspecify.annotations.NullMarked;
