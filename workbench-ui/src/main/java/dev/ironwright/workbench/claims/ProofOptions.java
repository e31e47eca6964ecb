package dev.ironwright.workbench.claims;

import com.google.common.base.Preconditions;
import com.google.common.base.Splitter;

import dev.ironwright.operations.induct.InductionCheck;
import dev.ironwright.operations.prove.ProofAttempt;
import dev.ironwright.operations.prove.SavedLemmas;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.reports.ClaimKind;
import dev.ironwright.reports.options.OptionValueParser;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableMap;
import javafx.collections.ObservableSet;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// The claims and options that the user has chosen for proofs. Choices are kept by name, so that
/// they survive edits.
public final class ProofOptions {

    private static final String DEFAULT_TIME_LIMIT =
            ProofRequest.DEFAULT.timeLimit().toMinutes() + "m";

    private final ObservableMap<String, Boolean> selections = FXCollections.observableHashMap();
    private final ObservableSet<String> assumedMaximums = FXCollections.observableSet();
    private final BooleanProperty assumesLemmas = new SimpleBooleanProperty();
    private final BooleanProperty searchesLemmas = new SimpleBooleanProperty(true);
    private final StringProperty timeLimit = new SimpleStringProperty(DEFAULT_TIME_LIMIT);
    private final StringProperty fixedBounds = new SimpleStringProperty("");

    /// The stored form of the options.
    public record Snapshot(
            Map<String, Boolean> selections,
            Set<String> assumedMaximums,
            boolean assumesLemmas,
            boolean searchesLemmas,
            String timeLimit,
            String fixedBounds) {

        static final Snapshot DEFAULT =
                new Snapshot(Map.of(), Set.of(), false, true, DEFAULT_TIME_LIMIT, "");
    }

    /// The claims that the user has selected or deselected.
    public ObservableMap<String, Boolean> selections() {
        return selections;
    }

    /// The bounds whose `@Range` maximum is assumed.
    ObservableSet<String> assumedMaximums() {
        return assumedMaximums;
    }

    /// Whether only the selected claims are attempted, with the other invariants assumed.
    BooleanProperty assumesLemmasProperty() {
        return assumesLemmas;
    }

    public BooleanProperty searchesLemmasProperty() {
        return searchesLemmas;
    }

    public StringProperty timeLimitProperty() {
        return timeLimit;
    }

    /// The bounds that have only one value in a proof, such as `hosts=3 fair=true`.
    public StringProperty fixedBoundsProperty() {
        return fixedBounds;
    }

    static boolean isProvable(ClaimKind kind) {
        return kind.canBeOmitted() && kind != ClaimKind.GOAL;
    }

    /// By default, the safety claims and the lemmas are selected.
    boolean isSelected(String claimName, ClaimKind kind) {
        return isProvable(kind) && selections.getOrDefault(claimName, !kind.isLiveness());
    }

    /// Returns the request for the selected claims of a model that includes its lemmas.
    ///
    /// @throws IllegalArgumentException if the selection or an option is invalid
    public ProofRequest requestFor(ProofMethod method, Model model) {
        boolean infers = method == ProofMethod.INFER_AND_PROVE;
        var ignored = infers ? SavedLemmas.namesIn(model) : List.<String>of();
        var names =
                model.claims().stream()
                        .filter(it -> !ignored.contains(it.name()))
                        .filter(it -> isSelected(it.name(), ClaimKind.of(it)))
                        .map(ClaimType::name)
                        .toList();
        var request = ProofRequest.DEFAULT.withTimeLimit(parseTimeLimit());
        if (method.isBounded()) {
            var invariants =
                    Values.filter(names, InductionCheck.candidateInvariantNames(model)::contains);
            Preconditions.checkArgument(!invariants.isEmpty(), "Select at least one invariant.");
            return request.withProperties(invariants);
        }
        var safetyNames = ProofAttempt.safetyClaimNames(model);
        Preconditions.checkArgument(!names.isEmpty(), "Select at least one claim.");
        Preconditions.checkArgument(
                !infers || !Collections.disjoint(names, safetyNames),
                "Lemmas are inferred only for safety claims. Select one, or click Prove.");
        boolean isConditional = assumesLemmas.get() && !infers;
        boolean isDefault = names.equals(safetyNames) && !infers && !isConditional;
        var maximums = Values.map(ProofAttempt.boundsWithMaximum(model), BoundsType.Bound::name);
        return request.withAssumedLemmas(isConditional)
                .withProperties(isDefault ? List.of() : names)
                .withKeptMaximums(Values.filter(maximums, assumedMaximums::contains))
                .withFixedBounds(parseFixedBounds(model));
    }

    private Duration parseTimeLimit() {
        var text = timeLimit.get().replaceAll("\\s", "").toLowerCase(Locale.ROOT);
        return text.isEmpty()
                ? ProofRequest.DEFAULT.timeLimit()
                : OptionValueParser.parseDuration(
                        "Time limit", text.matches("\\d+") ? text + "s" : text);
    }

    private Map<String, String> parseFixedBounds(Model model) {
        var settings = new LinkedHashMap<String, String>();
        var bounds = model.bounds().bounds();
        for (var setting :
                Splitter.onPattern("[\\s,;]+(?=[^\\s,;=]+\\s*=)")
                        .trimResults()
                        .omitEmptyStrings()
                        .split(fixedBounds.get())) {
            var parts = Splitter.on('=').limit(2).trimResults().splitToList(setting);
            var names = Values.map(bounds, BoundsType.Bound::name);
            Preconditions.checkArgument(
                    parts.size() == 2 && names.contains(parts.getFirst()),
                    "Fixed bounds needs NAME=VALUE with a name from %s, but has %s.",
                    names,
                    setting);
            settings.put(parts.getFirst(), parts.getLast());
        }
        return settings;
    }

    /// Returns true if an option restricts what a proof shows.
    boolean restrictProofs() {
        return assumesLemmas.get()
                || !searchesLemmas.get()
                || !assumedMaximums.isEmpty()
                || !fixedBounds.get().isBlank();
    }

    Snapshot snapshot() {
        return new Snapshot(
                Map.copyOf(selections),
                Set.copyOf(assumedMaximums),
                assumesLemmas.get(),
                searchesLemmas.get(),
                timeLimit.get(),
                fixedBounds.get());
    }

    void restore(Snapshot snapshot) {
        selections.clear();
        selections.putAll(snapshot.selections);
        assumedMaximums.clear();
        assumedMaximums.addAll(snapshot.assumedMaximums);
        assumesLemmas.set(snapshot.assumesLemmas);
        searchesLemmas.set(snapshot.searchesLemmas);
        timeLimit.set(snapshot.timeLimit);
        fixedBounds.set(snapshot.fixedBounds);
    }
}
