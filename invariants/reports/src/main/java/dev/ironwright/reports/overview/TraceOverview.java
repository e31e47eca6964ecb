package dev.ironwright.reports.overview;

import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.ClaimKind;
import dev.ironwright.reports.StallMarks;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.TraceEvent;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.intervention.HostStatus;
import dev.ironwright.reports.intervention.ManualExecution;
import dev.ironwright.reports.intervention.UserInterventions;
import dev.ironwright.reports.suspects.Suspect;
import dev.ironwright.reports.suspects.Suspects;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// The steps of a trace in brief, with its suspects. The terminal, the window and the HTML page all
/// show these rows.
///
/// @param rows one row for each state, starting with the initial state
/// @param groupField the field by which the rows are grouped, or the empty string
/// @param groupFields the fields by which they could be grouped
public record TraceOverview(List<Row> rows, String groupField, List<String> groupFields) {

    /// The terminal prints no overview of a shorter trace.
    public static final int MIN_FOLDED_STEPS = 8;

    /// A trace with this many steps opens as an overview, rather than as a sequence diagram.
    public static final int MIN_PREFERRED_STEPS = 12;

    /// The owner of the shared variables.
    public static final String SHARED = OverviewStep.SHARED;

    /// The step that leads to a state.
    ///
    /// @param group a heading such as `view 1`, or the empty string
    /// @param host the name of the step's host, or the empty string
    /// @param details the most important first
    /// @param isKey whether the row is unfolded
    /// @param suspect present if the step is a suspect, which is never folded
    public record Row(
            int stateIndex,
            String group,
            String host,
            String title,
            List<Detail> details,
            boolean isKey,
            Optional<Suspect> suspect,
            boolean isTick) {
        public int number() {
            return TraceTree.displayNumber(stateIndex);
        }

        public boolean hasLoss() {
            return details.stream().anyMatch(Detail::isLoss);
        }
    }

    /// A changed field or a message.
    ///
    /// @param owner the host whose field changed, [#SHARED], or else the empty string
    /// @param isStallMark whether the text is a note of [StallMarks]
    public record Detail(String owner, String text, boolean isLoss, boolean isStallMark) {
        public Detail(String owner, String text, boolean isLoss) {
            this(owner, text, isLoss, false);
        }
    }

    /// A trace with the result that it demonstrates.
    ///
    /// @param claimName the claim or goal, if the trace is about one
    /// @param loopStartIndex for a lasso, the state to which the last step returns
    /// @param interventions the faults that the user has injected in each state, if any
    /// @param suspects the result of the search for suspects, if there was one
    public record Subject(
            Instance instance,
            Trace trace,
            Optional<String> claimName,
            OptionalInt loopStartIndex,
            Optional<StallMarks> stall,
            List<UserInterventions> interventions,
            Optional<Suspects> suspects) {
        /// Creates the subject of a trace without suspects.
        public Subject(
                Instance instance,
                Trace trace,
                Optional<String> claimName,
                OptionalInt loopStartIndex,
                Optional<StallMarks> stall,
                List<UserInterventions> interventions) {
            this(
                    instance,
                    trace,
                    claimName,
                    loopStartIndex,
                    stall,
                    interventions,
                    Optional.empty());
        }

        /// Creates the subject of a trace without injected faults.
        public Subject(
                Instance instance,
                Trace trace,
                Optional<String> claimName,
                OptionalInt loopStartIndex,
                Optional<StallMarks> stall) {
            this(instance, trace, claimName, loopStartIndex, stall, List.of());
        }

        /// Creates the subject of a trace that shows no stall.
        public Subject(
                Instance instance,
                Trace trace,
                Optional<String> claimName,
                OptionalInt loopStartIndex) {
            this(instance, trace, claimName, loopStartIndex, Optional.empty());
        }

        /// Creates the subject of a finite trace that is not about a claim.
        public Subject(Instance instance, Trace trace) {
            this(instance, trace, Optional.empty(), OptionalInt.empty());
        }

        /// Creates the subject of steps that the user has chosen.
        public static Subject of(ManualExecution execution) {
            return new Subject(
                    execution.instance(),
                    execution.trace(),
                    Optional.empty(),
                    OptionalInt.empty(),
                    Optional.empty(),
                    execution.interventionsByState());
        }

        /// Returns this subject with the faults that the user has injected into its trace.
        public Subject withFaultsOf(ManualExecution execution) {
            return new Subject(
                    instance,
                    trace,
                    claimName,
                    loopStartIndex,
                    stall,
                    execution.interventionsByState(),
                    suspects);
        }

        public Subject withSuspects(Suspects found) {
            return new Subject(
                    instance,
                    trace,
                    claimName,
                    loopStartIndex,
                    stall,
                    interventions,
                    Optional.of(found));
        }

        /// Returns this subject with the suspects of another, if both have the same trace.
        public Subject withSuspectsOf(Optional<Subject> analysed) {
            return analysed.filter(it -> it.trace.equals(trace))
                    .flatMap(Subject::suspects)
                    .map(this::withSuspects)
                    .orElse(this);
        }

        /// Returns the claim of this trace if it is a safety claim, whose violation can have suspects.
        public Optional<String> safetyClaimName() {
            return claimName
                    .flatMap(instance.model()::claim)
                    .filter(it -> !it.is(Reachable.class) && !ClaimKind.of(it).isLiveness())
                    .map(ClaimType::name);
        }

        /// Returns the host and action of the step that leads to a state.
        public String titleOf(int stateIndex) {
            var step = trace.transitions().get(stateIndex - 1).step();
            return TraceEvent.of(step, instance).describe();
        }

        /// Returns the state at which the loop of a lasso, or the run of a suspected stall, starts.
        public OptionalInt repetitionStart() {
            return loopStartIndex.isEmpty() && stall.isPresent()
                    ? OptionalInt.of(stall.get().start())
                    : loopStartIndex;
        }

        public HostStatus statusOf(HostId host, int stateIndex) {
            var injected =
                    interventions.isEmpty()
                            ? UserInterventions.NONE
                            : interventions.get(stateIndex);
            return HostStatus.of(host, trace.stateAt(stateIndex), injected);
        }
    }

    /// Summarizes a trace, grouped by the field that seems to be its view. Runs model code.
    public static TraceOverview of(Subject subject) {
        return of(subject, Optional.empty());
    }

    /// Summarizes a trace. Runs model code.
    ///
    /// @param groupField the chosen field; if it is not among [#groupFields], nothing is grouped
    public static TraceOverview of(Subject subject, Optional<String> groupField) {
        return new OverviewBuilder(subject, groupField).build();
    }

    public List<Row> keyRows() {
        return rows.stream().filter(Row::isKey).toList();
    }

    /// Returns the rows of the suspects, in the order of the trace.
    public List<Row> suspectRows() {
        return rows.stream().filter(it -> it.suspect.isPresent()).toList();
    }

    /// Returns a text such as `8 of 28 steps`, with the meaning of the marks that the rows have.
    public String describe() {
        int stepCount = rows.size() - 1;
        var steps = TextFormat.formatCount(stepCount, "step");
        return (keyRows().size() == stepCount ? steps : keyRows().size() + " of " + steps)
                + (suspectRows().isEmpty() ? "" : "; * marks a suspect")
                + (rows.stream().anyMatch(Row::hasLoss) ? "; ! marks a removal" : "");
    }
}
