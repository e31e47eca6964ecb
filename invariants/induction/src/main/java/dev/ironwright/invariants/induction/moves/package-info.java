/// Builds the transition relation for induction by running the model's actions on all
/// type-correct inputs. See [TransitionSet].
///
/// Transitions with the same action, host and packets share a `TransitionSignature`, so ghost
/// updates do not multiply them. The possible packets are a fixed point of what the steps
/// send. Packet order and capacities are ignored, which only adds transitions. A step that
/// throws or leaves the domains is kept as a `DomainViolation`, which the invariants must
/// exclude.
@NullMarked
package dev.ironwright.invariants.induction.moves;

import org.jspecify.annotations.NullMarked;
