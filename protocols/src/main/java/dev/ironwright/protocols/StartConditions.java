package dev.ironwright.protocols;

import dev.ironwright.protocols.Setup.PairAgreement;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Evaluates the `where` conditions of a setup on initial states.
record StartConditions(Setup setup) {

    boolean allow(List<?> starts) {
        return wheres().allMatch(where -> where.holds.test(starts));
    }

    Optional<StackTraceElement> excluding(List<? extends List<?>> starts) {
        return wheres().filter(where -> starts.stream().noneMatch(where.holds))
                .findFirst()
                .or(() -> wheres().findFirst())
                .flatMap(Where::written);
    }

    /// A `where` condition and its source location.
    private record Where(Optional<StackTraceElement> written, Predicate<List<?>> holds) {}

    private Stream<Where> wheres() {
        return Stream.concat(
                setup.agreements().stream().map(each -> new Where(each.written(), each::holdsFor)),
                setup.assumptions().stream()
                        .filter(PairAgreement.class::isInstance)
                        .<PairAgreement<?>>map(PairAgreement.class::cast)
                        .map(each ->
                                new Where(
                                        each.written(), starts -> each.holdsFor(hosts(), starts))));
    }

    /// All hosts, role by role.
    private List<HostId> hosts() {
        return setup.roles().stream()
                .flatMap(role ->
                        IntStream.range(0, role.hosts()).mapToObj(i -> new HostId(role.name(), i)))
                .toList();
    }
}
