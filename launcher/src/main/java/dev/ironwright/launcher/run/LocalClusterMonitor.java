package dev.ironwright.launcher.run;

import com.google.common.base.Splitter;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;

import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.console.ProcessEnvironment;
import dev.ironwright.runtime.ActionTimer;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.ServerProcesses;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;

/// Shows the status of local servers every second, and executes commands that the user types.
public final class LocalClusterMonitor {

    /// Without a client, the run ends after this many seconds with no state change.
    private static final int IDLE_EXIT_SECONDS = 3;

    private static final int MAX_LINE_WIDTH = 150;
    private static final String QUIT_COMMAND = "quit";
    private static final String STARTING_STATUS = "is starting";
    private static final String REQUEST_COMMAND_PREFIX = "ask ";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /// Ends each warning about a faulty state machine in a server's log.
    private static final String MACHINE_ADVICE = "\"Correcting a state machine\" in the manual.";

    private final ServerProcesses servers;
    private final StatusDisplay screen;
    private final Set<HostName> killedServers = new HashSet<>();
    private final Set<HostName> leaders = new HashSet<>();
    private final BlockingDeque<String> pendingCommands = new LinkedBlockingDeque<>();
    private Optional<LoadGenerator> loadGenerator = Optional.empty();
    private long longestTimerSeconds;
    private boolean hasWarnedOfMachine;
    private volatile boolean hasInputEnded;

    public LocalClusterMonitor(ServerProcesses servers, Console console) {
        this.servers = servers;
        this.screen = new StatusDisplay(console);
    }

    /// Asks [#watchServers] to return. Thread-safe.
    public void stop() {
        pendingCommands.addFirst(QUIT_COMMAND);
    }

    /// Queues a command that the user typed. Thread-safe.
    public void submitCommand(String line) {
        pendingCommands.add(line.strip());
    }

    /// Notes that no further command can be typed. Thread-safe.
    public void onEndOfInput() {
        hasInputEnded = true;
    }

    /// Shows throughput and latency while a client sends requests.
    ///
    /// @param request the request that the client repeats
    ///
    /// @param maxTime the time limit, if any
    public void watchUnderLoad(HostCode hostCode, String request, Optional<Duration> maxTime)
            throws IOException, InterruptedException {
        var requestBytes = request.getBytes(StandardCharsets.UTF_8);
        try (var generator = new LoadGenerator(hostCode, servers.configuration(), requestBytes)) {
            loadGenerator = Optional.of(generator);
            watchServers(
                    maxTime,
                    elapsedSeconds ->
                            Optional.of(
                                    formatLoadStatus(
                                            elapsedSeconds, generator.takeIntervalStats())));
        }
    }

    /// Shows the servers' states until they stop changing. Servers with timers react to a
    /// failure, so they keep running for the time limit, or while commands can be typed.
    ///
    /// @param maxTime the time limit, if any
    public void watchServers(List<ActionTimer> timers, Optional<Duration> maxTime)
            throws InterruptedException {
        longestTimerSeconds =
                timers.stream()
                        .mapToLong(timer -> Math.ceilDiv(2 * timer.millis(), 1000))
                        .max()
                        .orElse(0);
        watchServers(maxTime, _ -> Optional.empty());
    }

    /// Supplies the status line for each second, or nothing to show the server states instead.
    @FunctionalInterface
    private interface StatusLine {
        Optional<String> textAt(long elapsedSeconds);
    }

