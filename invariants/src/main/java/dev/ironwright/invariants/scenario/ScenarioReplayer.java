package dev.ironwright.invariants.scenario;

import com.google.common.base.Splitter;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Executes the steps of a scenario against a model and evaluates its assertions.
///
/// ```java
/// var scenario = Scenario.parse("duelling.scenario", text);
/// var model = Loader.load(scenario.modelName()).model();
/// var instance = scenario.instantiate(model, Map.of());
/// var replayed = new ScenarioReplayer(instance).replay(scenario);
/// ```
///
/// This class is not thread-safe, and applies no timeout to the model's code.
public final class ScenarioReplayer {

    private final Instance modelInstance;
    private final SuccessorGenerator stepper;
    private final StepPatternResolver defaultResolver;

    public ScenarioReplayer(Instance modelInstance) {
        this(modelInstance, new SuccessorGenerator(modelInstance));
    }

    private ScenarioReplayer(Instance modelInstance, SuccessorGenerator stepper) {
        this.modelInstance = modelInstance;
        this.stepper = stepper;
        defaultResolver = new StepPatternResolver(modelInstance, stepper);
    }

    /// Replays a scenario to its end, or to the first line that cannot be executed.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException when a step or claim of the model
    ///     fails
    public ReplayResult replay(Scenario scenario) {
        return AnswerSpoilerFilter.withoutRevealingStates(replayRevealingAnswers(scenario));
    }

    /// Like [#replay], but also reveals the states that give away the answers to questions.
    public ReplayResult replayRevealingAnswers(Scenario scenario) {
        var partitions = scenario.lines().stream().flatMap(it -> partitionOf(it).stream());
        var replayer =
                SuccessorGenerator.withPartitions(modelInstance, partitions)
                        .map(it -> new ScenarioReplayer(modelInstance, it))
                        .orElse(this);
        return replayer.new ReplayRun(scenario).run();
    }

    /// Returns the host names in each group of the partition that a line mentions, if any.
    private static Optional<List<List<String>>> partitionOf(ScenarioLine line) {
        var pattern =
                switch (line) {
                    case ScenarioLine.StepLine it -> it.stepPattern();
                    case ScenarioLine.CheckLine(var _, Assertion.StepEnabled it) ->
                            it.stepPattern();
                    case ScenarioLine.CheckLine(var _, Assertion.StepDisabled it) ->
                            it.stepPattern();
                    default -> null;
                };
        return pattern instanceof StepPattern.EnvironmentEvent event
                        && event.keyword().equals("partition")
                ? Optional.of(
                        Splitter.on(" | ")
                                .splitToStream(event.affectedHosts())
                                .map(Splitter.on(' ')::splitToList)
                                .toList())
                : Optional.empty();
    }

    /// Returns the transition from a state that a step pattern selects.
    ///
    /// @return the transition, or empty unless exactly one matches
    public Optional<Trace.Transition> selectTransition(GlobalState state, StepPattern stepPattern) {
        return defaultResolver.resolve(state, stepPattern)
                        instanceof StepPatternResolver.StepResolution.UniqueMatch(var transition)
                ? Optional.of(transition)
                : Optional.empty();
    }

    /// The mutable state of one scenario replay.
    private final class ReplayRun {

        private final Scenario scenario;
        private final Set<String> expectedViolatedClaims = new HashSet<>();
        private StepPatternResolver stepResolver = defaultResolver;
        private AssertionChecker assertionChecker =
                new AssertionChecker(
                        modelInstance, stepper, defaultResolver, expectedViolatedClaims);
        private final List<ReplayResult.PositionedNote> notes = new ArrayList<>();
        private final List<ReplayResult.CheckResult> checkResults = new ArrayList<>();
        private final List<ReplayResult.GradedQuestion> questions = new ArrayList<>();
        private final List<ReplayResult.UnexpectedViolation> unexpectedViolations =
                new ArrayList<>();

        ReplayRun(Scenario scenario) {
            this.scenario = scenario;
        }

        ReplayResult run() {
            var startStates = matchingInitialStates();
            var invalidStart = findInvalidStartLine(startStates);
            if (invalidStart.isPresent()) {
                return buildResult(Optional.empty(), invalidStart);
            }
            if (startStates.size() != 1) {
                return buildResult(Optional.empty(), Optional.of(startSelectionError(startStates)));
            }
            var trace = new Trace(startStates.getFirst(), List.of());
            int lastStepLineNumber = 1;
            for (var line : scenario.lines()) {
                if (line instanceof ScenarioLine.StepLine(var lineNumber, var stepPattern)) {
                    recordViolations(trace, lastStepLineNumber);
                    lastStepLineNumber = lineNumber;
                    switch (stepResolver.resolve(trace.last(), stepPattern)) {
                        case StepPatternResolver.StepResolution.UniqueMatch(var nextTransition) ->
                                trace = trace.then(nextTransition);
                        case StepPatternResolver.StepResolution.NoUniqueMatch(
                                        var reason,
                                        var suggestions) -> {
                            var earlyStop =
                                    new ReplayResult.EarlyStop(
                                            stepCount(trace), line, reason, suggestions);
                            return buildResult(Optional.of(trace), Optional.of(earlyStop));
                        }
                    }
                } else {
                    processNonStepLine(line, trace);
                }
            }
            recordViolations(trace, lastStepLineNumber);
            return buildResult(Optional.of(trace), Optional.empty());
        }

