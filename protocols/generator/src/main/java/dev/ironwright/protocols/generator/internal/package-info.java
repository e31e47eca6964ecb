/// Generator support for other Ironwright modules. Not a public API.
@NullMarked
package dev.ironwright.protocols.generator.internal;

import org.jspecify.annotations.NullMarked;