    private void watchServers(Optional<Duration> maxTime, StatusLine statusLine)
            throws InterruptedException {
        if (!awaitStart()) {
            return;
        }
        // Discard the latencies measured during start-up.
        loadGenerator.ifPresent(LoadGenerator::takeIntervalStats);
        long startNanos = System.nanoTime();
        var previousStates = Map.<HostName, String>of();
        var printedStates = previousStates;
        int idleSeconds = 0;
        for (long elapsedSeconds = 1; ; elapsedSeconds++) {
            if (!executeCommandsUntil(startNanos + TimeUnit.SECONDS.toNanos(elapsedSeconds))) {
                return;
            }
            warnOfFaultyMachine();
            var statesByServer = new LinkedHashMap<HostName, String>();
            servers.configuration()
                    .servers()
                    .forEach(hostName -> statesByServer.put(hostName, serverStateText(hostName)));
            var lines = new ArrayList<String>();
            var statusText = statusLine.textAt(elapsedSeconds);
            statusText.ifPresentOrElse(
                    lines::add,
                    () ->
                            statesByServer.forEach((server, state) ->
                                    lines.add("  %-12s %s".formatted(server, state))));
            idleSeconds =
                    statesByServer.equals(previousStates)
                                    && !statesByServer.containsValue(STARTING_STATUS)
                            ? idleSeconds + 1
                            : 0;
            previousStates = statesByServer;
            if (!statesByServer.equals(printedStates) || statusText.isPresent()) {
                printedStates = statesByServer;
                screen.showStatusLines(lines);
            }
            boolean awaitsFailures =
                    longestTimerSeconds > 0 && (maxTime.isPresent() || !hasInputEnded);
            if (statusText.isEmpty()
                    && !awaitsFailures
                    && idleSeconds >= IDLE_EXIT_SECONDS + longestTimerSeconds) {
                screen.printPermanentLine(
                        "Exiting because the servers' states have stopped changing.");
                return;
            }
            if (maxTime.isPresent() && System.nanoTime() - startNanos >= maxTime.get().toNanos()) {
                return;
            }
        }
    }

    /// Repeats the first such warning of any server, because their logs are not shown.
    private void warnOfFaultyMachine() {
        for (var server : servers.configuration().servers()) {
            try {
                for (var line : servers.lastLines(server, Integer.MAX_VALUE)) {
                    if (!hasWarnedOfMachine && line.endsWith(MACHINE_ADVICE)) {
                        hasWarnedOfMachine = true;
                        screen.printPermanentLine(line);
                    }
                }
            } catch (IOException _) {
                // The log is read again in a second.
            }
        }
    }

    /// Waits until every server has started or exited. Returns false if the user quits first.
    private boolean awaitStart() throws InterruptedException {
        while (servers.configuration().servers().stream()
                .anyMatch(server -> serverStateText(server).equals(STARTING_STATUS))) {
            // Other commands wait, because a piped request would time out on a slow computer.
            if (QUIT_COMMAND.equals(pendingCommands.peek())) {
                return false;
            }
            Thread.sleep(POLL_INTERVAL);
        }
        return true;
    }

