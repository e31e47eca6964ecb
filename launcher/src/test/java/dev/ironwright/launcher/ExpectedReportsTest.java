package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Compares the report of each operation with a file. Run with `-Dreports.update=true` to
/// rewrite the files after an intended change.
class ExpectedReportsTest {

    private static final Path EXPECTED =
            Path.of("src/test/resources/dev/ironwright/launcher/reports");

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    holds      | check lock
                    vacuous    | check lock --set lastEpoch=1
                    limit      | check lock --max-depth 3
                    violated   | check lock:wrong-witness
                    refinement | check two-phase-commit:commits-early --property RefinesTransactionCommit
                    history    | check abd-register:reads-the-future --property ActsAsOneRegister
                    deadlock   | check philosophers
                    lasso      | liveness alternating-bit:unlucky
                    chain      | liveness lock:keeps-the-lock --set fair=true --set hosts=2
                    simulate   | simulate lock:announces-the-next --seed 1 --walks 100
                    estimate   | estimate lock --max-time 5m
                    induct     | induct lock --set hosts=2 --set lastEpoch=2 --invariant MutualExclusion
                    prove      | prove lock-server
                    mutate     | mutate lock --limit 2 --max-states 50 --property MutualExclusion
                    generate   | generate lock:announces-the-next
                    """)
    void textReportMatchesGoldenFile(String name, String command, @TempDir Path folder)
            throws IOException {
        var arguments = new ArrayList<>(List.of(command.split(" ")));
        if (!List.of("simulate", "prove").contains(name)) {
            arguments.addAll(List.of("--workers", "1"));
        }
        if (name.equals("generate")) {
            arguments.addAll(List.of("--out", folder.toString()));
        }
        var run = Run.of(arguments.toArray(String[]::new));
        assertTrue(!run.out().isEmpty(), run::err);
        var out = run.out().replace("\r\n", "\n");
        var actual =
                withoutMeasurements(out.substring(out.indexOf("\n\n") + 2))
                                .replaceAll(
                                        "\\d+ files in\\s+" + Pattern.quote(folder.toString()),
                                        "<files>")
                        + "exit status "
                        + run.exit()
                        + "\n";
        var file = EXPECTED.resolve(name + ".txt");
        if (Boolean.getBoolean("reports.update")) {
            Files.writeString(file, actual);
        }
        assertEquals(Files.readString(file).replace("\r\n", "\n"), actual, run::err);
    }

    static String withoutMeasurements(String text) {
        return text.replaceAll("\\d+\\.\\d+ s\\b", "<time>")
                .replaceAll("[\\d,]+ generated/s", "<rate>")
                .replaceAll("\\.java:\\d+", ".java:<line>")
                .replaceAll("\\d+ solver calls?", "<solver calls>")
                .replaceAll("[\\d,]+ comparisons", "<comparisons>")
                .replaceAll(".*iB of memory.*\\n", "");
    }
}
