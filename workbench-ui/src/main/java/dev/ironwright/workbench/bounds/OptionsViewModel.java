package dev.ironwright.workbench.bounds;

import com.google.common.collect.ImmutableMap;

import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.options.OptionException;
import dev.ironwright.invariants.options.SearchOptions;
import dev.ironwright.protocols.Network;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.ObjectBinding;
import javafx.beans.binding.StringBinding;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Holds and validates the search options: network type, deadlock detection, workers and
/// limits.
public final class OptionsViewModel {

    /// Maps command-line options to form labels.
    private static final ImmutableMap<String, String> FIELDS =
            ImmutableMap.of(
                    "--workers",
                    "workers",
                    "--max-depth",
                    "max depth",
                    "--max-states",
                    "max states",
                    "--max-time",
                    "max time",
                    "--memory",
                    "memory",
                    "--symmetry",
                    "symmetry",
                    "--exact",
                    "exact",
                    SearchOptions.NO_OPTIMIZATIONS,
                    "disable optimizations",
                    SearchOptions.CHECKPOINT,
                    "checkpoint");

    private final SearchStrategyViewModel strategy = new SearchStrategyViewModel();
    private final ObjectProperty<Optional<Network>> network =
            new SimpleObjectProperty<>(Optional.empty());
    private final BooleanProperty deadlock = new SimpleBooleanProperty(Plan.DEFAULT.deadlock());
    private final StringProperty workers =
            new SimpleStringProperty(String.valueOf(Plan.DEFAULT.workers()));
    private final StringProperty maxDepth = new SimpleStringProperty("");
    private final StringProperty maxStates = new SimpleStringProperty("");
    private final StringProperty maxTime = new SimpleStringProperty("");
    private final ObjectBinding<Map<String, String>> flags =
            Bindings.createObjectBinding(
                    () -> searchOptions().flags(),
                    network,
                    deadlock,
                    workers,
                    maxDepth,
                    maxStates,
                    maxTime,
                    strategy.flags());
    private final StringBinding problem = Bindings.createStringBinding(this::validate, flags);

    public SearchStrategyViewModel strategy() {
        return strategy;
    }

    /// The network that overrides the model's own, if any.
    public ObjectProperty<Optional<Network>> networkProperty() {
        return network;
    }

    public BooleanProperty deadlockProperty() {
        return deadlock;
    }

    public StringProperty workersProperty() {
        return workers;
    }

    /// Levels to explore; empty for all.
    public StringProperty maxDepthProperty() {
        return maxDepth;
    }

    /// Distinct states to stop after; empty for no limit.
    public StringProperty maxStatesProperty() {
        return maxStates;
    }

    /// Time to stop after, such as `60s`; empty for no limit.
    public StringProperty maxTimeProperty() {
        return maxTime;
    }

    /// The validation error, or an empty string.
    public StringBinding problem() {
        return problem;
    }

    /// The equivalent command-line options, omitting defaults.
    public ObjectBinding<Map<String, String>> flags() {
        return flags;
    }

    public void reset() {
        strategy.reset();
        network.set(Optional.empty());
        deadlock.set(Plan.DEFAULT.deadlock());
        workers.set(String.valueOf(Plan.DEFAULT.workers()));
        maxDepth.set("");
        maxStates.set("");
        maxTime.set("");
    }

    /// Returns the search plan that [#flags] specifies.
    ///
    /// @throws IllegalArgumentException if [#problem] is not empty
    public Plan plan() {
        return searchOptions().plan();
    }

    private String validate() {
        try {
            // Read the binding: JavaFX invalidates it again only after it has been read.
            SearchOptions.of(flags.get()).plan();
            return "";
        } catch (OptionException e) {
            // Only conflicts carry advice. Otherwise the reason describes the valid values.
            var reason = e.advice().isPresent() ? e.reason() : "must be " + e.reason();
            return FIELDS.getOrDefault(e.option(), e.option()) + ": " + reason;
        }
    }

    SearchOptions searchOptions() {
        var options = new LinkedHashMap<>(strategy.flags().get());
        network.get().ifPresent(kind -> options.put("--network", kind.label()));
        options.put("--deadlock", deadlock.get() ? "on" : "off");
        if (!workers.get().strip().equals(String.valueOf(Plan.DEFAULT.workers()))) {
            options.put("--workers", withoutSeparators(workers));
        }
        putUnlessBlank(options, "--max-depth", maxDepth);
        putUnlessBlank(options, "--max-states", maxStates);
        if (!maxTime.get().isBlank()) {
            var time = withoutSeparators(maxTime);
            options.put("--max-time", time.matches("\\d+") ? time + "s" : time);
        }
        return SearchOptions.of(options);
    }

    private static void putUnlessBlank(
            Map<String, String> flags, String name, StringProperty value) {
        if (!value.get().isBlank()) {
            flags.put(name, withoutSeparators(value));
        }
    }

    private static String withoutSeparators(StringProperty value) {
        return value.get().replaceAll("[\\s,_]", "");
    }
}
