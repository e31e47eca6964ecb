package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.HostCrash;
import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.steps.StepErrors;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;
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
final class CrashOutcomes {

    /// The maximum number of unreached crashes to check for symmetry.
    private static final int MAX_UNREACHED_CHECKS = 100_000;

    private final Tables transitionTables;
    private final Instance instance;
    private final List<Optional<Faults.Crashes<?>>> crashFaultByHost;
    private final PairMap crashIndexes = new PairMap();
    private final List<Crash> evaluatedCrashes = new ArrayList<>();
    private final Queue<Crash> uncheckedCrashes = new ArrayDeque<>();

    /// The id of a host's state before a crash, and the ids of its possible states afterwards.
    private record Crash(int hostIndex, int stateIdBefore, List<Integer> restartStateIds) {}

    CrashOutcomes(Tables transitionTables) {
        this.transitionTables = transitionTables;
        instance = transitionTables.instance();
        var crashFaultByRole = transitionTables.environments().crashing();
        crashFaultByHost =
                instance.hosts().stream()
                        .<Optional<Faults.Crashes<?>>>map(
                                host -> Optional.ofNullable(crashFaultByRole.get(host.role())))
                        .toList();
    }

    /// Returns the indexes of the hosts that may crash.
    int[] crashableHosts() {
        return IntStream.range(0, crashFaultByHost.size())
                .filter(hostIndex -> crashFaultByHost.get(hostIndex).isPresent())
                .toArray();
    }

    /// Returns the ids of the states in which a host can restart after a crash in this state.
    List<Integer> restartStateIds(int hostIndex, int stateId) {
        assert Thread.holdsLock(transitionTables);
        int crashIndex = crashIndexes.get(hostIndex, stateId);
        if (crashIndex != PairMap.ABSENT) {
            return evaluatedCrashes.get(crashIndex).restartStateIds;
        }
        var hostStates = transitionTables.states(hostIndex);
        var restartStates =
                evaluateCrashTwice(
                        crashFaultByHost.get(hostIndex).orElseThrow(), hostStates.value(stateId));
        var crash =
                new Crash(hostIndex, stateId, restartStates.stream().map(hostStates::id).toList());
        crashIndexes.put(hostIndex, stateId, evaluatedCrashes.size());
        evaluatedCrashes.add(crash);
        uncheckedCrashes.add(crash);
        return crash.restartStateIds;
    }

    /// Returns every crash evaluated so far.
    List<HostCrash> allCrashes() {
        assert Thread.holdsLock(transitionTables);
        var hostCrashes = new ArrayList<HostCrash>();
        for (var crash : evaluatedCrashes) {
            var hostStates = transitionTables.states(crash.hostIndex);
            var host = instance.hosts().get(crash.hostIndex);
            for (int restartStateId : crash.restartStateIds) {
                hostCrashes.add(
                        new HostCrash(
                                host,
                                hostStates.value(crash.stateIdBefore),
                                hostStates.value(restartStateId)));
            }
        }
        return hostCrashes;
    }

    /// Verifies that crashes treat interchangeable hosts and values alike.
    ///
    /// @return true if all images of the crashes were checked too
    /// @throws dev.ironwright.protocols.model.MistakeException if a crash is not symmetric
    boolean checkSymmetry(List<Equivariance.Exchange> swaps) {
        assert Thread.holdsLock(transitionTables);
        int maxCheckCount = uncheckedCrashes.size() + MAX_UNREACHED_CHECKS;
        for (int i = 0; i < maxCheckCount && !uncheckedCrashes.isEmpty(); i++) {
            var crash = uncheckedCrashes.remove();
            swaps.forEach(swap -> checkSymmetryOf(crash, swap));
        }
        boolean isComplete = uncheckedCrashes.isEmpty();
        uncheckedCrashes.clear();
        return isComplete;
    }

    /// Checks that a host crash is symmetric: applying `swap` and then crashing must give the
    /// same states as crashing and then applying `swap`. Also queues the swapped crash for the
    /// same check.
    private void checkSymmetryOf(Crash crash, Equivariance.Exchange swap) {
        var swapMapping = swap.images();
        int permutedHostIndex = swapMapping.host(crash.hostIndex);
        int permutedStateId = swapMapping.id(crash.hostIndex, crash.stateIdBefore);
        var actualRestartIds = restartStateIds(permutedHostIndex, permutedStateId);
        var expectedRestartIds =
                crash.restartStateIds.stream()
                        .map(stateId -> swapMapping.id(crash.hostIndex, stateId))
                        .toList();
        if (!Set.copyOf(actualRestartIds).equals(Set.copyOf(expectedRestartIds))) {
            throw AsymmetryErrors.createMismatchError(
                    instance.model().type(),
                    "a crash treats interchangeable hosts or values differently",
                    swap.words(),
                    describe(crash),
                    describe(new Crash(permutedHostIndex, permutedStateId, actualRestartIds)));
        }
    }

    private String describe(Crash crash) {
        var hostStates = transitionTables.states(crash.hostIndex);
        return "%s crashes in %s and restarts in %s"
                .formatted(
                        instance.hosts().get(crash.hostIndex),
                        hostStates.value(crash.stateIdBefore),
                        crash.restartStateIds.stream()
                                .map(stateId -> hostStates.value(stateId).toString())
                                .collect(Collectors.joining(" or ")));
    }

    /// Evaluates the crash function twice, to detect nondeterminism.
    private <H> List<H> evaluateCrashTwice(Faults.Crashes<H> crashFault, Object hostState) {
        var firstOutcomes = invokeCrash(crashFault, hostState);
        var secondOutcomes = invokeCrash(crashFault, hostState);
        if (!firstOutcomes.equals(secondOutcomes)) {
            throw new Mistake(
                            Mistake.Kind.UNSTABLE,
                            Mistake.Site.of(instance.model().type(), "setup"),
                            ("the crash function returned different results for %s:"
                                            + " first %s, then %s")
                                    .formatted(hostState, firstOutcomes, secondOutcomes),
                            "It may depend on the system time, randomness or a static"
                                    + " variable. Make it depend only on the host's state.")
                    .asException();
        }
        if (firstOutcomes.isEmpty()) {
            var error =
                    new Mistake(
                            Mistake.Kind.MALFORMED,
                            Mistake.Site.of(instance.model().type(), "setup"),
                            "a crash has no outcome in the state " + hostState,
                            "Return at least one state from the function given to `crashesOneOf`.");
            throw new MistakeException(error, new NoCrashOutcomeException());
        }
        return firstOutcomes;
    }

    private <H> List<H> invokeCrash(Faults.Crashes<H> crashFault, Object hostState) {
        return transitionTables.invoke(
                instance.model().type(),
                "setup",
                () -> crashFault.outcomes(crashFault.state().cast(hostState)),
                exception ->
                        new Mistake(
                                Mistake.Kind.STEP_THREW,
                                Mistake.Site.of(instance.model().type(), "setup"),
                                "the crash function threw %s in the state %s%s"
                                        .formatted(
                                                exception.getClass().getSimpleName(),
                                                hostState,
                                                StepErrors.messageSuffix(exception)),
                                UsualCause.of(
                                        exception,
                                        "A host can crash at any time. Make the"
                                                + " function handle every reachable state.")));
    }
}
