package dev.ironwright.reports;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Finds the steps that receive a packet more often than it was sent, because the network has
/// duplicated it. A packet whose sender is outside the trace is never reported.
public final class Redeliveries {
    private final Map<Object, Integer> unreceivedCounts = new HashMap<>();
    private final Map<Object, Integer> originalReceipts = new HashMap<>();
    private final Map<Integer, Integer> originalByRepetition = new TreeMap<>();

    private Redeliveries(List<?> initialPackets) {
        addStep(0, Optional.empty(), initialPackets);
    }

    /// Maps each such step to the step that received the original. A step is identified by the
    /// index of the state after it.
    public static Map<Integer, Integer> of(Trace trace) {
        var finder = new Redeliveries(trace.initial().network());
        for (int i = 1; i < trace.length(); i++) {
            if (trace.transitions().get(i - 1).step() instanceof Step.Taken step) {
                finder.addStep(i, step.received(), step.sent());
            }
        }
        return finder.originalByRepetition;
    }

    /// Like [#of(Trace)], for a stored trace.
    public static Map<Integer, Integer> of(TraceTree trace) {
        var finder = new Redeliveries(trace.initialState().packetsInFlight());
        for (int i = 1; i < trace.stateCount(); i++) {
            if (trace.steps().get(i - 1).event() instanceof TraceEvent.ActionStep step) {
                finder.addStep(i, step.receivedPacket(), step.sentPackets());
            }
        }
        return finder.originalByRepetition;
    }

    private void addStep(int stateIndex, Optional<?> received, List<?> sent) {
        received.ifPresent(packet -> {
            if (unreceivedCounts.getOrDefault(packet, 0) > 0) {
                unreceivedCounts.merge(packet, -1, Integer::sum);
                originalReceipts.put(packet, stateIndex);
            } else if (originalReceipts.containsKey(packet)) {
                originalByRepetition.put(stateIndex, originalReceipts.get(packet));
            }
        });
        sent.forEach(packet -> unreceivedCounts.merge(packet, 1, Integer::sum));
    }
}
