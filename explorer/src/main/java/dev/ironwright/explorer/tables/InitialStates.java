package dev.ironwright.explorer.tables;

import com.google.common.collect.Lists;

import dev.ironwright.explorer.steps.StepMistakes;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Outcome.Move;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.UsualCause;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Enumerates the initial global states: all combinations of initial host states and shared
/// variables that satisfy the setup's `where` conditions.
final class InitialStates {

    private final Tables tables;
    private final BooleanSupplier shouldContinue;

    /// @param shouldContinue polled before each combination; returns false to stop
    InitialStates(Tables tables, BooleanSupplier shouldContinue) {
        this.tables = tables;
        this.shouldContinue = shouldContinue;
    }

    /// Returns all initial states, including duplicates.
    ///
    /// @throws MistakeException if there are none
    /// @throws LimitReachedException if the enumeration is stopped
    List<int[]> all() {
        assert Thread.holdsLock(tables);
        requireHostsOrShared();
        var combinations = combinations();
        var states = new ArrayList<int[]>();
        for (var moves : combinations) {
            if (!shouldContinue.getAsBoolean()) {
                throw new LimitReachedException();
            }
            for (var starts : starts(moves)) {
                if (allows(starts)) {
                    states.add(state(moves, starts));
                }
            }
        }
        if (states.isEmpty()) {
            throw allExcludedError(combinations);
        }
        return states;
    }

    private List<List<Move<?>>> combinations() {
        var starts = IntStream.range(0, tables.hosts()).mapToObj(this::starts).toList();
        try {
            return Lists.cartesianProduct(starts);
        } catch (IllegalArgumentException _) {
            var maxStatesPerHost = starts.stream().mapToInt(List::size).max().orElse(0);
            throw new Mistake(
                            Mistake.Kind.BAD_BOUNDS,
                            Mistake.Site.of(tables.instance().model().type(), "setup"),
                            ("there are more than %d initial states, because %d hosts"
                                            + " have up to %d each")
                                    .formatted(Integer.MAX_VALUE, tables.hosts(), maxStatesPerHost),
                            "Reduce the number of hosts, or the number of initial"
                                    + " states per host.")
                    .asException();
        }
    }

    private void requireHostsOrShared() {
        if (tables.hosts() == 0 && !tables.hasShared()) {
            throw noInitialStateError(
                    Optional.empty(),
                    "the setup has no hosts and no shared variables",
                    "Check whether a bound sets the number of hosts to 0.");
        }
    }

    /// Returns the error to throw when the model's `where` conditions reject every initial
    /// state. If a single condition rejects them all, the error points to that condition.
    private MistakeException allExcludedError(List<List<Move<?>>> combinations) {
        var candidateStates = combinations.stream().flatMap(each -> starts(each).stream()).toList();
        return noInitialStateError(
                tables.instance().setup().excluding(candidateStates),
                "there is no initial state: `where` rejects every combination"
                        + " of the initial states of %d hosts (%d tried)"
                                .formatted(tables.hosts(), candidateStates.size()),
                "Increase the bounds or weaken the condition. For two hosts of one"
                        + " role, it must hold in both orders unless it is written"
                        + " `where(Host.class, (a, b) -> …)`.");
    }

    private MistakeException noInitialStateError(
            Optional<StackTraceElement> location, String problem, String usualCause) {
        var site =
                location.map(it ->
                                new Mistake.Site(
                                        it.getClassName(),
                                        "setup",
                                        it.getLineNumber(),
                                        Optional.empty(),
                                        Optional.empty()))
                        .orElseGet(
                                () -> Mistake.Site.of(tables.instance().model().type(), "setup"));
        return new Mistake(Mistake.Kind.NO_INITIAL_STATE, site, problem, usualCause).asException();
    }

    private boolean allows(List<?> starts) {
        var setup = tables.instance().setup();
        var type = tables.instance().model().type();
        return tables.invoke(
                type,
                "setup",
                () -> setup.allows(starts),
                thrown ->
                        new Mistake(
                                Mistake.Kind.STEP_THREW,
                                Mistake.Site.of(type, "setup"),
                                "a `where` condition threw %s for the initial states %s%s"
                                        .formatted(
                                                thrown.getClass().getSimpleName(),
                                                starts,
                                                StepMistakes.detail(thrown)),
                                UsualCause.of(
                                        thrown,
                                        "Make the condition handle every combination of"
                                                + " initial states.")));
    }

