/// What reports have in common, whoever shows them: the command line as text and JSON, or the window.
///
/// [ValueText] writes a value and [Change] says what differs between two states; both read values as a
/// [Tree]. [Words] writes numbers and lists, [ClaimKind] names the kinds of claims, and [Warnings] tell
/// what a model never did.
@NullMarked
package dev.ironwright.invariants.report;

import org.jspecify.annotations.NullMarked;
