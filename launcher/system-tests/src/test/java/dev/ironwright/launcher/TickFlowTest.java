package dev.ironwright.launcher;

import static dev.ironwright.launcher.ModelVersions.lease;
import static dev.ironwright.launcher.ModelVersions.project;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Tests what an export derives from the flow of ticks through a model.
@Tag("extended")
class TickFlowTest {

    /// @param statements compute the end of a lease, `until`
    /// @param length the numbers and parameters in the bound on a lease
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    int until = now.tick() + parameters.length;                         | Arbiter.until, Lease.until, Server.stepDown | length skew skew
                    int until = later(now, 3 * SECOND);                                 | Arbiter.until, Lease.until, Server.stepDown | 10 3 skew skew
                    int until = Optional.of(now).map(it -> it.tick() + 7).orElse(0);    | Arbiter.until, Lease.until, Server.stepDown | 7 skew skew
                    int until = Math.max(now.tick(), self.until) + 1;                   | Arbiter.until, Lease.until, Server.stepDown | ''
                    int until = now.tick() + in.source().index();                       | Arbiter.until, Lease.until, Server.stepDown | ''
                    int until = 1;                                                      | Arbiter.until                               | ''
                    """)
    void findsStoredTicksAndTheLongestLease(String statements, String components, String length)
            throws IOException {
        var source =
                lease(
                        "public final class",
                        "@ClockEpoch(2030) public final class",
                        "int until = now.tick() + parameters.length;",
                        statements,
                        "record Ask()",
                        """
                        static final int SECOND = 10;
                        static int later(Clock clock, int ticks) { return clock.tick() + ticks; }
                        record Ask()\
                        """);
        var server =
                project(source)
                        .file("src/main/java/askedlease/AskedLeaseServer.java")
                        .orElseThrow()
                        .text();
        assertEquals(components, resultOf("tickComponents", server).replace("\"", ""));
        var terms =
                Pattern.compile("(?<=\")\\w+(?=\")|\\d+")
                        .matcher(resultOf("longestLease", server))
                        .results();
        assertEquals(
                length, terms.map(MatchResult::group).sorted().collect(Collectors.joining(" ")));
    }

    private static String resultOf(String method, String source) {
        var matcher =
                Pattern.compile(method + "\\([^;]*?return \\w+\\.of\\(([^;]*)\\);")
                        .matcher(source.replaceAll("\\s+", " "));
        return matcher.find() ? matcher.group(1).strip() : "";
    }
}
