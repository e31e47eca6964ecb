package dev.ironwright.junit;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.protocols.Values;
import dev.ironwright.reports.Sentence;

import org.opentest4j.AssertionFailedError;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Fails a test whose result is in doubt.
final class DoubtAssertions {

    private DoubtAssertions() {}

    /// Prints the accepted doubts, and fails with the others.
    static void assertAccepted(List<Doubt> doubts, Set<Doubt.Kind> accepted) {
        Values.filter(doubts, it -> accepted.contains(it.kind()))
                .forEach(it -> System.err.println(Sentence.of(it)));
        var remaining = Values.filter(doubts, it -> !accepted.contains(it.kind()));
        if (!remaining.isEmpty()) {
            throw new AssertionFailedError(
                    remaining.stream()
                                    .map(it -> Sentence.of(it) + "\n")
                                    .collect(Collectors.joining())
                            + remaining.stream()
                                    .map(it -> "Doubt.Kind." + it.kind().name())
                                    .distinct()
                                    .collect(
                                            Collectors.joining(
                                                    ", ",
                                                    "To accept the result as it is, add accept(",
                                                    ").")));
        }
    }
}
