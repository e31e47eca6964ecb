package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.HostCrash;
import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.steps.StepMistakes;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.UsualCause;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Computes and caches the states in which a host can restart after a crash. The caller must
/// hold the lock on the tables.
final class Crashes {

    /// The maximum number of unreached crashes to check for symmetry.
    private static final int MAX_UNREACHED = 100_000;

    private final Tables tables;
    private final Instance instance;
    private final List<Optional<Faults.Crashes<?>>> byHost;
    private final PairMap indexes = new PairMap();
    private final List<Crash> evaluatedCrashes = new ArrayList<>();
    private final Queue<Crash> uncheckedCrashes = new ArrayDeque<>();

    /// The id of a host's state before a crash, and the ids of its possible states afterwards.
    private record Crash(int host, int before, List<Integer> after) {}

    Crashes(Tables tables) {
        this.tables = tables;
        instance = tables.instance();
        var byRole = tables.environments().crashing();
        byHost =
                instance.hosts().stream()
                        .<Optional<Faults.Crashes<?>>>map(
                                host -> Optional.ofNullable(byRole.get(host.role())))
                        .toList();
    }

    /// Returns the indexes of the hosts that may crash.
    int[] hosts() {
        return IntStream.range(0, byHost.size())
                .filter(host -> byHost.get(host).isPresent())
                .toArray();
    }

    /// Returns the ids of the states in which a host can restart after a crash in this state.
    List<Integer> survivors(int host, int state) {
        assert Thread.holdsLock(tables);
        int index = indexes.get(host, state);
        if (index != PairMap.ABSENT) {
            return evaluatedCrashes.get(index).after;
        }
        var states = tables.states(host);
        var outcomes = outcomes(byHost.get(host).orElseThrow(), states.value(state));
        var crash = new Crash(host, state, outcomes.stream().map(states::id).toList());
        indexes.put(host, state, evaluatedCrashes.size());
        evaluatedCrashes.add(crash);
        uncheckedCrashes.add(crash);
        return crash.after;
    }

    /// Returns every crash evaluated so far.
    List<HostCrash> all() {
        assert Thread.holdsLock(tables);
        var hostCrashes = new ArrayList<HostCrash>();
        for (var crash : evaluatedCrashes) {
            var states = tables.states(crash.host);
            var host = instance.hosts().get(crash.host);
            for (int after : crash.after) {
                hostCrashes.add(
                        new HostCrash(host, states.value(crash.before), states.value(after)));
            }
        }
        return hostCrashes;
    }

    /// Verifies that crashes treat interchangeable hosts and values alike.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException if a crash is not symmetric
    void checkSymmetry(List<Equivariance.Exchange> exchanges) {
        assert Thread.holdsLock(tables);
        int limit = uncheckedCrashes.size() + MAX_UNREACHED;
        for (int i = 0; i < limit && !uncheckedCrashes.isEmpty(); i++) {
            var crash = uncheckedCrashes.remove();
            exchanges.forEach(exchange -> compare(crash, exchange));
        }
        uncheckedCrashes.clear();
    }

    /// Checks that a host crash respects the declared symmetry: permuting the state before the
    /// crash must permute the possible states after it. Also queues the permuted crash to be
    /// checked in turn.
    private void compare(Crash crash, Equivariance.Exchange exchange) {
        var images = exchange.images();
        int host = images.host(crash.host);
        int before = images.id(crash.host, crash.before);
        var after = survivors(host, before);
        var expected = crash.after.stream().map(id -> images.id(crash.host, id)).toList();
        if (!Set.copyOf(after).equals(Set.copyOf(expected))) {
            throw AsymmetryMistake.differs(
                    instance.model().type(),
                    "a crash treats interchangeable hosts or values differently",
                    exchange.words(),
                    describe(crash),
                    describe(new Crash(host, before, after)));
        }
    }

    private String describe(Crash crash) {
        var states = tables.states(crash.host);
        return "%s crashes in %s and restarts in %s"
                .formatted(
                        instance.hosts().get(crash.host),
                        states.value(crash.before),
                        crash.after.stream()
                                .map(id -> states.value(id).toString())
                                .collect(Collectors.joining(" or ")));
    }

    /// Evaluates the crash function twice, to detect nondeterminism.
    private <H> List<H> outcomes(Faults.Crashes<H> crash, Object state) {
        var first = invokeCrash(crash, state);
        var second = invokeCrash(crash, state);
        if (!first.equals(second)) {
            throw new Mistake(
                            Mistake.Kind.UNSTABLE,
                            Mistake.Site.of(instance.model().type(), "setup"),
                            ("the crash function returned different results for %s:"
                                            + " first %s, then %s")
                                    .formatted(state, first, second),
                            "It may depend on the system time, randomness or a static"
                                    + " variable. Make it depend only on the host's state.")
                    .asException();
        }
        if (first.isEmpty()) {
            throw new Mistake(
                            Mistake.Kind.MALFORMED,
                            Mistake.Site.of(instance.model().type(), "setup"),
                            "a crash has no outcome in the state " + state,
                            "Return at least one state from the function given to `crashesOneOf`.")
                    .asException();
        }
        return first;
    }

    private <H> List<H> invokeCrash(Faults.Crashes<H> crash, Object state) {
        return tables.invoke(
                instance.model().type(),
                "setup",
                () -> crash.outcomes(crash.state().cast(state)),
                thrown ->
                        new Mistake(
                                Mistake.Kind.STEP_THREW,
                                Mistake.Site.of(instance.model().type(), "setup"),
                                "the crash function threw %s in the state %s%s"
                                        .formatted(
                                                thrown.getClass().getSimpleName(),
                                                state,
                                                StepMistakes.detail(thrown)),
                                UsualCause.of(
                                        thrown,
                                        "A host can crash at any time. Make the"
                                                + " function handle every reachable state.")));
    }
}