        private void processNonStepLine(ScenarioLine line, Trace trace) {
            switch (line) {
                case ScenarioLine.NoteLine noteLine ->
                        notes.add(new ReplayResult.PositionedNote(stepCount(trace), noteLine));
                case ScenarioLine.CheckLine checkLine ->
                        checkResults.add(
                                new ReplayResult.CheckResult(
                                        stepCount(trace),
                                        checkLine,
                                        assertionChecker.failureMessage(
                                                checkLine.assertion(), trace)));
                case ScenarioLine.QuestionLine questionLine ->
                        questions.add(
                                new ReplayResult.GradedQuestion(
                                        stepCount(trace),
                                        questionLine,
                                        new StatePathResolver(trace.last())
                                                .gradeAnswer(questionLine)));
                case ScenarioLine.LiftBoundsLine _ -> {
                    var unboundedReplayer =
                            new ScenarioReplayer(BoundLifter.liftBounds(modelInstance));
                    stepResolver = unboundedReplayer.defaultResolver;
                    assertionChecker =
                            new AssertionChecker(
                                    unboundedReplayer.modelInstance,
                                    unboundedReplayer.stepper,
                                    stepResolver,
                                    expectedViolatedClaims);
                }
                case ScenarioLine.StartLine _,
                        ScenarioLine.StepLine _,
                        ScenarioLine.BlankOrComment _ -> {}
            }
        }

        private void recordViolations(Trace trace, int lineNumber) {
            assertionChecker
                    .newViolations(trace)
                    .forEach(it ->
                            unexpectedViolations.add(
                                    new ReplayResult.UnexpectedViolation(
                                            stepCount(trace),
                                            lineNumber,
                                            it.property(),
                                            assertionChecker.describeViolation(it))));
        }

        private List<GlobalState> matchingInitialStates() {
            var conditions =
                    new Assertion.Conjunction(
                            scenario.lines().stream()
                                    .filter(ScenarioLine.StartLine.class::isInstance)
                                    .map(it -> ((ScenarioLine.StartLine) it).assertion())
                                    .toList());
            var matches =
                    stepper.initialCandidates(it -> InitialParts.maySatisfy(it, conditions))
                            .filter(it -> conditions.failureMessage(it).isEmpty());
            return (stepper.initialChoices().areMany() ? matches.distinct().limit(2) : matches)
                    .toList();
        }

        private Optional<ReplayResult.EarlyStop> findInvalidStartLine(List<GlobalState> matches) {
            for (var line : scenario.lines()) {
                if (line instanceof ScenarioLine.StartLine start) {
                    var problem =
                            matches.stream()
                                    .findFirst()
                                    .or(() -> stepper.initialCandidates(_ -> true).findFirst())
                                    .flatMap(it ->
                                            stepResolver
                                                    .conditions()
                                                    .findProblem(start.assertion(), it));
                    if (problem.isPresent()) {
                        return problem.map(
                                it -> new ReplayResult.EarlyStop(0, line, it, List.of()));
                    }
                }
            }
            return Optional.empty();
        }

        private ReplayResult.EarlyStop startSelectionError(List<GlobalState> startStates) {
            var count =
                    stepper.initialChoices().areMany()
                            ? "several"
                            : startStates.size() + " of " + stepper.initialStates().size();
            var line =
                    scenario.lines().stream()
                            .filter(ScenarioLine.StartLine.class::isInstance)
                            .findFirst()
                            .orElseGet(() -> new ScenarioLine.BlankOrComment(1, "the start"));
            return startStates.isEmpty()
                    ? new ReplayResult.EarlyStop(
                            0, line, "no initial state matches the `start:` conditions", List.of())
                    : new ReplayResult.EarlyStop(
                            0,
                            line,
                            count + " initial states match; select one with `start:` lines",
                            new ScenarioWriter(modelInstance).startLinesFor(startStates));
        }

        private ReplayResult buildResult(
                Optional<Trace> trace, Optional<ReplayResult.EarlyStop> earlyStop) {
            questions.addAll(unreachedQuestions());
            return new ReplayResult(
                    scenario,
                    trace,
                    notes,
                    checkResults,
                    questions,
                    unexpectedViolations,
                    earlyStop);
        }

        /// Returns the scenario's `ask:` questions that were not reached because the replay
        /// stopped early.
        private List<ReplayResult.GradedQuestion> unreachedQuestions() {
            var allQuestions = new ArrayList<ReplayResult.GradedQuestion>();
            int stepCount = 0;
            for (var line : scenario.lines()) {
                if (line instanceof ScenarioLine.StepLine) {
                    stepCount++;
                } else if (line instanceof ScenarioLine.QuestionLine questionLine) {
                    allQuestions.add(
                            new ReplayResult.GradedQuestion(
                                    stepCount, questionLine, AnswerGrade.OPEN));
                }
            }
            return allQuestions.subList(questions.size(), allQuestions.size());
        }
    }

    private static int stepCount(Trace trace) {
        return trace.transitions().size();
    }
}
