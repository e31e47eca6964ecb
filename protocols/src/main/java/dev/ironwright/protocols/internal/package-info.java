/// Implementation classes of the modelling language. Not part of the public API.
@NullMarked
package dev.ironwright.protocols.internal;

import org.jspecify.annotations.NullMarked;
