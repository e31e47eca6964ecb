/// The reflective representation of a protocol. [Model] holds its declarations, [Instance]
/// binds them to concrete bounds, and [Mistake] describes a modelling error.
@NullMarked
package dev.ironwright.protocols.model;

import org.jspecify.annotations.NullMarked;
