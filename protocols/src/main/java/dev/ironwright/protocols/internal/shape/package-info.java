/// Takes model values apart and rebuilds them.
@NullMarked
package dev.ironwright.protocols.internal.shape;

import org.jspecify.annotations.NullMarked;
