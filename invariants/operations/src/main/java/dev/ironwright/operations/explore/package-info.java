/// The steps of a manual exploration, and questions about its states. [PossibleSteps] decides which
/// steps a user can take, with [FaultRule] for injected faults. [QuestionSearch] answers a
/// [Question] with those steps, for both the window and the `scenario` command.
@NullMarked
package dev.ironwright.operations.explore;

import org.jspecify.annotations.NullMarked;
