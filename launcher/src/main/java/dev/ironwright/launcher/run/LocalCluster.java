package dev.ironwright.launcher.run;

import com.google.common.base.Splitter;
import com.google.gson.JsonObject;

import dev.ironwright.launcher.console.Console;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.ServerProcesses;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// Shows the status of local servers every second, and executes commands that the user types.
public final class LocalCluster {

    /// Without a client, the run ends after this many seconds with no state change.
    private static final int QUIET_SECONDS = 3;

    private static final int WIDTH = 150;
    private static final String QUIT = "quit";
    private static final String STARTING = "is starting";
    private static final String ASK = "ask ";
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ServerProcesses servers;
    private final Screen screen;
    private final Set<HostName> killed = new HashSet<>();
    private final BlockingQueue<String> commands = new LinkedBlockingQueue<>();
    private Optional<Load> client = Optional.empty();

    public LocalCluster(ServerProcesses servers, Console console) {
        this.servers = servers;
        this.screen = new Screen(console);
    }

    /// Asks [#watch] to return. Thread-safe.
    public void stop() {
        commands.add(QUIT);
    }

    /// Queues a command that the user typed. Thread-safe.
    public void submitCommand(String line) {
        commands.add(line.strip());
    }

    /// Shows throughput and latency while a client sends requests.
    ///
    /// @param request the request that the client repeats
    ///
    /// @param maxTime the time limit, if any
    public void serve(HostCode code, String request, Optional<Duration> maxTime)
            throws IOException, InterruptedException {
        var bytes = request.getBytes(StandardCharsets.UTF_8);
        try (var load = new Load(code, servers.configuration(), bytes)) {
            client = Optional.of(load);
            watch(maxTime, second -> Optional.of(line(second, load.takeInterval())));
        }
    }

    /// Shows the servers' states until they stop changing.
    ///
    /// @param maxTime the time limit, if any
    public void watch(Optional<Duration> maxTime) throws InterruptedException {
        watch(maxTime, _ -> Optional.empty());
    }

    /// Supplies the status line for each second, or nothing to show the server states instead.
    @FunctionalInterface
    private interface StatusLine {
        Optional<String> at(long second);
    }

    private void watch(Optional<Duration> maxTime, StatusLine statusLine)
            throws InterruptedException {
        if (!awaitStart()) {
            return;
        }
        // Discard the latencies measured during start-up.
        client.ifPresent(Load::takeInterval);
        long startNanos = System.nanoTime();
        var previousStates = Map.<HostName, String>of();
        var printedStates = previousStates;
        int quietSeconds = 0;
        for (long second = 1; ; second++) {
            if (!executeCommandsUntil(startNanos + TimeUnit.SECONDS.toNanos(second))) {
                return;
            }
            var states = new LinkedHashMap<HostName, String>();
            servers.configuration().servers().forEach(each -> states.put(each, state(each)));
            var lines = new ArrayList<String>();
            var statusText = statusLine.at(second);
            statusText.ifPresentOrElse(
                    lines::add,
                    () ->
                            states.forEach((server, state) ->
                                    lines.add("  %-12s %s".formatted(server, state))));
            quietSeconds =
                    states.equals(previousStates) && !states.containsValue(STARTING)
                            ? quietSeconds + 1
                            : 0;
            previousStates = states;
            if (!states.equals(printedStates) || statusText.isPresent()) {
                printedStates = states;
                screen.show(lines);
            }
            if (statusText.isEmpty() && quietSeconds == QUIET_SECONDS) {
                screen.print("Exiting because the servers' states have stopped changing.");
                return;
            }
            if (maxTime.isPresent() && System.nanoTime() - startNanos >= maxTime.get().toNanos()) {
                return;
            }
        }
    }

    /// Waits until every server has started or exited. Returns false if the user quits first.
    private boolean awaitStart() throws InterruptedException {
        while (servers.configuration().servers().stream()
                .anyMatch(each -> state(each).equals(STARTING))) {
            if (!executeCommandsUntil(System.nanoTime() + PAUSE_NANOS)) {
                return false;
            }
        }
        return true;
    }

    /// Executes the user's commands until a `System.nanoTime()` deadline. Returns false if the
    /// user quits.
    private boolean executeCommandsUntil(long deadline) throws InterruptedException {
        while (true) {
            var command = commands.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (command == null) {
                return true;
            }
            if (command.equals(QUIT)) {
                return false;
            }
            screen.cursorMoved();
            screen.print(execute(command));
        }
    }

    private String execute(String command) throws InterruptedException {
        if (command.startsWith(ASK) && client.isPresent()) {
            return client.get().send(command.substring(ASK.length()).strip());
        }
        var tokens = Splitter.on(' ').omitEmptyStrings().splitToList(command);
        var server = tokens.size() == 2 ? server(tokens.get(1)) : Optional.<HostName>empty();
        if (server.isEmpty()) {
            return "Type stop %1$s, start %1$s, %2$squit."
                    .formatted(
                            servers.configuration().servers().getLast(),
                            client.isPresent() ? "ask REQUEST, or " : "or ");
        }
        switch (tokens.getFirst()) {
            case "stop" -> {
                killed.add(server.get());
                servers.kill(server.get());
            }
            case "start" -> {
                killed.remove(server.get());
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
    private Optional<HostName> server(String nameOrIndex) {
        var hostNames = servers.configuration().servers();
        return hostNames.stream()
                .filter(each ->
                        each.toString().equals(nameOrIndex)
                                || nameOrIndex.equals("" + hostNames.indexOf(each)))
                .findFirst();
    }

    private String state(HostName server) {
        if (!servers.isRunning(server)) {
            return killed.contains(server) ? "is stopped" : "has exited: " + lastLine(server);
        }
        return servers.status(server)
                .map(status -> status.getAsJsonObject("state"))
                .map(LocalCluster::formatFields)
                .orElse(STARTING);
    }

    private String lastLine(HostName server) {
        try {
            return String.join(" ", servers.lastLines(server, 1));
        } catch (IOException e) {
            return "its output cannot be read: " + e.getMessage();
        }
    }

    private static String formatFields(JsonObject state) {
        var fields = new ArrayList<String>();
        state.entrySet()
                .forEach(each -> fields.add(each.getKey() + "=" + each.getValue().getAsString()));
        return truncateToWidth(String.join(" ", fields));
    }

    private String line(long second, Load.IntervalStats load) {
        var events = new ArrayList<String>();
        load.leader().filter(servers::isRunning).ifPresent(leader -> events.add(leader + " leads"));
        for (var server : servers.configuration().servers()) {
            if (!servers.isRunning(server)) {
                events.add(server + " " + state(server));
            }
        }
        var latencies =
                load.responses() == 0
                        ? ""
                        : String.format(
                                Locale.ROOT,
                                "  p50 %.2f ms, p99 %.2f ms",
                                load.median(),
                                load.p99());
        return String.format(
                Locale.ROOT,
                "%3d s  %,7d requests%s  %s  last response: %s",
                second,
                load.responses(),
                latencies,
                String.join(", ", events),
                truncateToWidth(load.lastResponse()));
    }

    private static String truncateToWidth(String line) {
        return line.length() <= WIDTH ? line : line.substring(0, WIDTH) + "…";
    }
}
