package dev.ironwright.protocols;

import dev.ironwright.protocols.Setup.PairAgreement;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Evaluates the `condition` conditions of a setup on initial states.
record StartConditions(Setup setup) {

    boolean allow(List<?> starts) {
        return conditions().allMatch(condition -> condition.holds.test(starts));
    }

    Optional<StackTraceElement> excluding(List<? extends List<?>> starts) {
        return conditions()
                .filter(condition -> starts.stream().noneMatch(condition.holds))
                .findFirst()
                .or(() -> conditions().findFirst())
                .flatMap(Condition::location);
    }

    /// A `condition` condition and its source location.
    private record Condition(Optional<StackTraceElement> location, Predicate<List<?>> holds) {}

    private Stream<Condition> conditions() {
        return Stream.concat(
                setup.agreements().stream()
                        .map(each -> new Condition(each.written(), starts -> holds(each, starts))),
                setup.assumptions().stream()
                        .filter(PairAgreement.class::isInstance)
                        .<PairAgreement<?>>map(PairAgreement.class::cast)
                        .map(each ->
                                new Condition(
                                        each.written(), starts -> holds(each, hosts(), starts))));
    }

    /// Returns the ids of all hosts, grouped by role in setup order.
    private List<HostId> hosts() {
        return setup.roles().stream()
                .flatMap(role ->
                        IntStream.range(0, role.hosts()).mapToObj(i -> new HostId(role.name(), i)))
                .toList();
    }

    private static <A, B> boolean holds(Setup.Agreement<A, B> agreement, List<?> starts) {
        var firstRole = agreement.one();
        var secondRole = agreement.other();
        for (int i = 0; i < starts.size(); i++) {
            for (int j = 0; j < starts.size() && firstRole.isInstance(starts.get(i)); j++) {
                if (j != i
                        && secondRole.isInstance(starts.get(j))
                        && !agreement
                                .holds()
                                .test(
                                        firstRole.cast(starts.get(i)),
                                        secondRole.cast(starts.get(j)))) {
                    return false;
                }
            }
        }
        return true;
    }

    private static <H> boolean holds(
            Setup.PairAgreement<H> agreement, List<HostId> hosts, List<?> starts) {
        var hostStates = new ArrayList<At<H>>();
        for (int i = 0; i < hosts.size(); i++) {
            if (hosts.get(i).role().equals(Setup.Role.nameOf(agreement.role()))) {
                hostStates.add(new At<>(hosts.get(i), agreement.role().cast(starts.get(i))));
            }
        }
        return IntStream.range(0, hostStates.size())
                .allMatch(i ->
                        hostStates.subList(i + 1, hostStates.size()).stream()
                                .allMatch(
                                        later -> agreement.holds().test(hostStates.get(i), later)));
    }
}
