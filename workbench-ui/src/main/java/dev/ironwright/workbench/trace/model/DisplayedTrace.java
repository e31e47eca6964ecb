package dev.ironwright.workbench.trace.model;

import dev.ironwright.diagrams.SequenceDiagram;
import dev.ironwright.diagrams.SequenceDiagramBuilder;
import dev.ironwright.explorer.AbstractRun;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.invariants.liveness.Stall;
import dev.ironwright.invariants.liveness.StallReport;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.StallMarks;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.document.TitledTrace;
import dev.ironwright.reports.intervention.ManualExecution;
import dev.ironwright.reports.overview.LoopFocus;
import dev.ironwright.reports.overview.TraceOverview;
import dev.ironwright.reports.text.AnsiStyle;
import dev.ironwright.reports.text.TraceText;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.run.ViolatedClaim;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/// A trace with the title and verdict needed to display it.
///
/// @param title a short description, such as `violates Agreement`
/// @param violationDetail the violated claim and its arguments, or empty
/// @param claimName the claim or goal that the trace is about, if any
/// @param specificationRun the specification's corresponding execution, for a refinement violation
/// @param loopStartIndex the 0-based index of the state where the cycle starts, for an infinite
///     trace
/// @param injectedFaults the faults that a trace file stores, if any
/// @param stall for a stall, where recovery failed and which faults last
/// @param start whether the first state is known to be reachable
public record DisplayedTrace(
        ConfiguredModel configuredModel,
        Trace trace,
        TraceOutcome outcome,
        String title,
        String violationDetail,
        Optional<String> claimName,
        Optional<AbstractRun> specificationRun,
        OptionalInt loopStartIndex,
        Optional<InjectedFaults> injectedFaults,
        Optional<StallMarks> stall,
        TitledTrace.Start start) {

    /// A trace's injected faults, with the diagram that shows them. The diagram is kept because
    /// building it runs model code, which must not happen on the JavaFX thread.
    public record InjectedFaults(ManualExecution execution, SequenceDiagram diagram) {
        public static InjectedFaults of(ManualExecution execution) {
            return new InjectedFaults(execution, SequenceDiagramBuilder.of(execution));
        }
    }

    /// Creates a finite trace without a specification's execution.
    public DisplayedTrace(
            ConfiguredModel configuredModel,
            Trace trace,
            TraceOutcome outcome,
            String title,
            String violationDetail,
            Optional<String> claimName) {
        this(
                configuredModel,
                trace,
                outcome,
                title,
                violationDetail,
                claimName,
                Optional.empty(),
                OptionalInt.empty(),
                Optional.empty(),
                Optional.empty(),
                TitledTrace.Start.of(outcome.verdictName()));
    }

    public TraceOverview.Subject overviewSubject() {
        var interventions = injectedFaults.map(it -> it.execution().interventionsByState());
        return new TraceOverview.Subject(
                configuredModel.instance(),
                trace,
                claimName,
                loopStartIndex,
                stall,
                interventions.orElse(List.of()));
    }

    /// Returns the index of the state that is selected first. In a lasso or a stall, it follows the
    /// step that explains the loop. A trace without a claim to show opens at its last action.
    public int openingStateIndex() {
        var loopStart = overviewSubject().repetitionStart();
        int index = trace.length() - 1;
        if (loopStart.isPresent()) {
            return LoopFocus.find(trace, loopStart.getAsInt())
                    .orElse(stall.map(StallMarks::start).orElse(index));
        }
        while (claimName.isEmpty()
                && index > 0
                && trace.transitions().get(index - 1).step() instanceof Step.Environmental) {
            index--;
        }
        return index;
    }

    /// Returns true for a lasso in whose loop no host and no shared variable changes.
    public boolean staysUnchanged() {
        var last = trace.last();
        return loopStartIndex.isPresent()
                && IntStream.range(loopStartIndex.getAsInt(), trace.length())
                        .mapToObj(trace::stateAt)
                        .allMatch(it ->
                                it.hosts().equals(last.hosts())
                                        && it.shared().equals(last.shared()));
    }

    /// Returns the steps that lead to a state.
    public Trace prefixTo(int stateIndex) {
        return new Trace(trace.initial(), trace.transitions().subList(0, stateIndex));
    }

    /// Returns the trace without the fair run of a suspected stall, which may leave the bounds.
    public Trace withinBounds() {
        return outcome == TraceOutcome.SUSPECTED_STALL
                ? prefixTo(stall.map(StallMarks::start).orElse(trace.length() - 1))
                : trace;
    }

    /// Returns the sequence diagram, with the injected faults and the cycle. Runs model code.
    public SequenceDiagram sequenceDiagram() {
        return diagram(SequenceDiagramBuilder::of);
    }

    /// Returns the diagram to show until [#sequenceDiagram] has been computed in the background.
    public SequenceDiagram draftDiagram() {
        return diagram(SequenceDiagramBuilder::draftOf);
    }

    private SequenceDiagram diagram(BiFunction<Trace, Instance, SequenceDiagram> builder) {
        var diagram =
                injectedFaults
                        .map(InjectedFaults::diagram)
                        .orElseGet(() -> builder.apply(trace, configuredModel.instance()))
                        .withLoopTo(loopStartIndex);
        return stall.map(diagram::withStall).orElse(diagram);
    }

    /// The outcome that a trace demonstrates.
    public enum TraceOutcome {
        VIOLATED("violated"),
        /// A counterexample to induction, whose first state may be unreachable.
        NOT_INDUCTIVE("not-inductive"),
        /// A liveness violation.
        LIVENESS_VIOLATED("liveness"),
        /// A state from which no fair run recovered. Without a lasso, this is not a violation.
        SUSPECTED_STALL(TitledTrace.SUSPECTED_STALL),
        DEADLOCKED("deadlock"),
        MODEL_ERROR("error"),
        /// An execution at whose end an implementation differed from the model.
        DIVERGED("divergence"),
        /// The logged steps that fit the model, before one that does not.
        FITTING_PREFIX("differs"),
        /// Logged steps that end in an unconfirmed mismatch or violation.
        INCONCLUSIVE("inconclusive"),
        REACHED("reached"),
        /// The closest approach to an unreachable goal.
        CLOSEST_TO_GOAL("unreached");

        private final String verdictName;

        TraceOutcome(String verdictName) {
            this.verdictName = verdictName;
        }

        /// Returns the verdict's name in trace files.
        public String verdictName() {
            return verdictName;
        }

        /// Returns the ending for a trace file's verdict, or [#REACHED] if it has none.
        public static TraceOutcome of(String verdictName) {
            return Arrays.stream(values())
                    .filter(candidate -> candidate.verdictName.equals(verdictName))
                    .findFirst()
                    .orElse(verdictName.equals("unknown") ? INCONCLUSIVE : REACHED);
        }
    }

    /// Returns true if the last state itself is the failure, which is not so for a liveness
    /// cycle.
    public boolean endsInFailure() {
        int lastStateIndex = trace.length() - 1;
        return switch (outcome) {
            case REACHED, CLOSEST_TO_GOAL, FITTING_PREFIX, INCONCLUSIVE, SUSPECTED_STALL -> false;
            case LIVENESS_VIOLATED -> loopStartIndex.orElse(lastStateIndex) == lastStateIndex;
            case VIOLATED, NOT_INDUCTIVE, DEADLOCKED, DIVERGED, MODEL_ERROR -> true;
        };
    }

    /// Returns the claim or goal that this trace is about, if the model has it.
    public Optional<ClaimType> claim() {
        return claimName.flatMap(configuredModel.instance().model()::claim);
    }

    /// Returns the claim that this trace violates, if the model has it.
    public Optional<ViolatedClaim> violatedClaim() {
        var isViolation =
                outcome == TraceOutcome.VIOLATED || outcome == TraceOutcome.LIVENESS_VIOLATED;
        return claimName
                .filter(_ -> isViolation)
                .flatMap(configuredModel.loadedModel().model()::claim)
                .map(claim -> new ViolatedClaim(configuredModel, claim.name()));
    }

    /// Returns all traces of a check: the closest approaches to unreached goals, the
    /// counterexample, the suspected stalls and the traces to goals.
    public static List<DisplayedTrace> of(
            ConfiguredModel configuredModel, LivenessReport checkReport) {
        var traces = new ArrayList<DisplayedTrace>();
        checkReport
                .goalObstacles()
                .forEach(unreachedGoal ->
                        traces.add(
                                of(
                                        configuredModel,
                                        TitledTrace.of(
                                                configuredModel.instance(), unreachedGoal))));
        of(configuredModel, checkReport.report().verdict(), checkReport.stalls())
                .ifPresent(traces::add);
        checkReport.stalls().suspected().forEach(it -> traces.add(of(configuredModel, it)));
        traces.addAll(goalTraces(configuredModel, checkReport.report()));
        return traces;
    }

    /// Returns a report's counterexample, if any, followed by the traces to its goals.
    public static List<DisplayedTrace> of(ConfiguredModel configuredModel, Report report) {
        var traces = new ArrayList<DisplayedTrace>();
        of(configuredModel, report.verdict()).ifPresent(traces::add);
        traces.addAll(goalTraces(configuredModel, report));
        return traces;
    }

    private static List<DisplayedTrace> goalTraces(ConfiguredModel configuredModel, Report report) {
        return report.goals().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(it -> reachingGoal(configuredModel, it.getKey(), it.getValue()))
                .toList();
    }

    /// Returns the counterexample of a verdict, with its marks if the search for stalls found it.
    public static Optional<DisplayedTrace> of(
            ConfiguredModel configuredModel, Verdict verdict, StallReport stalls) {
        return stalls.confirmed()
                .filter(it -> verdict.counterexample().equals(Optional.of(it.trace())))
                .map(it -> of(configuredModel, it))
                .or(() -> of(configuredModel, verdict));
    }

    /// Returns the lasso of a stall, or the beginning of a suspected one.
    public static DisplayedTrace of(ConfiguredModel configuredModel, Stall stall) {
        return of(configuredModel, TitledTrace.of(stall));
    }

    /// The counterexample of a verdict, when it has one.
    public static Optional<DisplayedTrace> of(ConfiguredModel configuredModel, Verdict verdict) {
        return TitledTrace.of(configuredModel.instance(), verdict)
                .map(it -> of(configuredModel, it));
    }

    /// Returns a trace of a report, for display.
    public static DisplayedTrace of(ConfiguredModel configuredModel, TitledTrace titledTrace) {
        return new DisplayedTrace(
                configuredModel,
                titledTrace.trace(),
                TraceOutcome.of(titledTrace.verdictLabel()),
                titledTrace.title(),
                titledTrace.detail(),
                titledTrace.claimName(),
                titledTrace.specificationRun(),
                titledTrace.loopStartIndex(),
                Optional.empty(),
                titledTrace.stall(),
                titledTrace.start());
    }

    /// Returns a trace that reaches a goal.
    public static DisplayedTrace reachingGoal(
            ConfiguredModel configuredModel, String goalName, Trace trace) {
        return of(configuredModel, TitledTrace.reachingGoal(goalName, trace));
    }

    /// Returns the trace as the terminal prints it, below its title and command.
    public String toTerminalText() {
        var lines =
                new ArrayList<>(
                        List.of(
                                configuredModel.name() + " " + title,
                                violationDetail,
                                configuredModel.commandLine()));
        lines.removeIf(String::isEmpty);
        lines.add("");
        lines.addAll(
                new TraceText(AnsiStyle.NONE)
                        .formatLines(
                                TraceTree.withPacketsRead(trace, configuredModel.instance()),
                                loopStartIndex,
                                stall));
        return String.join("\n", lines) + "\n";
    }
}
