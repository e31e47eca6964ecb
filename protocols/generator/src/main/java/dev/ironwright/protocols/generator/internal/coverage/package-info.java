/// Measures which branches of generated code the comparison with the model reaches.
///
/// `BranchCoverage` loads a copy of the compiled project, in which `BranchProbes` counts each
/// branch. The counts also measure the work of a comparison, so that its limits do not depend
/// on time.
@NullMarked
package dev.ironwright.protocols.generator.internal.coverage;

import org.jspecify.annotations.NullMarked;
