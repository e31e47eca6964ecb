package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.diagrams.machine.StateMachine;
import dev.ironwright.diagrams.machine.StateMachineExtractor;
import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace.Transition;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.model.Instance;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

class StatesTest {

    /// The oracle enumerates every global state and collects each host's transitions.
    @Tag("integration")
    @ParameterizedTest
    @CsvSource({
        "two-phase-commit, resourceManagers=2",
        "alternating-bit, ''",
        "peterson, ''",
        "lock, ''",
        "log-shipping, ''",
        "die-hard, ''",
        "leader-vote, voters=1"
    })
    void stateMachineDiagramHasExactlyTheReachableTransitions(String model, String setting) {
        var bound = setting.split("=", 2);
        var settings = setting.isEmpty() ? Map.<String, String>of() : Map.of(bound[0], bound[1]);
        var instance =
                Loader.load(model).model().claiming(List.of()).within(settings, Optional.empty());
        var plan = Plan.DEFAULT.withSymmetry(Plan.Symmetry.OFF).withDeadlock(false);
        var report = Checker.check(instance, plan, new Control(), _ -> {});
        var machines = StateMachineExtractor.of(report);
        var states = report.census().distinct();
        var subjects = machines.subjectNames();
        assertEquals(
                states <= StateMachineExtractor.MAX_SYSTEM_STATES,
                subjects.contains(StateMachineExtractor.SYSTEM_SUBJECT));
        for (var subject : subjects) {
            var machine = machines.buildMachine(subject, machines.fieldNamesOf(subject));
            assertEquals(
                    reachableTransitions(instance, machine), diagramTransitions(machine), subject);
        }
    }

    private static Set<String> diagramTransitions(StateMachine machine) {
        var transitions = new TreeSet<String>();
        for (int i = 0; i < machine.nodes().size(); i++) {
            int node = i;
            machine.nodes()
                    .get(i)
                    .selfLoopLabels()
                    .forEach(step -> transitions.add(node + " " + step.actionName() + " " + node));
        }
        machine.edges()
                .forEach(edge ->
                        edge.transitionLabels()
                                .forEach(step ->
                                        transitions.add(
                                                edge.sourceNodeIndex()
                                                        + " "
                                                        + step.actionName()
                                                        + " "
                                                        + edge.targetNodeIndex())));
        return transitions;
    }

    private static Set<String> reachableTransitions(Instance instance, StateMachine machine) {
        var stepper = new SuccessorGenerator(instance);
        var claims = new StateClaims(instance);
        var seen = new HashSet<>(stepper.initialStates());
        var next = new ArrayDeque<>(seen);
        var transitions = new TreeSet<String>();
        while (!next.isEmpty()) {
            var state = next.poll();
            for (var transition : stepper.successors(state)) {
                boolean withinConstraints = claims.admits(transition.after());
                // Host states are also recorded for global states that a constraint prunes.
                if (withinConstraints
                        || !machine.subjectName().equals(StateMachineExtractor.SYSTEM_SUBJECT)) {
                    add(machine, state, transition, transitions);
                }
                if (withinConstraints && seen.add(transition.after())) {
                    next.add(transition.after());
                }
            }
        }
        return transitions;
    }

    private static void add(
            StateMachine machine, GlobalState state, Transition transition, Set<String> to) {
        if (machine.subjectName().equals(StateMachineExtractor.SYSTEM_SUBJECT)) {
            to.add(
                    "%d %s %d"
                            .formatted(
                                    machine.nodeIndexOf(state),
                                    name(transition.step()),
                                    machine.nodeIndexOf(transition.after())));
            return;
        }
        switch (transition.step()) {
            case Step.Taken(var host, var action, var _, var _) -> {
                if (List.of(host.role(), host.toString()).contains(machine.subjectName())) {
                    var name = action.getClass().getSimpleName();
                    to.add(local(machine, state, transition, host, name));
                } else if (machine.subjectName().equals("shared")
                        && !state.shared().equals(transition.after().shared())) {
                    to.add(shared(machine, state, transition, action));
                }
            }
            case Step.Shared(var action) -> {
                if (machine.subjectName().equals("shared")) {
                    to.add(shared(machine, state, transition, action));
                }
            }
            case Step.Crash(var host) -> {
                if (List.of(host.role(), host.toString()).contains(machine.subjectName())) {
                    to.add(local(machine, state, transition, host, "crashes"));
                }
            }
            case Step.Environmental _ -> {}
        }
    }

