/// The status of each claim, which the Claims page, the banners and exports share.
///
/// `SearchedClaim` derives a `ClaimStatus` from one search, and `ClaimEvidence` combines it
/// with the results that outlast a change of bounds. A violation outranks a proof, and an
/// incomplete search never shows that a claim holds.
@NullMarked
package dev.ironwright.operations.status;

import org.jspecify.annotations.NullMarked;
