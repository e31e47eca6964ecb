package dev.ironwright.workbench.explore;

import dev.ironwright.diagrams.SequenceDiagram;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Trigger;
import dev.ironwright.protocols.Values;
import dev.ironwright.workbench.trace.TraceViewModel;
import dev.ironwright.workbench.trace.model.RepeatedSteps;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// Collapses runs of heartbeat steps in the explored path's diagram, so that they do not push the
/// protocol's real work out of view. A run expands when the user selects or steps into it.
final class BackgroundSteps {
    private static final int MIN_RUN_LENGTH = 5;

    private final TraceViewModel trace;
    private final Set<Integer> expandedFirstSteps = new HashSet<>();
    private List<RepeatedSteps> runs = List.of();
    private int previousSelection;

    BackgroundSteps(TraceViewModel trace) {
        this.trace = trace;
        trace.hiddenActions().subscribe(this::update);
        trace.endsInFailureProperty().subscribe(this::update);
    }

    /// Finds the runs in the path that the diagram now shows.
    void showPath(Trace path) {
        runs = findRuns(path, trace.sequenceDiagramProperty().get());
        expandedFirstSteps.retainAll(runs.stream().map(RepeatedSteps::firstStepIndex).toList());
        followSelection();
    }

    void followSelection() {
        int selection = trace.selectedStateIndexProperty().get();
        boolean isSingleStep = Math.abs(selection - previousSelection) == 1;
        previousSelection = selection;
        if (isSingleStep || runs.stream().noneMatch(it -> it.lastStepIndex() == selection)) {
            expandRunAt(selection);
        }
        update();
    }

    void expandRunAt(int stepIndex) {
        runs.stream()
                .filter(it -> it.contains(stepIndex))
                .forEach(it -> expandedFirstSteps.add(it.firstStepIndex()));
        update();
    }

    void clear() {
        runs = List.of();
        expandedFirstSteps.clear();
        update();
    }

    private void update() {
        if (trace.displayedTraceProperty().get().isPresent()) {
            return; // A trace of the checker has its own folding.
        }
        boolean mayCollapse =
                trace.hiddenActions().isEmpty() && !trace.endsInFailureProperty().get();
        trace.collapsedRuns.set(
                Values.filter(
                        runs,
                        it -> mayCollapse && !expandedFirstSteps.contains(it.firstStepIndex())));
    }

    private static List<RepeatedSteps> findRuns(Trace path, SequenceDiagram diagram) {
        var steps = findBackgroundSteps(path);
        diagram.events().notes().forEach(note -> steps.clear(note.rowIndex()));
        var runs = new ArrayList<>(RepeatedSteps.findTicks(path, List.of(path.length() - 1)));
        int first = steps.nextSetBit(0);
        while (first >= 0) {
            int end = steps.nextClearBit(first);
            if (end - first >= MIN_RUN_LENGTH) {
                var actionNames =
                        diagram.rows().subList(first, end).stream()
                                .flatMap(row -> row.actionName().stream())
                                .distinct()
                                .toList();
                runs.add(new RepeatedSteps(first, end - 1, actionNames, true));
            }
            first = steps.nextSetBit(end);
        }
        runs.sort(Comparator.comparingInt(RepeatedSteps::firstStepIndex));
        return runs;
    }

    /// Returns the steps that send a heartbeat, or react to one without sending anything.
    private static BitSet findBackgroundSteps(Trace path) {
        var steps = new BitSet();
        var heartbeats = new HashSet<Packet<?>>();
        var lastStepByHost = new HashMap<HostId, Integer>();
        for (int i = 1; i < path.length(); i++) {
            if (!(path.transitions().get(i - 1).step() instanceof Step.Taken step)) {
                continue;
            }
            if (sendsHeartbeat(step)) {
                heartbeats.addAll(step.sent());
                steps.set(i);
            } else if (step.sent().isEmpty()
                    && Trigger.of(step.action().getClass()) == Trigger.AUTOMATIC) {
                boolean followsHeartbeat =
                        !(step.action() instanceof ReadInbox)
                                && steps.get(lastStepByHost.getOrDefault(step.host(), 0));
                steps.set(i, step.received().map(heartbeats::contains).orElse(followsHeartbeat));
            }
            lastStepByHost.put(step.host(), i);
        }
        return steps;
    }

    private static boolean sendsHeartbeat(Step.Taken step) {
        var action = step.action().getClass();
        return switch (Trigger.of(action)) {
            case PERIODIC -> true;
            case AUTOMATIC ->
                    step.received().isEmpty()
                            && action.getSimpleName()
                                    .toLowerCase(Locale.ROOT)
                                    .contains("heartbeat");
            case TIMEOUT, MANUAL, APPLICATION -> false;
        };
    }
}
