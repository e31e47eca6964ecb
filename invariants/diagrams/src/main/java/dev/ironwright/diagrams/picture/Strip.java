package dev.ironwright.diagrams.picture;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Shape;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.intervention.HostStatus;
import dev.ironwright.reports.overview.TraceOverview;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A whole execution at a glance: the role, view and fault of each host in each state.
public record Strip(int stateCount, List<Lane> lanes) {
    public static final Strip EMPTY = new Strip(0, List.of());

    /// The row of one host.
    ///
    /// @param segments cover all states, in order
    /// @param steps the states that follow a step of the host
    public record Lane(HostId host, List<Segment> segments, List<Integer> steps) {
        public Segment segmentAt(int stateIndex) {
            return segments.stream()
                    .filter(it -> stateIndex < it.end)
                    .findFirst()
                    .orElse(segments.getLast());
        }

        /// Returns a text such as `replica0: PRIMARY view 0, stopped`.
        public String describe(int stateIndex) {
            var text = segmentAt(stateIndex).text();
            return text.isEmpty() ? host.toString() : host + ": " + text;
        }
    }

    /// Consecutive states in which a host has the same role, view and fault.
    ///
    /// @param end the index after the last state
    /// @param fault the most severe one
    public record Segment(int start, int end, HostRole role, Optional<HostStatus.Label> fault) {
        public String text() {
            var roleText = role.text();
            return fault.map(it -> roleText.isEmpty() ? it.text() : roleText + ", " + it.text())
                    .orElse(roleText);
        }
    }

    /// Returns the strip of an execution. Runs the model's pictures, except on states that have
    /// been drawn before.
    public static Strip of(TraceOverview.Subject subject) {
        var states = subject.trace().states();
        var pictures = StatePictures.drawHosts(subject.instance(), states);
        var hosts = subject.instance().hosts();
        var fieldsByKind = new HashMap<String, RoleFields>();
        var lanes = new ArrayList<Lane>();
        for (var host : hosts) {
            var fields =
                    fieldsByKind.computeIfAbsent(
                            host.role(), kind -> new RoleFields(historiesOf(kind, states)));
            var roles = rolesOf(lanes.size(), states, pictures, fields);
            lanes.add(new Lane(host, segmentsOf(host, roles, subject), stepsOf(host, subject)));
        }
        return new Strip(states.size(), List.copyOf(lanes));
    }

    /// Returns the successive states of each host of a kind, without repetitions.
    private static List<List<Object>> historiesOf(String kind, List<GlobalState> states) {
        var histories = new ArrayList<List<Object>>();
        for (int i = 0; i < states.getFirst().hosts().size(); i++) {
            if (states.getFirst().hosts().get(i).id().role().equals(kind)) {
                var history = new ArrayList<Object>();
                for (var state : states) {
                    Object hostState = state.hosts().get(i).state();
                    if (history.isEmpty() || !history.getLast().equals(hostState)) {
                        history.add(hostState);
                    }
                }
                histories.add(history);
            }
        }
        return histories;
    }

    private static List<HostRole> rolesOf(
            int hostIndex,
            List<GlobalState> states,
            List<Map<HostId, Shape>> pictures,
            RoleFields fields) {
        var roles = new ArrayList<HostRole>();
        for (int i = 0; i < states.size(); i++) {
            var host = states.get(i).hosts().get(hostIndex);
            var picture = Optional.ofNullable(pictures.get(i).get(host.id()));
            // A step changes one host, so most roles need not be read again.
            if (i > 0
                    && host.equals(states.get(i - 1).hosts().get(hostIndex))
                    && Objects.equals(picture.orElse(null), pictures.get(i - 1).get(host.id()))) {
                roles.add(roles.getLast());
                continue;
            }
            var drawn = picture.map(HostRole::ofPicture).orElse(HostRole.NONE);
            var role =
                    drawn.withView("").equals(HostRole.NONE) ? fields.roleOf(host.state()) : drawn;
            roles.add(
                    role.withView(
                            drawn.view().isEmpty()
                                    ? RoleFields.viewOf(host.state())
                                    : drawn.view()));
        }
        return roles;
    }

    private static List<Segment> segmentsOf(
            HostId host, List<HostRole> roles, TraceOverview.Subject subject) {
        var segments = new ArrayList<Segment>();
        var fault = Optional.<HostStatus.Label>empty();
        for (int i = 0; i < roles.size(); i++) {
            if (i == 0 || mayChangeFaults(subject, i)) {
                fault = subject.statusOf(host, i).faults().stream().findFirst();
            }
            boolean continues =
                    i > 0
                            && segments.getLast().role.equals(roles.get(i))
                            && segments.getLast().fault.equals(fault);
            int start = continues ? segments.removeLast().start : i;
            segments.add(new Segment(start, i + 1, roles.get(i), fault));
        }
        return List.copyOf(segments);
    }

    private static boolean mayChangeFaults(TraceOverview.Subject subject, int stateIndex) {
        var trace = subject.trace();
        var injected = subject.interventions();
        if (!trace.stateAt(stateIndex)
                .environment()
                .equals(trace.stateAt(stateIndex - 1).environment())) {
            return true;
        }
        return !injected.isEmpty()
                && !injected.get(stateIndex).equals(injected.get(stateIndex - 1));
    }

    private static List<Integer> stepsOf(HostId host, TraceOverview.Subject subject) {
        var transitions = subject.trace().transitions();
        return IntStream.rangeClosed(1, transitions.size())
                .filter(i ->
                        transitions.get(i - 1).step() instanceof Step.Taken step
                                && step.host().equals(host))
                .boxed()
                .toList();
    }

    /// Returns true if there is no step, role, view or fault to show.
    public boolean isBlank() {
        return lanes.stream()
                .allMatch(lane ->
                        lane.steps.isEmpty()
                                && lane.segments.stream().allMatch(it -> it.text().isEmpty()));
    }

    /// Returns the segment with which each view begins at any host, in order.
    public List<Segment> viewStarts() {
        var seen = new HashSet<String>();
        var starts = new ArrayList<Segment>();
        var segments =
                lanes.stream()
                        .flatMap(it -> it.segments.stream())
                        .filter(it -> !it.role.view().isEmpty())
                        .sorted(Comparator.comparingInt(Segment::start))
                        .toList();
        for (var segment : segments) {
            if (seen.add(segment.role.viewNumber())) {
                starts.add(segment);
            }
        }
        return starts;
    }

    /// Returns the nearest later or earlier state in which a role, view or fault changes, or else
    /// the last or first state.
    public int nearestChange(int stateIndex, boolean isLater) {
        var starts = lanes.stream().flatMap(it -> it.segments.stream()).mapToInt(Segment::start);
        return isLater
                ? starts.filter(it -> it > stateIndex).min().orElse(stateCount - 1)
                : starts.filter(it -> it < stateIndex).max().orElse(0);
    }

    /// Describes a state for a screen reader.
    public String describe(int stateIndex) {
        return "State %s of %s. ".formatted(TraceTree.displayNumber(stateIndex), stateCount)
                + lanes.stream()
                        .map(it -> it.describe(stateIndex))
                        .collect(Collectors.joining(". "));
    }
}
