package dev.ironwright.invariants.conform;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.gson.JsonObject;

import dev.ironwright.explorer.search.Stepper;
import dev.ironwright.invariants.claims.SlowClaimException;
import dev.ironwright.invariants.conform.ConformanceResult.Extent;
import dev.ironwright.invariants.conform.RecentSteps.Past;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.model.Instance;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Merges the step logs of several hosts and replays them in the model, optionally while the
/// hosts are still running.
///
/// Each host's steps keep their order, and every receive follows its send. Among eligible
/// steps, the earliest timestamp goes first.
public final class LogReplayer {

    private final Instance instance;
    private final Memory memory;
    private final StepReader reader;
    private KnownHosts everybody;
    private final List<HostLog> courses = new ArrayList<>();
    private final Map<HostId, ClientDeliveries> deliveries = new HashMap<>();
    private final SystemState now;
    private final SystemState begin;
    private final Deque<Past> past = new ArrayDeque<>();
    private final ClaimSampler claims;
    private final boolean looksBack;
    private long steps;
    private boolean level;

    /// The place of the last step of which the claims were not asked; empty when they were.
    private String unasked = "";

    /// Limits on the history that a conformance check retains.
    ///
    /// @param steps the number of recent steps kept for traces
    /// @param packets the number of in-flight packets kept. Once one is evicted, receives
    ///   without a send go undetected, and claims over all packets are skipped.
    public record Memory(int steps, int packets) {

        /// All packets, and so many steps as a trace has at most.
        static final Memory WHOLE = new Memory(1000, Integer.MAX_VALUE);
    }

    /// @param instance with the claims that are to be asked
    /// @param files in which all hosts have written how they began
    /// @throws UnreadableLogException when they do not belong to this model
    LogReplayer(Instance instance, List<StepFile> files, Memory memory) throws IOException {
        this.instance = instance;
        this.memory = memory;
        everybody = new KnownHosts(instance);
        reader = new StepReader(instance);
        claims = new ClaimSampler(instance, Duration.ofSeconds(1));
        looksBack =
                instance.actions().stream().anyMatch(each -> each.action() instanceof ReadInbox);
        var states = new ArrayList<Object>();
        for (int host = 0; host < instance.hosts().size(); host++) {
            states.add(starts(instance, host).getFirst().next());
        }
        now = new SystemState(instance, memory.packets, states, environment());
        begin = now.copy();
        for (var file : files) {
            try {
                enter(file);
            } catch (IllegalArgumentException | NullPointerException | ClassCastException e) {
                throw unreadable(file.place(), e);
            }
        }
        for (int host = 0; host < instance.hosts().size(); host++) {
            if (!hasLog(instance.hosts().get(host))) {
                start(host, starts(instance, host).getFirst());
            }
        }
        courses.sort((one, other) -> Integer.compare(one.host, other.host));
    }

    private Optional<Environment> environment() {
        return instance.setup().faults().happen()
                ? new Stepper(instance).initial().getFirst().environment()
                : Optional.empty();
    }

    /// The states in which a host may begin.
    static List<? extends Outcome.Move<?>> starts(Instance instance, int host) {
        return switch (instance.role(host).start().apply(instance.local(host))) {
            case Outcome.Move<?> move -> List.of(move);
            case Outcome.OneOf<?>(var several) -> several;
            case Outcome.Skip<?> _, Outcome.Stay<?> _ ->
                    throw new UnreadableLogException(
                            "the model defines no initial state for host "
                                    + instance.hosts().get(host));
        };
    }

    /// Follows what the hosts have written by now.
    ///
    /// @param most so many lines at most
    /// @return what is wrong; then nothing more can be followed
    /// @throws UnreadableLogException when a line is none of this model
    public Optional<ConformanceResult> follow(long most) throws IOException {
        readOn();
        for (long line = 0; line < most; line++) {
            var course = next();
            level = course == null;
            if (course == null) {
                var wrong = blocked();
                boolean asks = wrong.isEmpty() && !unasked.isEmpty() && claims.isDue();
                return asks ? ask() : wrong;
            }
            var wrong = follow(course);
            if (wrong.isPresent()) {
                return wrong;
            }
        }
        return Optional.empty();
    }

