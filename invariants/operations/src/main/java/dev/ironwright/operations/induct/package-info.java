/// The `induct` operation. [InductionCheck] decides whether invariants are inductive, and
/// [InductionDocument] reports the result.
///
/// `InferenceCheck` is the `infer` operation. It compiles the printed lemmas into the model
/// and checks them by induction, so its result rests on the Java that the user gets, and not
/// on the learner's terms.
@NullMarked
package dev.ironwright.operations.induct;

import org.jspecify.annotations.NullMarked;
