package dev.ironwright.invariants.conform;

import com.google.common.collect.Iterators;
import com.google.common.collect.Lists;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.model.Instance;

import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Finds the states in which a host may start.
final class InitialStates {

    private InitialStates() {}

    /// Returns the initial states that fit the first line of a host's log, if it has one.
    static List<Outcome.Move<?>> fitting(
            Instance instance, Map<HostId, HostLog> logs, int hostIndex) {
        var starts = List.<Outcome.Move<?>>copyOf(of(instance, hostIndex));
        var log = logs.get(instance.hosts().get(hostIndex));
        if (log == null) {
            return starts;
        }
        var fitting =
                starts.stream()
                        .filter(it ->
                                log.header.fields().difference(it.next(), it.next()).isEmpty())
                        .distinct()
                        .toList();
        if (fitting.isEmpty()) {
            throw new UnreadableLogException(
                    "%s: the logged initial state %s differs from the model's, %s. Check the model and its bounds."
                            .formatted(
                                    log.header.location(),
                                    log.header.fields().values(),
                                    starts.getFirst().next()));
        }
        return fitting;
    }

    /// Returns the combinations of the hosts' initial states that the model allows.
    static Iterator<List<Outcome.Move<?>>> combinations(
            Instance instance, List<List<Outcome.Move<?>>> startsByHost, String location) {
        if (startsByHost.stream().mapToDouble(List::size).reduce(1, (a, b) -> a * b)
                > Integer.MAX_VALUE) {
            throw new UnreadableLogException(
                    location
                            + ": too many initial states fit the logs. Log more fields in the first"
                            + " lines.");
        }
        var starts =
                Iterators.filter(
                        Lists.cartesianProduct(startsByHost).iterator(),
                        moves ->
                                instance.setup()
                                        .allows(
                                                Stream.<Object>concat(
                                                                moves.stream()
                                                                        .map(Outcome.Move::next),
                                                                instance.setup().shared().stream()
                                                                        .limit(1))
                                                        .toList()));
        if (!starts.hasNext()) {
            throw new UnreadableLogException(
                    location
                            + ": the model's `where` conditions exclude the logged initial states."
                            + " Check the model and its bounds.");
        }
        return starts;
    }

    /// Returns the initial states of a host, with the packets that it sends initially.
    static List<? extends Outcome.Move<?>> of(Instance modelInstance, int hostIndex) {
        return switch (modelInstance
                .role(hostIndex)
                .start()
                .apply(modelInstance.local(hostIndex))) {
            case Outcome.Move<?> move -> List.of(move);
            case Outcome.OneOf<?>(var alternatives) -> alternatives;
            case Outcome.Skip<?> _, Outcome.Stay<?> _ ->
                    throw new UnreadableLogException(
                            "the model defines no initial state for host "
                                    + modelInstance.hosts().get(hostIndex));
        };
    }
}