    /// Follows all logs to their ends, or to the first difference.
    ConformanceResult follow() throws IOException {
        var wrong = follow(Long.MAX_VALUE);
        while (wrong.isEmpty() && !unasked.isEmpty()) {
            wrong = ask();
        }
        if (wrong.isEmpty() && steps == 0) {
            throw new UnreadableLogException(
                    "the logs contain no steps, so nothing was checked. Run the hosts until they"
                            + " take a step.");
        }
        return wrong.orElseGet(() -> new ConformanceResult.Agrees(extent()));
    }

    private Optional<ConformanceResult> follow(HostLog course) throws IOException {
        var line = Objects.requireNonNull(course.file.line());
        var place = course.file.place();
        try {
            take(course, line);
        } catch (DifferenceException e) {
            return Optional.of(
                    new ConformanceResult.Differs(
                            extent(), place, String.valueOf(e.getMessage()), way(course, e)));
        } catch (IllegalArgumentException | NullPointerException | ClassCastException e) {
            throw unreadable(place, e);
        }
        course.file.advance();
        if (line.has("action")) {
            unasked = place;
        }
        return line.has("action") && claims.isDue() ? ask() : Optional.empty();
    }

    private static UnreadableLogException unreadable(String place, RuntimeException cause) {
        return new UnreadableLogException(
                place + ": the log entry does not match the model: " + cause.getMessage());
    }

    /// How much was followed by now.
    public Extent extent() {
        return new Extent(courses.size(), steps, claims.asked(), claims.slow());
    }

    /// How many claims it asks.
    public long claims() {
        return claims.claims();
    }

    /// When the last step was taken, by its host's clock: milliseconds since 1970, or 0 before any.
    public long time() {
        var last = past.peekLast();
        return last == null ? 0 : last.time();
    }

    /// True when nothing was left that could be followed.
    public boolean isLevel() {
        return level;
    }

    /// True once more packets were sent than it remembers.
    public boolean forgets() {
        return now.forgets();
    }

    /// The last steps, which stay as they are while this goes on.
    public RecentSteps recent() {
        return recent(Optional.empty());
    }

    private RecentSteps recent(Optional<Past> more) {
        var all = new ArrayList<>(past);
        more.ifPresent(all::add);
        var logged = courses.stream().map(course -> course.host).collect(toImmutableSet());
        return new RecentSteps(everybody, logged, begin.copy(), all, steps - past.size());
    }

    private void enter(StepFile file) throws IOException {
        var line = file.line();
        if (line == null || !line.has("state")) {
            throw new UnreadableLogException(
                    file.place()
                            + ": the log does not begin with the host's initial state. Use the"
                            + " complete log file.");
        }
        var name = LoggedValues.host(line.get("host").getAsString());
        int host = instance.indexOf(name);
        if (host < 0) {
            throw new UnreadableLogException(
                    ("%s: the logged host %s is not among the model's hosts %s. Check"
                                    + " the model and its bounds.")
                            .formatted(file.place(), name, instance.hosts()));
        }
        var start =
                starts(instance, host).stream()
                        .filter(move -> reader.isAt(name, move.next(), line))
                        .findFirst()
                        .orElseThrow(() ->
                                new UnreadableLogException(
                                        ("%s: the logged initial state %s differs from the model's,"
                                                        + " %s. Check the model and its bounds.")
                                                .formatted(
                                                        file.place(),
                                                        line.get("state"),
                                                        starts(instance, host).getFirst().next())));
        start(host, start);
        var course = new HostLog(host, name, file);
        course.unsaid.add(start.next());
        courses.add(course);
        file.advance();
    }

    private void start(int host, Outcome.Move<?> start) {
        var self = instance.hosts().get(host);
        for (var state : List.of(now, begin)) {
            state.put(host, start.next());
            start.sent().forEach(s -> state.send(new Packet<>(self, s.to(), s.message())));
        }
    }

    private boolean hasLog(HostId host) {
        return courses.stream().anyMatch(course -> course.name.equals(host));
    }

    /// The host whose next line can be followed now and is the earliest; null when there is none.
    private @Nullable HostLog next() throws IOException {
        var first = earliest();
        // A line that tells of a packet was written after the line of its sender.
        while (first == null && readOn()) {
            first = earliest();
        }
        return first == null && now.forgets() ? waiting().findFirst().orElse(null) : first;
    }

