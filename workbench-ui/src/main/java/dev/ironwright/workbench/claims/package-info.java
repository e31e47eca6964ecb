/// The Claims page, which checks a model's properties and explains each verdict.
///
/// Start at `ClaimsPageViewModel`. `ClaimSearch` runs searches, and `ProofViewModel` runs
/// proofs, induction checks and inference, each of which yields a `ProofResult`.
/// `ClaimResults` combines them into one status for each claim.
///
/// An edit deletes no result and stops no proof. A result records its `ResultInputs`, and
/// counts only while they are unchanged, so undoing the edit makes it current again.
@NullMarked
package dev.ironwright.workbench.claims;

import org.jspecify.annotations.NullMarked;
