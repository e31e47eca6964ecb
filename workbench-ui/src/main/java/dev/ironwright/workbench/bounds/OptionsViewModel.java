package dev.ironwright.workbench.bounds;

import com.google.common.collect.ImmutableMap;

import dev.ironwright.explorer.Plan;
import dev.ironwright.protocols.Network;
import dev.ironwright.reports.options.OptionException;
import dev.ironwright.reports.options.SearchOptions;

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
    private static final ImmutableMap<String, String> FIELD_LABELS_BY_OPTION =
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
                    SearchOptions.NO_OPTIMIZATIONS_OPTION,
                    "disable optimizations",
                    SearchOptions.CHECKPOINT_OPTION,
                    "checkpoint");

    private final SearchStrategyViewModel strategy = new SearchStrategyViewModel();
    private final ObjectProperty<Optional<Network>> networkOverride =
            new SimpleObjectProperty<>(Optional.empty());
    private final BooleanProperty detectsDeadlock =
            new SimpleBooleanProperty(Plan.DEFAULT.deadlock());
    private final StringProperty workerCountText =
            new SimpleStringProperty(String.valueOf(Plan.DEFAULT.workers()));
    private final StringProperty maxDepthText = new SimpleStringProperty("");
    private final StringProperty maxStatesText = new SimpleStringProperty("");
    private final StringProperty maxTimeText = new SimpleStringProperty("");
    private final ObjectBinding<Map<String, String>> commandLineFlags =
            Bindings.createObjectBinding(
                    () -> searchOptions().nonDefaultOptions(),
                    networkOverride,
                    detectsDeadlock,
                    workerCountText,
                    maxDepthText,
                    maxStatesText,
                    maxTimeText,
                    strategy.commandLineFlags());
    private final StringBinding validationError =
            Bindings.createStringBinding(this::findValidationError, commandLineFlags);

    public SearchStrategyViewModel strategy() {
        return strategy;
    }

    /// The network that overrides the model's own, if any.
    public ObjectProperty<Optional<Network>> networkProperty() {
        return networkOverride;
    }

    public BooleanProperty deadlockProperty() {
        return detectsDeadlock;
    }

    public StringProperty workersProperty() {
        return workerCountText;
    }

    /// Levels to explore; empty for all.
    public StringProperty maxDepthProperty() {
        return maxDepthText;
    }

    /// Distinct states to stop after; empty for no limit.
    public StringProperty maxStatesProperty() {
        return maxStatesText;
    }

    /// Time to stop after, such as `60s`; empty for no limit.
    public StringProperty maxTimeProperty() {
        return maxTimeText;
    }

    /// The validation error, or an empty string.
    public StringBinding validationError() {
        return validationError;
    }

    /// The equivalent command-line options, omitting defaults.
    public ObjectBinding<Map<String, String>> commandLineFlags() {
        return commandLineFlags;
    }

    public void reset() {
        strategy.reset();
        networkOverride.set(Optional.empty());
        detectsDeadlock.set(Plan.DEFAULT.deadlock());
        workerCountText.set(String.valueOf(Plan.DEFAULT.workers()));
        maxDepthText.set("");
        maxStatesText.set("");
        maxTimeText.set("");
    }

    /// Returns the search plan that [#commandLineFlags] specifies.
    ///
    /// @throws IllegalArgumentException if [#validationError] is not empty
    public Plan plan() {
        return searchOptions().toPlan();
    }

    private String findValidationError() {
        try {
            // Read the binding: JavaFX invalidates it again only after it has been read.
            SearchOptions.of(commandLineFlags.get()).toPlan();
            return "";
        } catch (OptionException e) {
            // Only conflicts carry advice. Otherwise the reason describes the valid values.
            var reason = e.remedy().isPresent() ? e.reason() : "must be " + e.reason();
            return FIELD_LABELS_BY_OPTION.getOrDefault(e.optionName(), e.optionName())
                    + ": "
                    + reason;
        }
    }

    SearchOptions searchOptions() {
        var options = new LinkedHashMap<>(strategy.commandLineFlags().get());
        networkOverride.get().ifPresent(network -> options.put("--network", network.label()));
        options.put("--deadlock", detectsDeadlock.get() ? "on" : "off");
        if (!workerCountText.get().strip().equals(String.valueOf(Plan.DEFAULT.workers()))) {
            options.put("--workers", withoutSeparators(workerCountText));
        }
        putUnlessBlank(options, "--max-depth", maxDepthText);
        putUnlessBlank(options, "--max-states", maxStatesText);
        if (!maxTimeText.get().isBlank()) {
            var timeText = withoutSeparators(maxTimeText);
            options.put("--max-time", timeText.matches("\\d+") ? timeText + "s" : timeText);
        }
        return SearchOptions.of(options);
    }

    private static void putUnlessBlank(
            Map<String, String> flags, String flagName, StringProperty value) {
        if (!value.get().isBlank()) {
            flags.put(flagName, withoutSeparators(value));
        }
    }

    private static String withoutSeparators(StringProperty value) {
        return value.get().replaceAll("[\\s,_]", "");
    }
}
