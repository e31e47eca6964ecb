package dev.ironwright.workbench.bounds;

import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.reports.options.SearchOptions;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.ObjectBinding;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/// The options of the search: order, reductions, exactness, memory and checkpoints.
public final class SearchStrategyViewModel {

    private final ObjectProperty<Order> searchOrder =
            new SimpleObjectProperty<>(Plan.DEFAULT.order());
    private final ObjectProperty<Order> defaultOrder =
            new SimpleObjectProperty<>(Plan.DEFAULT.order());
    private final ObjectProperty<Plan.Symmetry> symmetry =
            new SimpleObjectProperty<>(Plan.DEFAULT.symmetry());
    private final ObjectProperty<Plan.PartialOrder> partialOrder =
            new SimpleObjectProperty<>(Plan.DEFAULT.partialOrder());
    private final BooleanProperty selectsSets = new SimpleBooleanProperty(true);
    private final BooleanProperty randomSearch = new SimpleBooleanProperty(true);
    private final BooleanProperty exactComparison = new SimpleBooleanProperty();
    private final BooleanProperty optimizationsDisabled = new SimpleBooleanProperty();
    private final StringProperty memoryLimitText = new SimpleStringProperty("");
    private final StringProperty checkpointFolder = new SimpleStringProperty("");
    private final ObjectBinding<Map<String, String>> commandLineFlags =
            Bindings.createObjectBinding(
                    this::nonDefaultFlags,
                    searchOrder,
                    defaultOrder,
                    symmetry,
                    partialOrder,
                    selectsSets,
                    randomSearch,
                    exactComparison,
                    optimizationsDisabled,
                    memoryLimitText,
                    checkpointFolder);

    /// The search order, such as breadth-first or symbolic.
    public ObjectProperty<Order> orderProperty() {
        return searchOrder;
    }

    /// Whether states that differ only by swapping interchangeable hosts or values count as one.
    public ObjectProperty<Plan.Symmetry> symmetryProperty() {
        return symmetry;
    }

    /// Whether partial-order reduction is used.
    public ObjectProperty<Plan.PartialOrder> partialOrderProperty() {
        return partialOrder;
    }

    /// True if a large breadth-first search may give way to a search over sets of states.
    public BooleanProperty selectsSetsProperty() {
        return selectsSets;
    }

    /// True if a long check also searches at random.
    public BooleanProperty randomSearchProperty() {
        return randomSearch;
    }

    /// True if whole states are compared instead of fingerprints.
    public BooleanProperty exactComparisonProperty() {
        return exactComparison;
    }

    /// True if every cache, shortcut and reduction is disabled.
    public BooleanProperty optimizationsDisabledProperty() {
        return optimizationsDisabled;
    }

    /// The memory limit, such as `4g`, or empty for the default.
    public StringProperty memoryLimitProperty() {
        return memoryLimitText;
    }

    /// The folder for checkpoints, or empty to write none.
    public StringProperty checkpointFolderProperty() {
        return checkpointFolder;
    }

    /// The equivalent command-line options. An option without a value maps to an empty string.
    public ObjectBinding<Map<String, String>> commandLineFlags() {
        return commandLineFlags;
    }

    /// Sets the search order that the open model prefers, unless the user has chosen another.
    void setDefaultOrder(Order preferredOrder) {
        if (searchOrder.get() == defaultOrder.get()) {
            searchOrder.set(preferredOrder);
        }
        defaultOrder.set(preferredOrder);
    }

    void reset() {
        searchOrder.set(defaultOrder.get());
        symmetry.set(Plan.DEFAULT.symmetry());
        partialOrder.set(Plan.DEFAULT.partialOrder());
        selectsSets.set(true);
        randomSearch.set(true);
        exactComparison.set(false);
        optimizationsDisabled.set(false);
        memoryLimitText.set("");
        checkpointFolder.set("");
    }

    private Map<String, String> nonDefaultFlags() {
        var flags = new LinkedHashMap<String, String>();
        if (symmetry.get() != Plan.DEFAULT.symmetry()) {
            flags.put("--symmetry", label(symmetry.get()));
        }
        if (defaultOrder.get() != Plan.DEFAULT.order()
                || searchOrder.get() != Plan.DEFAULT.order()
                || !selectsSets.get()) {
            flags.put("--search", searchOrder.get().label());
        }
        if (partialOrder.get() != Plan.DEFAULT.partialOrder()) {
            flags.put("--por", label(partialOrder.get()));
        }
        if (!randomSearch.get()) {
            flags.put(SearchOptions.RANDOM_SEARCH_OPTION, "off");
        }
        if (!memoryLimitText.get().isBlank()) {
            flags.put(
                    "--memory",
                    memoryLimitText.get().replaceAll("\\s", "").toLowerCase(Locale.ROOT));
        }
        if (exactComparison.get()) {
            flags.put("--exact", "");
        }
        if (optimizationsDisabled.get()) {
            flags.put(SearchOptions.NO_OPTIMIZATIONS_OPTION, "");
        }
        if (!checkpointFolder.get().isBlank()) {
            flags.put(SearchOptions.CHECKPOINT_OPTION, checkpointFolder.get().strip());
        }
        return flags;
    }

    static String label(Enum<?> choice) {
        return choice.name().toLowerCase(Locale.ROOT);
    }
}
