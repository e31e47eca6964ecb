package dev.ironwright.workbench.bounds;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.protocols.Network;
import dev.ironwright.reports.options.CommandLineBuilder;
import dev.ironwright.reports.options.SearchOptions;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

class OptionsViewModelTest {

    private static final Plan DEFAULT_PLAN = Plan.DEFAULT.withSelectedSets(true);

    private final OptionsViewModel options = new OptionsViewModel();

    @Test
    void unchangedOptionsProduceTheDefaultSearchPlan() {
        assertEquals(DEFAULT_PLAN, options.plan());
        assertEquals(Map.of(), options.commandLineFlags().get());
    }

    @Test
    void enteredLimitsAppearInTheSearchPlanAndTheCommandLine() {
        options.networkProperty().set(Optional.of(Network.ORDERED_LOSSY));
        options.deadlockProperty().set(false);
        options.workersProperty().set("7");
        options.maxDepthProperty().set("12");
        options.maxStatesProperty().set("1,000,000");
        options.maxTimeProperty().set("5m");
        assertEquals(
                Plan.DEFAULT
                        .withDeadlock(false)
                        .withWorkers(7)
                        .withMaxDepth(12)
                        .withMaxStates(1_000_000)
                        .withMaxTime(Duration.ofMinutes(5)),
                options.plan());
        assertEquals(
                "./ironwright check lock --network ordered-lossy --deadlock off --workers 7"
                        + " --max-depth 12 --max-states 1000000 --max-time 5m",
                command());
        options.reset();
        assertEquals(DEFAULT_PLAN, options.plan());
    }

    @Test
    void chosenReductionsAppearInTheSearchPlanAndTheCommandLine() {
        var strategy = options.strategy();
        strategy.symmetryProperty().set(Plan.Symmetry.ON);
        strategy.partialOrderProperty().set(Plan.PartialOrder.OFF);
        strategy.memoryLimitProperty().set("4 G");
        assertEquals(
                DEFAULT_PLAN
                        .withSymmetry(Plan.Symmetry.ON)
                        .withPartialOrder(Plan.PartialOrder.OFF)
                        .withStorage(Plan.DEFAULT.storage().withMemory(4L << 30)),
                options.plan());
        assertEquals("./ironwright check lock --symmetry on --por off --memory 4g", command());
        strategy.exactComparisonProperty().set(true);
        assertEquals("", options.validationError().get());
        assertEquals(Plan.Symmetry.ON, options.plan().symmetry());
        strategy.symmetryProperty().set(Plan.Symmetry.AUTO);
        assertEquals(Plan.Symmetry.OFF, options.plan().symmetry());
        strategy.orderProperty().set(Order.DEPTH_FIRST);
        assertEquals("exact: requires breadth-first search", options.validationError().get());
        strategy.orderProperty().set(Order.BREADTH_FIRST);
        assertEquals("./ironwright check lock --por off --memory 4g --exact", command());
        options.reset();
        assertEquals(DEFAULT_PLAN, options.plan());
    }

    @ParameterizedTest(name = "depth {0}, states {1}, time {2}: {3}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    0  | '' | ''  | max depth: must be a positive integer
                    '' | x  | ''  | max states: must be a positive integer
                    '' | '' | 5x  | max time: must be a duration such as 60s, 5m or 1h
                    '' | '' | 0s  | max time: must be a duration such as 60s, 5m or 1h
                    3  | 5  | 60  | ''
                    """)
    void invalidLimitProducesAnErrorMessage(
            String depth, String states, String time, String problem) {
        options.maxDepthProperty().set(depth);
        options.maxStatesProperty().set(states);
        options.maxTimeProperty().set(time);
        assertEquals(problem, options.validationError().get());
    }

    private String command() {
        return new CommandLineBuilder("check")
                .addArgument("lock")
                .addOptions(options.commandLineFlags().get())
                .toString();
    }

    /// A duration without a unit means seconds, both in the form and in its command line.
    @Test
    void commandLineAcceptsEveryDurationThatTheFormAccepts() {
        for (var time : List.of("60", "500 ms", "5m")) {
            options.maxTimeProperty().set(time);
            var parsed = SearchOptions.of(options.commandLineFlags().get());
            assertEquals(options.plan().maxTime(), parsed.toPlan().maxTime(), time);
        }
        options.maxTimeProperty().set("60");
        assertEquals("./ironwright check lock --max-time 60s", command());
    }
}
