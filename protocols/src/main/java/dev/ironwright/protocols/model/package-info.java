/// The reflective representation of a protocol. [Model] holds its declarations, [Instance]
/// binds them to concrete bounds, and [Mistake] describes a modelling error.
///
/// `Binding` and `Domains` decide what each component of an action or claim ranges over, and
/// `StepRunner` evaluates an action. The searches, the prover and the generator all read those
/// results, so they agree on what a model means. Declarations are sorted by name, so nothing
/// depends on the order of reflection. `ModelValidator` rejects declarations that would hold
/// vacuously.
@NullMarked
package dev.ironwright.protocols.model;

import org.jspecify.annotations.NullMarked;
