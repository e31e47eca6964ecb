package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/// Tests that out-of-range numbers are rejected before any memory is allocated.
class LimitsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --workers    | 100000               | from 1 to 1,024
                    --max-depth  | 9999999999           | from 1 to 2,147,483,647
                    --max-states | 99999999999999999999 | of at least 1
                    --max-time   | 99999999h            | 8760h
                    --memory     | 999999999g           | 65536g
                    --memory     | 1m                   | 256m
                    """)
    void optionValueOutsideItsRangeIsRejected(String option, String value, String limit) {
        var err = new ByteArrayOutputStream();
        var stream = new PrintStream(err, true, StandardCharsets.UTF_8);
        int exit = Main.run(new String[] {"check", "lock", option, value}, stream, stream);
        assertEquals(151, exit);
        var errorOutput = err.toString(StandardCharsets.UTF_8).replaceAll("\\s+", " ");
        assertTrue(errorOutput.contains(limit), errorOutput);
    }
}
