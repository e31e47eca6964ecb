/// Decides whether values that are `equals` can be merged into one state, and whether code
/// respects a declared symmetry. Both analyses read bytecode and fail closed: a use that they
/// do not know counts as an observation.
///
/// ## Equal values
///
/// Start at [StateEquivalence]. When it first meets equal values that differ, it decides
/// whether the model can observe that difference.
///
/// | difference | ignored only if |
/// |---|---|
/// | order, comparator, a field that `equals` ignores | `ObservationFlowAnalysis` finds that every use is in `LibraryMethods` |
/// | collection class | no type test in the model separates the two classes |
/// | support for `contains(null)` | `NullFlow` finds no lookup of a value that may be null |
/// | identity with a constant | no `==` can compare two objects of that class |
///
/// Side effects and exceptions are observations too, so a search that can stop early observes
/// the order unless `SideEffectAnalysis` and `ExceptionAnalysis` exclude them.
///
/// ## Symmetry
///
/// `SymmetryScan` runs a method on `Image`s, which describe how a permutation of the hosts
/// changes a value: not at all, by renaming, or by reordering. Branches and arithmetic may use
/// only unchanged values, and library calls must be in `SymmetricCalls`. A step and its
/// permutation then take the same path, and have permuted results.
@NullMarked
package dev.ironwright.explorer.equivalence;

import org.jspecify.annotations.NullMarked;