    /// Returns one candidate initial state for each initial value of the shared variables.
    /// Each is a list of the hosts' states followed by that value. Without shared variables,
    /// returns just the list of the hosts' states.
    private List<List<Object>> starts(List<Move<?>> moves) {
        var hosts = moves.stream().<Object>map(Move::next).toList();
        var shared = tables.instance().setup().shared();
        return shared.isEmpty()
                ? List.of(hosts)
                : shared.stream()
                        .map(value -> Stream.concat(hosts.stream(), Stream.of(value)).toList())
                        .toList();
    }

    private int[] state(List<Move<?>> moves, List<Object> starts) {
        var state = new int[tables.width()];
        if (tables.hasShared()) {
            state[tables.sharedSlot()] = tables.sharedValues().id(starts.getLast());
        }
        tables.instance()
                .setup()
                .ghost()
                .ifPresent(ghost -> state[tables.ghostSlot()] = tables.ghostId(ghost));
        if (tables.hasEnvironment()) {
            state[tables.environmentSlot()] = tables.environments().initial();
        }
        var sentMessages = new LinkedHashMap<Long, List<Message>>();
        for (int host = 0; host < tables.hosts(); host++) {
            state[host] = internInitialState(host, moves.get(host).next());
            for (var send : moves.get(host).sent()) {
                long pair = (long) host << 32 | indexOf(send.to(), host);
                sentMessages.computeIfAbsent(pair, _ -> new ArrayList<>()).add(send.message());
            }
        }
        for (var entry : sentMessages.entrySet()) {
            var channel = tables.channel((int) (entry.getKey() >> 32), entry.getKey().intValue());
            state[channel.slot()] = channel.contentOf(entry.getValue());
        }
        return state;
    }

    private int internInitialState(int host, Object start) {
        try {
            return tables.states(host).id(start);
        } catch (MistakeException e) {
            var error = e.mistake();
            var model = tables.instance().model().type();
            var originalSite =
                    error.site().member().isEmpty()
                            ? Mistake.Site.of(model, "setup")
                            : error.site();
            var site =
                    new Mistake.Site(
                            originalSite.type(),
                            originalSite.member(),
                            originalSite.line(),
                            Optional.empty(),
                            Optional.of(tables.instance().hosts().get(host) + " = " + start));
            throw new MistakeException(
                    new Mistake(error.kind(), site, error.what(), error.usualCause()), e);
        }
    }

    private int indexOf(HostId to, int sender) {
        int index = tables.instance().indexOf(to);
        if (index >= 0) {
            return index;
        }
        throw new Mistake(
                        Mistake.Kind.NO_SUCH_HOST,
                        Mistake.Site.of(tables.instance().model().type(), "setup"),
                        ("%s sends an initial packet to %s, which does not exist; the"
                                        + " hosts are %s")
                                .formatted(
                                        tables.instance().hosts().get(sender),
                                        to,
                                        tables.instance().hosts()),
                        "Take host ids from the `Local` passed to the host's initializer.")
                .asException();
    }

    private List<Move<?>> starts(int host) {
        var start = start(tables.instance().role(host), tables.local(host));
        List<? extends Move<?>> moves =
                switch (start) {
                    case Outcome.Move<?> move -> List.of(move);
                    case Outcome.OneOf<?>(var choices) -> choices;
                    case Outcome.Skip<?> _, Outcome.Stay<?> _ -> List.of();
                };
        if (moves.isEmpty()) {
            throw new Mistake(
                            Mistake.Kind.MALFORMED,
                            Mistake.Site.of(tables.instance().model().type(), "setup"),
                            "%s has no initial state, because its initializer returned %s"
                                    .formatted(
                                            tables.instance().hosts().get(host),
                                            StepMistakes.describe(start)),
                            "Return a state, as in `at -> Outcome.to(…)`.")
                    .asException();
        }
        return List.copyOf(moves);
    }

    private <H> Outcome<H> start(Setup.Role<H> role, Local localContext) {
        return tables.invoke(
                role.state(),
                "start",
                () ->
                        Objects.requireNonNull(
                                role.start().apply(localContext), "the initializer returned null"),
                thrown ->
                        new Mistake(
                                Mistake.Kind.STEP_THREW,
                                Mistake.Site.of(tables.instance().model().type(), "setup"),
                                "the initializer threw %s for %s%s"
                                        .formatted(
                                                thrown.getClass().getSimpleName(),
                                                localContext.self(),
                                                StepMistakes.detail(thrown)),
                                UsualCause.of(
                                        thrown, "Check that the setup supports these bounds.")));
    }
}
