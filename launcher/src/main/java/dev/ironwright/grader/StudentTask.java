package dev.ironwright.grader;

import java.util.List;
import java.util.Optional;

/// The task that a student must complete to pass one level of a lab.
sealed interface StudentTask {

    /// The student must complete a protocol so that the lab's claims hold.
    ///
    /// @param walks the walks to take after the exhaustive searches
    /// @param ruleNames the names of the rule checks to run last
    record ModelTask(List<LevelWalks> walks, List<String> ruleNames) implements StudentTask {

        public ModelTask {
            walks = List.copyOf(walks);
            ruleNames = List.copyOf(ruleNames);
        }
    }

    /// The student must write claims that detect seeded bugs and hold for correct protocols.
    ///
    /// @param bugNames seeded bugs in `hidden/` or `handout/`, each worth an equal share of the
    ///   points
    /// @param correctVariants correct variants, which must pass in addition to the handout
    record ClaimsTask(List<String> bugNames, List<String> correctVariants) implements StudentTask {

        public ClaimsTask {
            bugNames = List.copyOf(bugNames);
            correctVariants = List.copyOf(correctVariants);
        }
    }

    /// The student must answer the questions in a scenario file from the handout.
    record QuestionsTask(String scenarioFileName) implements StudentTask {}

    /// The student must write a scenario that violates a claim.
    ///
    /// @param scenarioFileName the name of the submitted scenario
    /// @param modelPath the model, relative to the lab's folder; `*` expands to the submission's
    ///   name
    /// @param claimToViolate the claim to violate; empty to accept any
    record ExecutionTask(String scenarioFileName, String modelPath, Optional<String> claimToViolate)
            implements StudentTask {}
}
