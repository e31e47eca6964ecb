package dev.ironwright.launcher.grading;

import java.util.List;
import java.util.Optional;

/// The task that a student must complete to pass one level of a lab.
sealed interface Task {

    /// The student must complete a protocol so that the lab's claims hold.
    record Model() implements Task {}

    /// The student must write claims that detect seeded bugs and hold for correct protocols.
    ///
    /// @param bugs seeded bugs in `hidden/` or `handout/`, each worth an equal share of the
    ///   points
    /// @param right correct variants, which must pass in addition to the handout
    record Claims(List<String> bugs, List<String> right) implements Task {

        public Claims {
            bugs = List.copyOf(bugs);
            right = List.copyOf(right);
        }
    }

    /// The student must answer the questions in a scenario file from the handout.
    record Questions(String file) implements Task {}

    /// The student must write a scenario that violates a claim.
    ///
    /// @param file the name of the submitted scenario
    /// @param model the model, relative to the lab's folder; `*` expands to the submission's
    ///   name
    /// @param claim the claim to violate; empty to accept any
    record Execution(String file, String model, Optional<String> claim) implements Task {}
}
