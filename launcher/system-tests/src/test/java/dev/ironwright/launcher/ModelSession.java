package dev.ironwright.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;

import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.testing.Seeds;
import dev.ironwright.workbench.notices.NoticesViewModel;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.Settings;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.session.WorkbenchViewModel;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Runs command lines on one model, in this process.
///
/// In a command line, `MODEL` is the model, `TIME` is a time limit that outlasts loading, and
/// `@NAME` is a file in the session's folder. The files `walk.itf.json` and `walk.scenario` contain
/// a random execution.
final class ModelSession {
    private static final int WALK_STEPS = 10;

    /// `-Dtests.millis=N` changes the time for which the commands with a time limit work.
    private static final Duration WORKING_TIME =
            Duration.ofMillis(Integer.getInteger("tests.millis", 500));

    private static final Duration MAX_TIME = Duration.ofMinutes(1);

    /// Matches the output of `run` once its servers have started, and captures their folder.
    private static final Pattern SERVERS_STARTED =
            Pattern.compile("on this machine, in ([^\\r\\n]+)\\R.*quit\\s+\\S", Pattern.DOTALL);

    private static final Pattern WALK_VIOLATION =
            Pattern.compile("walk\\.scenario:(\\d+): claim (\\w+) is violated");

    private final String model;
    private final Path folder;
    private final Set<String> declaredViolations = new HashSet<>();
    private Duration timeLimit;
    private Optional<Run> clusterStatus = Optional.empty();

    ModelSession(String model, Path folder) throws IOException {
        this.model = model;
        this.folder = folder;
        var start = Instant.now();
        var loadedModel =
                new ModelChoice(model, Map.of(), Map.of(), List.of(), Optional.empty(), List.of())
                        .load();
        timeLimit = Duration.between(start, Instant.now()).plus(WORKING_TIME);
        var walk = randomWalk(new SuccessorGenerator(loadedModel.instance()));
        Files.writeString(
                folder.resolve("walk.itf.json"),
                loadedModel.toItfTrace(walk, "walk", Optional.empty()).toString());
        Files.writeString(
                folder.resolve("walk.scenario"),
                Scenario.fromTrace("A random walk", "", model, loadedModel.instance(), walk)
                        .toText());
    }

    private static Trace randomWalk(SuccessorGenerator generator) {
        var random = Seeds.random(1);
        var initialStates = generator.initialStates();
        var initialState = initialStates.get(random.nextInt(initialStates.size()));
        var transitions = new ArrayList<Trace.Transition>();
        var successors = generator.successors(initialState);
        while (!successors.isEmpty() && transitions.size() < WALK_STEPS) {
            transitions.add(successors.get(random.nextInt(successors.size())));
            successors = generator.successors(transitions.getLast().after());
        }
        return new Trace(initialState, transitions);
    }

    boolean hasRunServers() {
        return clusterStatus.isPresent();
    }

    /// Runs a command line. `cluster` needs servers, so it runs while `run` shows their status.
    Run run(String commandLine) throws IOException {
        if (commandLine.startsWith("run ")) {
            return runServers(arguments(commandLine));
        }
        if (commandLine.startsWith("window ")) {
            return searchInWindow();
        }
        if (commandLine.startsWith("cluster ")) {
            return clusterStatus.orElseGet(() -> status(folder));
        }
        var run = Run.of(arguments(commandLine));
        if (run.unwrappedErr().contains("before the model was loaded")
                && timeLimit.compareTo(MAX_TIME) < 0) {
            timeLimit = timeLimit.multipliedBy(2);
            return run(commandLine);
        }
        var violation = WALK_VIOLATION.matcher(run.out());
        return violation.find()
                        && declareViolation(
                                Integer.parseInt(violation.group(1)), violation.group(2))
                ? run(commandLine)
                : run;
    }

    /// Asserts a violation that the walk passes through, so that its replay continues. Returns
    /// false if the scenario already does.
    private boolean declareViolation(int lineNumber, String claimName) throws IOException {
        var file = folder.resolve("walk.scenario");
        var lines = new ArrayList<>(Files.readAllLines(file));
        lines.add(lineNumber, "check: violates " + claimName);
        Files.write(file, lines);
        return declaredViolations.add(lineNumber + claimName);
    }

    private String[] arguments(String commandLine) {
        return Splitter.on(' ')
                .splitToStream(commandLine)
                .map(word ->
                        switch (word) {
                            case "MODEL" -> model;
                            case "TIME" -> timeLimit.toMillis() + "ms";
                            default ->
                                    word.startsWith("@")
                                            ? folder.resolve(word.substring(1)).toString()
                                            : word;
                        })
                .toArray(String[]::new);
    }

    /// Opens and checks the model through the GUI's view models, and returns the verdict or
    /// any error notices in the form of a command's result. No window is opened, because
    /// JavaFX can start only once in a process.
    private Run searchInWindow() {
        var notices = new NoticesViewModel();
        var threads = new Threads(Runnable::run, Runnable::run, notices::reportError);
        var window =
                new WorkbenchViewModel(
                        BackendServices.production(), Settings.inMemory(), threads, notices);
        window.open(model);
        window.form().options().maxStatesProperty().set("200");
        window.startSearch();
        var state = window.searchRun().stateProperty().get();
        var exitCode =
                state instanceof RunState.Finished finished && notices.notices().isEmpty()
                        ? ExitCode.of(finished.report().verdict())
                        : ExitCode.SYSTEM;
        return new Run(
                exitCode.number(), state.getClass().getSimpleName(), notices.notices().toString());
    }

    private Run runServers(String[] arguments) {
        var err = new ByteArrayOutputStream();
        var out =
                new ByteArrayOutputStream() {
                    @Override
                    public void flush() {
                        var started = SERVERS_STARTED.matcher(toString(UTF_8));
                        if (clusterStatus.isEmpty() && started.find()) {
                            clusterStatus = Optional.of(awaitHealth(Path.of(started.group(1))));
                        }
                    }
                };
        int exit =
                Main.run(
                        arguments,
                        new PrintStream(out, true, UTF_8),
                        new PrintStream(err, true, UTF_8));
        return new Run(exit, out.toString(UTF_8), err.toString(UTF_8));
    }

    /// Repeats `cluster status` until the servers have connected to each other.
    private Run awaitHealth(Path clusterFolder) {
        var deadline = Instant.now().plus(MAX_TIME);
        var status = status(clusterFolder);
        while (status.exit() != 0 && Instant.now().isBefore(deadline)) {
            status = status(clusterFolder);
        }
        return status;
    }

    private Run status(Path clusterFolder) {
        var configuration = clusterFolder.resolve("cluster.conf").toString();
        return Run.of("cluster", model, "status", "--config", configuration);
    }
}
