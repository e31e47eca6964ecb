package dev.ironwright.reports.suspects;

import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.reports.flow.SourceLine;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;

/// A local transition: everything that one step reads and writes. Many edges share one.
///
/// @param indexInAction numbers the stored steps of one action; [#NOT_STORED] for any other step
/// @param host null if no host acts
/// @param action null for a crash
/// @param self the state of the host, or the shared variables if no host acts
/// @param input the packet, the inbox, other hosts or the shared variables, if the action reads any
record LocalStep(
        int indexInAction,
        Branch branch,
        @Nullable HostId host,
        @Nullable Action<?> action,
        Object self,
        Object input,
        Outcome.Move<?> move) {
    static final int NOT_STORED = -1;

    /// One path through an action.
    ///
    /// @param action the action's record, or [Step.Crash]
    /// @param line the line that builds the outcome
    /// @param sentTypes the sorted names of the messages' types
    record Branch(Class<?> action, Optional<SourceLine> line, List<String> sentTypes) {}

    LocalStep storedAt(int index) {
        return new LocalStep(index, branch, host, action, self, input, move);
    }
}
