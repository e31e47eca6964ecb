package dev.ironwright.invariants.scenario;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.Stepper;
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
/// var instance = scenario.instance(Loader.load(scenario.model()).model(), Map.of());
/// var replayed = new ScenarioReplayer(instance).follow(scenario);
/// ```
///
/// This class is not thread-safe, and applies no timeout to the model's code.
public final class ScenarioReplayer {

    private final Instance instance;
    private final Stepper stepper;
    private final StepResolver defaultResolver;

    public ScenarioReplayer(Instance instance) {
        this.instance = instance;
        stepper = new Stepper(instance);
        defaultResolver = new StepResolver(instance, stepper);
    }

    /// Replays a scenario to its end, or to the first line that cannot be executed.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException when a step or claim of the model fails
    public ReplayResult follow(Scenario scenario) {
        return HiddenStates.without(followOpenly(scenario));
    }

    /// Like [#follow], but also reveals the states that give away the answers to questions.
    public ReplayResult followOpenly(Scenario scenario) {
        return new ReplayRun(scenario).run();
    }

    /// Returns the correct answer to a question in scenario syntax, unless the replay stops before
    /// it or its path does not exist.
    public Optional<String> solution(Scenario scenario, ReplayResult.Question question) {
        return followOpenly(scenario)
                .trace()
                .filter(trace -> question.position() < trace.length())
                .flatMap(trace ->
                        new Lookup(trace.states().get(question.position()))
                                .text(question.line().place()));
    }

    /// Returns the transition from a state that a step pattern selects.
    ///
    /// @return the transition, or empty unless exactly one matches
    public Optional<Trace.Transition> step(GlobalState state, StepPattern stepPattern) {
        return defaultResolver.choose(state, stepPattern)
                        instanceof StepResolver.Choice.One(var transition)
                ? Optional.of(transition)
                : Optional.empty();
    }

    /// The mutable state of one scenario replay.
    private final class ReplayRun {

        private final Scenario scenario;
        private final Set<String> expectedViolations = new HashSet<>();
        private StepResolver resolver = defaultResolver;
        private AssertionChecker checker =
                new AssertionChecker(instance, stepper, defaultResolver, expectedViolations);
        private final List<ReplayResult.Note> notes = new ArrayList<>();
        private final List<ReplayResult.CheckResult> checks = new ArrayList<>();
        private final List<ReplayResult.Question> questions = new ArrayList<>();
        private final List<ReplayResult.Broken> unexpectedViolations = new ArrayList<>();

        ReplayRun(Scenario scenario) {
            this.scenario = scenario;
        }

        ReplayResult run() {
            var startStates = matchingInitialStates();
            if (startStates.size() != 1) {
                return result(Optional.empty(), Optional.of(startSelectionError(startStates)));
            }
            var trace = new Trace(startStates.getFirst(), List.of());
            int lastStepLine = 1;
            for (var line : scenario.lines()) {
                if (line instanceof Line.Play(var lineNumber, var stepPattern)) {
                    recordViolations(trace, lastStepLine);
                    lastStepLine = lineNumber;
                    switch (resolver.choose(trace.last(), stepPattern)) {
                        case StepResolver.Choice.One(var next) -> trace = trace.then(next);
                        case StepResolver.Choice.None(var reason, var suggestions) -> {
                            var stop =
                                    new ReplayResult.Stop(
                                            stepCount(trace), line, reason, suggestions);
                            return result(Optional.of(trace), Optional.of(stop));
                        }
                    }
                } else {
                    processAnnotation(line, trace);
                }
            }
            recordViolations(trace, lastStepLine);
            return result(Optional.of(trace), Optional.empty());
        }

        private void processAnnotation(Line line, Trace trace) {
            switch (line) {
                case Line.Note note -> notes.add(new ReplayResult.Note(stepCount(trace), note));
                case Line.Check check ->
                        checks.add(
                                new ReplayResult.CheckResult(
                                        stepCount(trace),
                                        check,
                                        checker.failure(check.assertion(), trace)));
                case Line.Ask ask ->
                        questions.add(
                                new ReplayResult.Question(
                                        stepCount(trace),
                                        ask,
                                        new Lookup(trace.last()).answer(ask)));
                case Line.Lift _ -> {
                    var unboundedReplayer = new ScenarioReplayer(LiftedBounds.of(instance));
                    resolver = unboundedReplayer.defaultResolver;
                    checker =
                            new AssertionChecker(
                                    unboundedReplayer.instance,
                                    unboundedReplayer.stepper,
                                    resolver,
                                    expectedViolations);
                }
                case Line.Start _, Line.Play _, Line.Blank _ -> {}
            }
        }

        private void recordViolations(Trace trace, int line) {
            checker.newViolations(trace)
                    .forEach(it ->
                            unexpectedViolations.add(
                                    new ReplayResult.Broken(
                                            stepCount(trace),
                                            line,
                                            it.property(),
                                            checker.text(it))));
        }

        private List<GlobalState> matchingInitialStates() {
            return stepper.initial().stream()
                    .filter(state ->
                            scenario.lines().stream()
                                    .filter(Line.Start.class::isInstance)
                                    .map(Line.Start.class::cast)
                                    .allMatch(s -> s.assertion().failure(state).isEmpty()))
                    .toList();
        }

        private ReplayResult.Stop startSelectionError(List<GlobalState> startStates) {
            var initialStates = stepper.initial();
            var line =
                    scenario.lines().stream()
                            .filter(Line.Start.class::isInstance)
                            .findFirst()
                            .orElseGet(() -> new Line.Blank(1, "the start"));
            return startStates.isEmpty()
                    ? new ReplayResult.Stop(
                            0, line, "no initial state matches the `start:` conditions", List.of())
                    : new ReplayResult.Stop(
                            0,
                            line,
                            "%d of %d initial states match; select one with `start:` lines"
                                    .formatted(startStates.size(), initialStates.size()),
                            new ScenarioWriter(instance).startsOf(startStates));
        }

        private ReplayResult result(Optional<Trace> trace, Optional<ReplayResult.Stop> stop) {
            questions.addAll(unreachedQuestions());
            return new ReplayResult(
                    scenario, trace, notes, checks, questions, unexpectedViolations, stop);
        }

        /// Returns the scenario's `ask:` questions that were not reached because the replay
        /// stopped early.
        private List<ReplayResult.Question> unreachedQuestions() {
            var allQuestions = new ArrayList<ReplayResult.Question>();
            int position = 0;
            for (var line : scenario.lines()) {
                if (line instanceof Line.Play) {
                    position++;
                } else if (line instanceof Line.Ask ask) {
                    allQuestions.add(new ReplayResult.Question(position, ask, AnswerGrade.OPEN));
                }
            }
            return allQuestions.subList(questions.size(), allQuestions.size());
        }
    }

    private static int stepCount(Trace trace) {
        return trace.transitions().size();
    }
}