    private static String name(Step step) {
        return switch (step) {
            case Step.Taken(var host, var action, var _, var _) ->
                    host + " " + action.getClass().getSimpleName();
            case Step.Shared(var action) -> action.getClass().getSimpleName();
            case Step.Environmental environmental -> environmental.words();
        };
    }

    private static String local(
            StateMachine machine,
            GlobalState state,
            Transition transition,
            HostId host,
            String name) {
        int hostIndex = state.hosts().stream().map(it -> it.id()).toList().indexOf(host);
        return machine.nodeIndexOf(state.hosts().get(hostIndex).state())
                + " "
                + name
                + " "
                + machine.nodeIndexOf(transition.after().hosts().get(hostIndex).state());
    }

    private static String shared(
            StateMachine machine, GlobalState state, Transition transition, Object action) {
        return machine.nodeIndexOf(state.shared().orElseThrow())
                + " "
                + action.getClass().getSimpleName()
                + " "
                + machine.nodeIndexOf(transition.after().shared().orElseThrow());
    }

    @Test
    void raftServerDiagramHasFollowerCandidateAndLeader(@TempDir Path folder) throws IOException {
        var file = folder.resolve("raft.mmd");
        var run =
                Run.of(
                        "states",
                        "raft",
                        "--set",
                        "entries=0",
                        "--format",
                        "json",
                        "--save-as",
                        file.toString());
        assertEquals(0, run.exit(), run.err());
        var json = run.json();
        assertEquals("[\"part\"]", json.get("fields").toString());
        assertEquals(3, json.getAsJsonArray("nodes").size());
        assertTrue(json.get("complete").getAsBoolean());
        var text = Files.readString(file);
        assertTrue(text.contains("state \"FOLLOWER\" as s0\n"), text);
        assertTrue(text.contains("[*] --> s0\n"), text);
        assertTrue(text.contains("s1 --> s2 : BecomeLeader on VoteGranted\n"), text);
    }

    /// Each distinct state is a node, labelled only with the fields that vary.
    @Test
    void globalStatesAreExportedAsAGraph(@TempDir Path folder) throws IOException {
        var file = folder.resolve("lock.puml");
        var run =
                Run.of(
                        "states",
                        "lock",
                        "--host",
                        "system",
                        "--format",
                        "json",
                        "--save-as",
                        "" + file);
        assertEquals(0, run.exit(), run.err());
        assertEquals("[\"host0\",\"host1\",\"host2\"]", run.json().get("fields").toString());
        assertEquals(11, run.json().getAsJsonArray("nodes").size());
        assertTrue(Files.readString(file).contains("s0 --> s1 : host0 Grant\n"));
        var oversizedRun = Run.of("states", "paxos", "--host", "system", "--max-states", "5000");
        assertEquals(151, oversizedRun.exit());
        assertTrue(
                oversizedRun.unwrappedErr().contains("too many states for a state diagram"),
                oversizedRun.err());
    }

    /// A depth limit truncates the graph, but exceeding the state limit is an error.
    @Test
    void depthLimitTruncatesTheGraphButStateLimitIsAnError() {
        var system = List.of("--host", "system", "--format", "json");
        var levels = Run.of(concatArguments(system, "states", "lock", "--max-depth", "3"));
        assertEquals(3, levels.json().getAsJsonArray("nodes").size(), levels.err());
        assertEquals(78, levels.exit(), levels.err());
        var oversizedRun =
                Run.of(concatArguments(system, "states", "paxos", "--max-states", "100"));
        assertEquals(151, oversizedRun.exit(), oversizedRun.err());
        assertTrue(
                oversizedRun.unwrappedErr().contains("too many states for a state diagram"),
                oversizedRun.err());
    }

    private static String[] concatArguments(List<String> extraArguments, String... options) {
        return Stream.concat(Stream.of(options), extraArguments.stream()).toArray(String[]::new);
    }

    @Test
    void unknownHostOrFieldIsNamedInTheError() {
        var host = Run.of("states", "lock", "--host", "server");
        assertEquals(151, host.exit());
        assertTrue(
                host.unwrappedErr().contains("one of host, host0, host1, host2, system"),
                host.err());
        var field = Run.of("states", "lock", "--fields", "held,term");
        assertEquals(151, field.exit());
        assertTrue(field.unwrappedErr().contains("one of held, epoch"), field.err());
    }
}
