package dev.ironwright.workbench.sampling;

import dev.ironwright.explorer.WalkPlan;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/// The options for random simulation: number of walks, depth, seed and guidance.
public final class SimulationFormViewModel {

    private static final String DEFAULT_WALK_COUNT = "1000";
    private static final String DEFAULT_MAX_DEPTH = "100";

    private final StringProperty walkCountText = new SimpleStringProperty(DEFAULT_WALK_COUNT);
    private final StringProperty maxDepthText = new SimpleStringProperty(DEFAULT_MAX_DEPTH);
    private final StringProperty seedText = new SimpleStringProperty("");
    private final BooleanProperty prefersRareSteps = new SimpleBooleanProperty(true);
    private final LongSupplier randomSeedSupplier;

    /// @param randomSeedSupplier supplies the seed if the field is blank
    public SimulationFormViewModel(LongSupplier randomSeedSupplier) {
        this.randomSeedSupplier = randomSeedSupplier;
    }

    public StringProperty walkCountTextProperty() {
        return walkCountText;
    }

    public StringProperty maxDepthTextProperty() {
        return maxDepthText;
    }

    /// The random seed, or empty to choose one for each run.
    public StringProperty seedTextProperty() {
        return seedText;
    }

    /// True if walks prefer rarely taken steps.
    public BooleanProperty prefersRareStepsProperty() {
        return prefersRareSteps;
    }

    /// Returns the simulation plan that the form specifies.
    ///
    /// @throws IllegalArgumentException if a number is malformed or too small
    WalkPlan toWalkPlan(boolean checkDeadlock) {
        return new WalkPlan(
                seedText.get().isBlank()
                        ? randomSeedSupplier.getAsLong()
                        : parseNumber("seed", seedText),
                Math.toIntExact(parseNumber("walks", walkCountText)),
                Math.toIntExact(parseNumber("max depth", maxDepthText)),
                checkDeadlock,
                prefersRareSteps.get() ? WalkPlan.Choice.GUIDED : WalkPlan.Choice.UNIFORM);
    }

    /// Returns the command-line options that are equivalent to a plan.
    static Map<String, String> commandLineOptions(WalkPlan plan) {
        var options = new LinkedHashMap<String, String>();
        options.put("--seed", String.valueOf(plan.seed()));
        options.put("--walks", String.valueOf(plan.walks()));
        options.put("--max-depth", String.valueOf(plan.maxDepth()));
        if (plan.choice() == WalkPlan.Choice.UNIFORM) {
            options.put("--guided", "off");
        }
        if (!plan.deadlock()) {
            options.put("--deadlock", "off");
        }
        return options;
    }

    private static long parseNumber(String fieldName, StringProperty text) {
        try {
            return Math.toIntExact(Long.parseLong(text.get().strip().replace(",", "")));
        } catch (NumberFormatException | ArithmeticException _) {
            throw new IllegalArgumentException(
                    "%s: enter an integer up to %,d instead of '%s'"
                            .formatted(fieldName, Integer.MAX_VALUE, text.get()));
        }
    }
}
