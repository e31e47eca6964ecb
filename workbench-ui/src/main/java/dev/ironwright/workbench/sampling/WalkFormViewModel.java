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
public final class WalkFormViewModel {

    private static final String DEFAULT_WALKS = "1000";
    private static final String DEFAULT_DEPTH = "100";

    private final StringProperty walks = new SimpleStringProperty(DEFAULT_WALKS);
    private final StringProperty depth = new SimpleStringProperty(DEFAULT_DEPTH);
    private final StringProperty seed = new SimpleStringProperty("");
    private final BooleanProperty guided = new SimpleBooleanProperty(true);
    private final LongSupplier randomSeed;

    /// @param randomSeed supplies the seed if the field is blank
    public WalkFormViewModel(LongSupplier randomSeed) {
        this.randomSeed = randomSeed;
    }

    public StringProperty walksProperty() {
        return walks;
    }

    public StringProperty depthProperty() {
        return depth;
    }

    /// The random seed, or empty to choose one for each run.
    public StringProperty seedProperty() {
        return seed;
    }

    /// True if walks prefer rarely taken steps.
    public BooleanProperty guidedProperty() {
        return guided;
    }

    /// Returns the simulation plan that the form specifies.
    ///
    /// @throws IllegalArgumentException if a number is malformed or too small
    WalkPlan plan(boolean deadlock) {
        return new WalkPlan(
                seed.get().isBlank() ? randomSeed.getAsLong() : parseNumber("seed", seed),
                Math.toIntExact(parseNumber("walks", walks)),
                Math.toIntExact(parseNumber("max depth", depth)),
                deadlock,
                guided.get() ? WalkPlan.Choice.GUIDED : WalkPlan.Choice.UNIFORM);
    }

    /// Returns the command-line options that are equivalent to a plan.
    static Map<String, String> flags(WalkPlan plan) {
        var flags = new LinkedHashMap<String, String>();
        flags.put("--seed", String.valueOf(plan.seed()));
        flags.put("--walks", String.valueOf(plan.walks()));
        flags.put("--max-depth", String.valueOf(plan.maxDepth()));
        if (plan.choice() == WalkPlan.Choice.UNIFORM) {
            flags.put("--guided", "off");
        }
        if (!plan.deadlock()) {
            flags.put("--deadlock", "off");
        }
        return flags;
    }

    private static long parseNumber(String name, StringProperty text) {
        try {
            return Math.toIntExact(Long.parseLong(text.get().strip().replace(",", "")));
        } catch (NumberFormatException | ArithmeticException _) {
            throw new IllegalArgumentException(
                    "%s: enter an integer up to %,d instead of '%s'"
                            .formatted(name, Integer.MAX_VALUE, text.get()));
        }
    }
}
