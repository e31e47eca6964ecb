package dev.ironwright.reports.options;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Plan;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;

class SearchOptionsTest {

    @Test
    void emptyOptionsGiveTheDefaultPlan() {
        assertEquals(Plan.DEFAULT.withSelectedSets(true), SearchOptions.of(Map.of()).toPlan());
    }

    @Test
    void commandListsOptionsInCanonicalOrderWithoutDefaults() {
        var options =
                SearchOptions.of(
                        Map.of(
                                "--exact", "",
                                "--workers", "2",
                                "--por", "auto",
                                "--format", "json",
                                "--deadlock", "off",
                                "--checkpoint", "saved"));
        assertEquals(
                "./ironwright check lock --deadlock off --workers 2 --exact --checkpoint saved",
                new CommandLineBuilder("check")
                        .addArgument("lock")
                        .addOptions(options.nonDefaultOptions())
                        .toString());
        assertEquals(options.toPlan(), SearchOptions.of(options.nonDefaultOptions()).toPlan());
        assertEquals(
                List.of("--deadlock", "--workers", "--exact"),
                options.withoutCheckpoint().nonDefaultOptions().keySet().asList());
    }

    @ParameterizedTest
    @CsvSource({
        "--exact, --search, depth-first",
        "--exact, --por, on",
        "--exact, --from, state.itf.json",
        "--checkpoint, --search, iterative-deepening",
        "--checkpoint, --por, on",
        "--keep-going, --goal, Done",
        "--symmetry, --search, depth-first"
    })
    void rejectsConflictingOptions(String option, String other, String value) {
        var options = SearchOptions.of(Map.of(option, "on", other, value));
        var rejection = assertThrows(OptionException.class, options::toPlan);
        assertEquals(option, rejection.optionName());
        assertTrue(rejection.remedy().orElseThrow().contains(option), rejection.remedy()::toString);
    }

    /// Earlier versions of the window saved a time without its unit, and options in another
    /// order.
    @Test
    void savedArgumentsAreNormalizedAndComparedIgnoringOptionOrder() {
        var old = new SavedCheckArguments(List.of("lock", "--max-time", "60", "--exact"));
        assertEquals(List.of("lock", "--max-time", "60s", "--exact"), old.arguments());
        assertTrue(
                old.matches(
                        new SavedCheckArguments(List.of("lock", "--exact", "--max-time", "60s"))));
        assertTrue(!old.matches(new SavedCheckArguments(List.of("lock", "--max-time", "60s"))));
        assertTrue(
                !new SavedCheckArguments(List.of("lock", "--max-depth", "1", "--max-states", "2"))
                        .matches(
                                new SavedCheckArguments(
                                        List.of("lock", "--max-depth", "2", "--max-states", "1"))));
    }
}
