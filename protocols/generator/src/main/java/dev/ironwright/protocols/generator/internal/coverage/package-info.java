/// Measures which branches of generated code the comparison with the model reaches.
@NullMarked
package dev.ironwright.protocols.generator.internal.coverage;

import org.jspecify.annotations.NullMarked;
