package dev.ironwright.workbench.cluster;

import dev.ironwright.invariants.conform.RecentSteps;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Shape;
import dev.ironwright.reports.intervention.ManualExecution;
import dev.ironwright.reports.intervention.UserInterventions;
import dev.ironwright.workbench.explore.hosts.HostViewContent;
import dev.ironwright.workbench.trace.ControlledTraceViewModel.TraceContent;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The display data for a cluster's recent steps. Creating it runs the model's pictures.
///
/// @param visibleStepNumbers the numbers of the visible steps
/// @param selectedRow the 1-based position of the selected step in `visibleStepNumbers`
/// @param pictures the picture of each server after the selected step, by name
record DiagramFrame(
        RecentSteps recentSteps,
        Options options,
        List<Integer> visibleStepNumbers,
        int selectedRow,
        TraceContent diagramContent,
        Map<String, Shape> pictures) {

    /// A running server stopped, or a stopped one started.
    record ServerToggle(String serverName, long epochMillis) {}

    /// What to hide, and the faults to show.
    record Options(Set<String> hiddenActions, boolean showsIdleSteps, List<ServerToggle> toggles) {

        List<Integer> visibleStepNumbers(RecentSteps steps) {
            var idleSteps = showsIdleSteps ? new BitSet() : steps.idleSteps();
            return IntStream.rangeClosed(1, steps.size())
                    .filter(it ->
                            !idleSteps.get(it) && !hiddenActions.contains(actionName(steps, it)))
                    .boxed()
                    .toList();
        }

        UserInterventions faultsBefore(long epochMillis, List<HostId> hosts) {
            var faults = UserInterventions.NONE;
            for (var toggle : toggles) {
                for (var host : hosts) {
                    if (toggle.epochMillis < epochMillis
                            && host.toString().equals(toggle.serverName)) {
                        faults = faults.withStopToggled(host);
                    }
                }
            }
            return faults;
        }
    }

    static DiagramFrame of(RecentSteps steps, Options options, int selectedStepNumber) {
        var visible = options.visibleStepNumbers(steps);
        int selectedRow = (int) visible.stream().filter(it -> it <= selectedStepNumber).count();
        var instance = steps.instanceWithClients();
        var trace = steps.outlineTrace(visible);
        var faults = new ArrayList<UserInterventions>();
        // The servers' logs are merged by causality, so their timestamps need not ascend.
        long latestMillis = 0;
        for (int stepNumber : visible) {
            latestMillis = Math.max(latestMillis, steps.timestampMillis(stepNumber));
            faults.add(options.faultsBefore(latestMillis, instance.hosts()));
        }
        faults.add(options.faultsBefore(Long.MAX_VALUE, instance.hosts()));
        var content =
                TraceContent.ofPartialTrace(
                        new ManualExecution(instance, trace, faults, _ -> Map.of()), selectedRow);
        var initialTitle =
                steps.omittedStepCount() == 0
                        ? "Servers started"
                        : String.format(Locale.ROOT, "%,d earlier steps", steps.omittedStepCount());
        var selectedState =
                steps.outlineTrace(
                                selectedStepNumber == 0 ? List.of() : List.of(selectedStepNumber))
                        .last();
        return new DiagramFrame(
                steps,
                options,
                visible,
                selectedRow,
                content.withInitialTitle(initialTitle),
                HostViewContent.hostPictures(instance, selectedState));
    }

    /// Returns the frame for later steps. While they are all idle, it keeps the steps of this
    /// frame, which heartbeats would otherwise push out.
    ///
    /// @param seenStepCount the number of steps, since the start, that earlier calls have seen
    DiagramFrame advancedTo(RecentSteps later, long seenStepCount, Options newOptions) {
        long firstNewNumber = seenStepCount - later.omittedStepCount() + 1;
        boolean areAllIdle =
                firstNewNumber >= 1
                        && later.idleSteps().nextClearBit((int) firstNewNumber) > later.size();
        if (newOptions.showsIdleSteps || !areAllIdle) {
            return of(later, newOptions, later.size());
        }
        return options.equals(newOptions) && selectedRow == visibleStepNumbers.size()
                ? this
                : of(recentSteps, newOptions, recentSteps.size());
    }

    static String actionName(RecentSteps steps, int stepNumber) {
        return steps.step(stepNumber).action().getClass().getSimpleName();
    }

    Set<String> actionNames() {
        return IntStream.rangeClosed(1, recentSteps.size())
                .mapToObj(it -> actionName(recentSteps, it))
                .collect(Collectors.toSet());
    }

    /// Returns the number of the step in a row, or 0 for the row of the initial state.
    int stepNumber(int row) {
        return row == 0 ? 0 : visibleStepNumbers.get(row - 1);
    }
}