    /// Executes the user's commands until a `System.nanoTime()` deadline. Returns false if the
    /// user quits.
    private boolean executeCommandsUntil(long deadlineNanos) throws InterruptedException {
        while (true) {
            var command =
                    pendingCommands.poll(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (command == null) {
                return true;
            }
            if (command.equals(QUIT_COMMAND)) {
                return false;
            }
            screen.onCursorMoved();
            screen.printPermanentLine(executeCommand(command));
        }
    }

    private String executeCommand(String command) throws InterruptedException {
        if (command.startsWith(REQUEST_COMMAND_PREFIX) && loadGenerator.isPresent()) {
            return loadGenerator
                    .get()
                    .sendExtraRequest(command.substring(REQUEST_COMMAND_PREFIX.length()).strip());
        }
        var tokens = Splitter.on(' ').omitEmptyStrings().splitToList(command);
        var server = tokens.size() == 2 ? findServer(tokens.get(1)) : Optional.<HostName>empty();
        if (server.isEmpty()) {
            return "Type stop %1$s, start %1$s, %2$squit."
                    .formatted(
                            servers.configuration().servers().getLast(),
                            loadGenerator.isPresent() ? "ask REQUEST, or " : "or ");
        }
        switch (tokens.getFirst()) {
            case "stop" -> {
                killedServers.add(server.get());
                servers.kill(server.get());
            }
            case "start" -> {
                killedServers.remove(server.get());
                try {
                    servers.start(server.get());
                } catch (IOException e) {
                    return server.get() + " cannot be started: " + e.getMessage();
                }
            }
            default -> {
                return "Expected stop or start before the server name, but found: "
                        + tokens.getFirst();
            }
        }
        return server.get() + (tokens.getFirst().equals("stop") ? " was killed." : " is starting.");
    }

    /// Finds a server by its name or by its index in the configuration.
    private Optional<HostName> findServer(String nameOrIndex) {
        var hostNames = servers.configuration().servers();
        return hostNames.stream()
                .filter(hostName ->
                        hostName.toString().equals(nameOrIndex)
                                || nameOrIndex.equals("" + hostNames.indexOf(hostName)))
                .findFirst();
    }

    /// Polls a server, and also records whether it leads.
    private String serverStateText(HostName server) {
        if (!servers.isRunning(server)) {
            return killedServers.contains(server)
                    ? "is stopped"
                    : "has exited: " + lastOutputLine(server);
        }
        var status = servers.status(server);
        if (status.map(it -> it.get("leader")).filter(JsonElement::getAsBoolean).isPresent()) {
            leaders.add(server);
        } else {
            leaders.remove(server);
        }
        return status.map(it -> it.getAsJsonObject("state"))
                .map(LocalClusterMonitor::formatFields)
                .orElse(STARTING_STATUS);
    }

    private String lastOutputLine(HostName server) {
        try {
            return String.join(" ", servers.lastLines(server, 1));
        } catch (IOException e) {
            return "its output cannot be read: " + e.getMessage();
        }
    }

    private static String formatFields(JsonObject state) {
        var fields = new ArrayList<String>();
        state.entrySet()
                .forEach(
                        field -> fields.add(field.getKey() + "=" + field.getValue().getAsString()));
        return truncateToWidth(String.join(" ", fields));
    }

    private String formatLoadStatus(
            long elapsedSeconds, LoadGenerator.IntervalStats intervalStats) {
        var serverNotes = new ArrayList<String>();
        for (var server : servers.configuration().servers()) {
            if (!servers.isRunning(server)) {
                serverNotes.add(server + " " + serverStateText(server));
            } else if (leaders.contains(server)) {
                serverNotes.addFirst(server + " leads");
            }
        }
        var latencyText =
                intervalStats.responseCount() == 0
                        ? ""
                        : String.format(
                                Locale.ROOT,
                                "  p50 %.2f ms, p99 %.2f ms",
                                intervalStats.medianMillis(),
                                intervalStats.p99Millis());
        return String.format(
                Locale.ROOT,
                "%3s s  %,7d requests%s  %s  last response: %s",
                elapsedSeconds,
                intervalStats.responseCount(),
                latencyText,
                String.join(", ", serverNotes),
                truncateToWidth(intervalStats.lastResponse()));
    }

    private static String truncateToWidth(String line) {
        return line.length() <= MAX_LINE_WIDTH ? line : line.substring(0, MAX_LINE_WIDTH) + "…";
    }

    /// Displays status lines, overwriting the previous ones if the output is a terminal.
    private static final class StatusDisplay {

        private static final String SAVE_CURSOR = "\0337";
        private static final String RESTORE_CURSOR = "\0338";
        private static final String CLEAR_TO_LINE_END = "\033[K";
        private static final String DISABLE_LINE_WRAP = "\033[?7l";
        private static final String ENABLE_LINE_WRAP = "\033[?7h";

        private final Console console;
        private final boolean updatesInPlace;
        private int shownLineCount;

        StatusDisplay(Console console) {
            this.console = console;
            this.updatesInPlace =
                    console.processEnvironment().hasTerminal(ProcessEnvironment.StandardStream.OUT)
                            && !console.processEnvironment().isDumbTerminal();
        }

        /// Replaces the previously shown lines.
        synchronized void showStatusLines(List<String> lines) {
            if (!updatesInPlace || shownLineCount != lines.size()) {
                console.print(lines);
                console.out().flush();
                shownLineCount = lines.size();
                return;
            }
            // Restore the cursor afterwards, so that the user's typing below is preserved.
            var terminalOutput =
                    new StringBuilder(
                            SAVE_CURSOR + "\033[" + shownLineCount + "F" + DISABLE_LINE_WRAP);
            lines.forEach(
                    line -> terminalOutput.append(line).append(CLEAR_TO_LINE_END).append('\n'));
            console.out().print(terminalOutput + ENABLE_LINE_WRAP + RESTORE_CURSOR);
            console.out().flush();
        }

        /// Prints a permanent line. The next status lines appear below it.
        synchronized void printPermanentLine(String line) {
            console.print(line);
            shownLineCount = 0;
        }

        /// Notes that other text, such as a typed command, has moved the cursor.
        synchronized void onCursorMoved() {
            shownLineCount = 0;
        }
    }
}
