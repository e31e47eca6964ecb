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
    private final StepResolver chooser;

    public ScenarioReplayer(Instance instance) {
        this.instance = instance;
        stepper = new Stepper(instance);
        chooser = new StepResolver(instance, stepper);
    }

    /// Follows a scenario until a line is not possible.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException when a step or claim of the model fails
    public ReplayResult follow(Scenario scenario) {
        return HiddenStates.without(followOpenly(scenario));
    }

    /// The same for who may know the answers to its questions: all states are told.
    public ReplayResult followOpenly(Scenario scenario) {
        return new Walk(scenario).all();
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

    /// One step from a state, as a line of a scenario says it.
    ///
    /// @return empty when it says none or several
    public Optional<Trace.Transition> step(GlobalState state, StepPattern move) {
        return chooser.choose(state, move) instanceof StepResolver.Choice.One(var transition)
                ? Optional.of(transition)
                : Optional.empty();
    }

    /// The mutable state of one scenario replay.
    private final class Walk {

        private final Scenario scenario;
        private final Set<String> announced = new HashSet<>();
        private StepResolver resolver = chooser;
        private AssertionChecker watch =
                new AssertionChecker(instance, stepper, chooser, announced);
        private final List<ReplayResult.Told> notes = new ArrayList<>();
        private final List<ReplayResult.Asked> checks = new ArrayList<>();
        private final List<ReplayResult.Question> questions = new ArrayList<>();
        private final List<ReplayResult.Broken> broken = new ArrayList<>();

        Walk(Scenario scenario) {
            this.scenario = scenario;
        }

        ReplayResult all() {
            var starts = starts();
            if (starts.size() != 1) {
                return ended(Optional.empty(), Optional.of(unclear(starts)));
            }
            var trace = new Trace(starts.getFirst(), List.of());
            int number = 1;
            for (var line : scenario.lines()) {
                if (line instanceof Line.Play(var at, var move)) {
                    look(trace, number);
                    number = at;
                    switch (resolver.choose(trace.last(), move)) {
                        case StepResolver.Choice.One(var next) -> trace = trace.then(next);
                        case StepResolver.Choice.None(var why, var instead) -> {
                            var stop = new ReplayResult.Stop(steps(trace), line, why, instead);
                            return ended(Optional.of(trace), Optional.of(stop));
                        }
                    }
                } else {
                    tell(line, trace);
                }
            }
            look(trace, number);
            return ended(Optional.of(trace), Optional.empty());
        }

        private void tell(Line line, Trace trace) {
            switch (line) {
                case Line.Note note -> notes.add(new ReplayResult.Told(steps(trace), note));
                case Line.Check check ->
                        checks.add(
                                new ReplayResult.Asked(
                                        steps(trace),
                                        check,
                                        watch.failure(check.assertion(), trace)));
                case Line.Ask ask ->
                        questions.add(
                                new ReplayResult.Question(
                                        steps(trace), ask, new Lookup(trace.last()).answer(ask)));
                case Line.Lift _ -> {
                    var lifted = new ScenarioReplayer(LiftedBounds.of(instance));
                    resolver = lifted.chooser;
                    watch =
                            new AssertionChecker(
                                    lifted.instance, lifted.stepper, resolver, announced);
                }
                case Line.Start _, Line.Play _, Line.Blank _ -> {}
            }
        }

        private void look(Trace trace, int line) {
            watch.unannounced(trace)
                    .forEach(it ->
                            broken.add(
                                    new ReplayResult.Broken(
                                            steps(trace), line, it.property(), watch.text(it))));
        }

        private List<GlobalState> starts() {
            return stepper.initial().stream()
                    .filter(state ->
                            scenario.lines().stream()
                                    .filter(Line.Start.class::isInstance)
                                    .map(Line.Start.class::cast)
                                    .allMatch(s -> s.assertion().failure(state).isEmpty()))
                    .toList();
        }

        private ReplayResult.Stop unclear(List<GlobalState> starts) {
            var all = stepper.initial();
            var line =
                    scenario.lines().stream()
                            .filter(Line.Start.class::isInstance)
                            .findFirst()
                            .orElseGet(() -> new Line.Blank(1, "the start"));
            return starts.isEmpty()
                    ? new ReplayResult.Stop(
                            0, line, "no initial state matches the `start:` conditions", List.of())
                    : new ReplayResult.Stop(
                            0,
                            line,
                            "%d of %d initial states match; select one with `start:` lines"
                                    .formatted(starts.size(), all.size()),
                            new ScenarioWriter(instance).startsOf(starts));
        }

        private ReplayResult ended(Optional<Trace> trace, Optional<ReplayResult.Stop> stop) {
            questions.addAll(unasked());
            return new ReplayResult(scenario, trace, notes, checks, questions, broken, stop);
        }

        /// The questions behind the line at which it stopped.
        private List<ReplayResult.Question> unasked() {
            var all = new ArrayList<ReplayResult.Question>();
            int position = 0;
            for (var line : scenario.lines()) {
                if (line instanceof Line.Play) {
                    position++;
                } else if (line instanceof Line.Ask ask) {
                    all.add(new ReplayResult.Question(position, ask, AnswerGrade.OPEN));
                }
            }
            return all.subList(questions.size(), all.size());
        }
    }

    private static int steps(Trace trace) {
        return trace.transitions().size();
    }
}
