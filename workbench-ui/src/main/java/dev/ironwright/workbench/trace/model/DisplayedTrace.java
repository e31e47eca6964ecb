package dev.ironwright.workbench.trace.model;

import dev.ironwright.explorer.AbstractRun;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.report.document.TitledTrace;
import dev.ironwright.invariants.report.text.AnsiStyle;
import dev.ironwright.invariants.report.text.TraceText;
import dev.ironwright.workbench.run.Subject;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/// A trace with the title and verdict needed to display it.
///
/// @param title a short description, such as `violates Agreement`
/// @param detail the violated claim and its arguments, or empty
/// @param specificationRun the specification's corresponding execution, for a refinement violation
/// @param loop the 0-based index of the state where the cycle starts, for an infinite trace
public record DisplayedTrace(
        Subject subject,
        Trace trace,
        Ending ending,
        String title,
        String detail,
        Optional<AbstractRun> specificationRun,
        OptionalInt loop) {

    /// Creates a finite trace without a specification's execution.
    public DisplayedTrace(
            Subject subject, Trace trace, Ending ending, String title, String detail) {
        this(subject, trace, ending, title, detail, Optional.empty(), OptionalInt.empty());
    }

    /// The outcome that a trace demonstrates.
    public enum Ending {
        VIOLATED("violated"),
        /// A counterexample to induction, whose first state may be unreachable.
        NOT_INDUCTIVE("not-inductive"),
        /// A liveness violation.
        LIVENESS_VIOLATED("liveness"),
        DEADLOCKED("deadlock"),
        MODEL_ERROR("error"),
        REACHED("reached"),
        /// The closest approach to an unreachable goal.
        CLOSEST_TO_GOAL("unreached");

        private final String verdict;

        Ending(String verdict) {
            this.verdict = verdict;
        }

        /// Returns the verdict's name in trace files.
        public String verdict() {
            return verdict;
        }

        /// Returns the ending for a trace file's verdict, or [#REACHED] if it is unknown.
        public static Ending of(String verdict) {
            return Arrays.stream(values())
                    .filter(each -> each.verdict.equals(verdict))
                    .findFirst()
                    .orElse(REACHED);
        }
    }

    /// Returns true if the last state itself is the failure, which is not so for a liveness
    /// cycle.
    public boolean endsInFailure() {
        int last = trace.length() - 1;
        return switch (ending) {
            case REACHED, CLOSEST_TO_GOAL -> false;
            case LIVENESS_VIOLATED -> loop.orElse(last) == last;
            case VIOLATED, NOT_INDUCTIVE, DEADLOCKED, MODEL_ERROR -> true;
        };
    }

    /// Returns all traces of a check: the closest approaches to unreached goals, then the
    /// report's.
    public static List<DisplayedTrace> of(Subject subject, LivenessReport result) {
        var traces = new ArrayList<DisplayedTrace>();
        result.obstacles()
                .forEach(obstacle ->
                        traces.add(of(subject, TitledTrace.of(subject.instance(), obstacle))));
        traces.addAll(of(subject, result.report()));
        return traces;
    }

    /// Returns a report's counterexample, if any, followed by the traces to its goals.
    public static List<DisplayedTrace> of(Subject subject, Report report) {
        var traces = new ArrayList<DisplayedTrace>();
        of(subject, report.verdict()).ifPresent(traces::add);
        report.goals().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .forEach(goal -> traces.add(reached(subject, goal.getKey(), goal.getValue())));
        return traces;
    }

    /// The counterexample of a verdict, when it has one.
    public static Optional<DisplayedTrace> of(Subject subject, Verdict verdict) {
        return TitledTrace.of(subject.instance(), verdict).map(it -> of(subject, it));
    }

    /// Returns a trace of a report, for display.
    public static DisplayedTrace of(Subject subject, TitledTrace it) {
        return new DisplayedTrace(
                subject,
                it.trace(),
                Ending.of(it.verdict()),
                it.title(),
                it.detail(),
                it.beside(),
                it.loop());
    }

    /// Returns a trace that reaches a goal.
    public static DisplayedTrace reached(Subject subject, String goal, Trace trace) {
        return of(subject, TitledTrace.reaching(goal, trace));
    }

    /// Returns the trace as the terminal prints it, below its title and command.
    public String text() {
        var lines =
                new ArrayList<>(List.of(subject.name() + " " + title, detail, subject.command()));
        lines.removeIf(String::isEmpty);
        lines.add("");
        lines.addAll(
                new TraceText(AnsiStyle.NONE).lines(TraceTree.of(trace, subject.instance()), loop));
        return String.join("\n", lines) + "\n";
    }
}
