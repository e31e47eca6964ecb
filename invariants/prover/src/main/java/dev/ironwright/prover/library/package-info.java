/// The meaning of the supported methods of the JDK and of the modelling API. Any method that is
/// not listed here is unsupported.
@NullMarked
package dev.ironwright.prover.library;

import org.jspecify.annotations.NullMarked;
