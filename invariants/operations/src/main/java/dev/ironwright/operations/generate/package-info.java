/// The `generate` workflow that both front ends share. Start at `CodeGeneration`, which
/// returns a `GenerationResult` for `GenerationDocument`.
///
/// An export answers two separate questions, and `Verification` records both for its README:
///
/// - **Does the code equal the model?** `CodeVerdict` presents the generator's proof. The code
///   is also tested on the explored transitions (`ConformanceStepCollector`), and by walks at
///   larger bounds (`SampledComparison`). For an edit that is not proved, `EditRefutation`
///   looks for a difference.
/// - **Does a result about the model cover the servers?** `ServerDifference` lists all
///   differences between their environments, and `ClaimComparison` evaluates them for each
///   claim. A feature that the list lacks makes the result uncovered.
///
/// The project is written only if no comparison finds a difference.
@NullMarked
package dev.ironwright.operations.generate;

import org.jspecify.annotations.NullMarked;
