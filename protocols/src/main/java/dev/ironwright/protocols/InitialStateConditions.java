package dev.ironwright.protocols;

import dev.ironwright.protocols.Setup.PairAgreement;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Evaluates the `where` conditions of a setup on initial states.
record InitialStateConditions(Setup setup) {

    boolean allowsInitialState(List<?> initialStates) {
        return conditions().allMatch(condition -> condition.predicate.test(initialStates));
    }

    Optional<StackTraceElement> findExcludingLocation(List<? extends List<?>> initialStates) {
        return conditions()
                .filter(condition -> initialStates.stream().noneMatch(condition.predicate))
                .findFirst()
                .or(() -> conditions().findFirst())
                .flatMap(Condition::location);
    }

    /// A `where` condition and its source location.
    private record Condition(Optional<StackTraceElement> location, Predicate<List<?>> predicate) {}

    private Stream<Condition> conditions() {
        return Stream.concat(
                setup.agreements().stream()
                        .map(declaration ->
                                new Condition(
                                        declaration.written(),
                                        initialStates -> holds(declaration, initialStates))),
                setup.assumptions().stream()
                        .filter(PairAgreement.class::isInstance)
                        .<PairAgreement<?>>map(PairAgreement.class::cast)
                        .map(declaration ->
                                new Condition(
                                        declaration.written(),
                                        initialStates ->
                                                holds(declaration, allHostIds(), initialStates))));
    }

    /// Returns the ids of all hosts, grouped by role in setup order.
    private List<HostId> allHostIds() {
        return setup.roles().stream()
                .flatMap(role ->
                        IntStream.range(0, role.hosts()).mapToObj(i -> new HostId(role.name(), i)))
                .toList();
    }

    private static <A, B> boolean holds(Setup.Agreement<A, B> agreement, List<?> initialStates) {
        var firstStateClass = agreement.one();
        var secondStateClass = agreement.other();
        for (int i = 0; i < initialStates.size(); i++) {
            for (int j = 0;
                    j < initialStates.size() && firstStateClass.isInstance(initialStates.get(i));
                    j++) {
                if (j != i
                        && secondStateClass.isInstance(initialStates.get(j))
                        && !agreement
                                .holds()
                                .test(
                                        firstStateClass.cast(initialStates.get(i)),
                                        secondStateClass.cast(initialStates.get(j)))) {
                    return false;
                }
            }
        }
        return true;
    }

    private static <H> boolean holds(
            Setup.PairAgreement<H> agreement, List<HostId> hosts, List<?> initialStates) {
        var hostStates = new ArrayList<At<H>>();
        for (int i = 0; i < hosts.size(); i++) {
            if (hosts.get(i).role().equals(Setup.Role.nameOf(agreement.role()))) {
                hostStates.add(new At<>(hosts.get(i), agreement.role().cast(initialStates.get(i))));
            }
        }
        return IntStream.range(0, hostStates.size())
                .allMatch(i ->
                        hostStates.subList(i + 1, hostStates.size()).stream()
                                .allMatch(laterHost ->
                                        agreement.holds().test(hostStates.get(i), laterHost)));
    }
}