    /// Reads what was written since the ends of files were reached; false when it is nothing.
    private boolean readOn() throws IOException {
        boolean more = false;
        for (var course : courses) {
            if (course.file.line() == null) {
                course.file.advance();
                more |= course.file.line() != null;
            }
        }
        return more;
    }

    private Stream<HostLog> waiting() {
        return courses.stream().filter(course -> course.file.line() != null);
    }

    /// The same among the lines that were read.
    private @Nullable HostLog earliest() {
        HostLog first = null;
        long time = 0;
        for (var course : courses) {
            var line = course.file.line();
            if (line != null && isPossible(course, line)) {
                long its = course.time();
                if (first == null || its < time) {
                    first = course;
                    time = its;
                }
            }
        }
        return first;
    }

    /// False while the packet that is received was not sent yet. Nobody knows what hosts without a log
    /// send.
    private boolean isPossible(HostLog course, JsonObject line) {
        var letter = line.has("received") ? line.get("received") : line.get("kept");
        if (letter == null) {
            course.received = null;
            return true;
        }
        if (course.received == null) {
            course.received = reader.packet(course.name, letter.getAsJsonObject());
        }
        var packet = course.received;
        return now.holds(packet) || !hasLog(packet.source());
    }

    /// The line that waited longest is the cause; others may wait for what follows from it.
    private Optional<ConformanceResult> blocked() {
        return waiting()
                .min(Comparator.comparingLong(HostLog::time))
                .map(course ->
                        new ConformanceResult.Differs(
                                extent(),
                                course.file.place(),
                                "a packet was received but never sent: " + course.received,
                                recent()));
    }

    private void take(HostLog course, JsonObject line) throws DifferenceException {
        var clients =
                deliveries.computeIfAbsent(
                        course.name, _ -> new ClientDeliveries(instance.setup(), memory.packets));
        if (line.has("state")) {
            clients.restart();
            beginAgain(course, line);
            return;
        }
        var received = Optional.<Packet<?>>ofNullable(course.received);
        course.received = null;
        if (received.isPresent() && !hasLog(received.get().source())) {
            clients.receive(
                    received.get(), line.has("delivery") ? line.get("delivery").getAsLong() : 0);
        }
        received.ifPresent(packet -> arrive(course, packet));
        if (line.has("kept")) {
            return;
        }
        var state = now.state(course.host);
        var did = reader.step(course.host, state, line, received, course.inbox);
        did.step().sent().forEach(packet -> meet(packet.destination()));
        remember(past(course, did));
        now.take(course.host, did.step(), did.next());
        if (!did.step().sent().isEmpty()) {
            course.unsaid.clear();
            clients.sent();
        }
        course.unsaid.add(did.next());
        steps++;
    }

    private void arrive(HostLog course, Packet<?> packet) {
        meet(packet.source());
        if (!now.holds(packet)) {
            now.send(packet);
        }
        if (looksBack) {
            course.inbox.add(packet);
        }
    }

    private void meet(HostId host) {
        if (!everybody.knows(host)) {
            everybody = everybody.with(host);
        }
    }

    private void beginAgain(HostLog course, JsonObject line) throws DifferenceException {
        var state =
                course.unsaid.reversed().stream()
                        .filter(each -> reader.isAt(course.name, each, line))
                        .findFirst();
        if (state.isEmpty()) {
            throw new DifferenceException(
                    ("the host restarted in a different state; its state before the"
                                    + " restart was %s")
                            .formatted(now.state(course.host)),
                    Optional.empty());
        }
        now.put(course.host, state.get());
    }

    private static Past past(HostLog course, DifferenceException.Did did) {
        return new Past(course.host, did.step(), did.next(), course.time());
    }

    private void remember(Past step) {
        past.add(step);
        if (past.size() > memory.steps) {
            begin.take(past.remove());
        }
    }

    /// Asks the claims of the present state; it stays unasked when they take too long.
    private Optional<ConformanceResult> ask() {
        try {
            var violation = claims.ask(now, everybody);
            var place = unasked;
            unasked = "";
            return violation.map(
                    it -> new ConformanceResult.Violated(extent(), place, it, recent()));
        } catch (SlowClaimException _) {
            return Optional.empty();
        }
    }

    /// The last steps, and what the host did.
    private RecentSteps way(HostLog course, DifferenceException differenceException) {
        return recent(differenceException.did().map(did -> past(course, did)));
    }
}
