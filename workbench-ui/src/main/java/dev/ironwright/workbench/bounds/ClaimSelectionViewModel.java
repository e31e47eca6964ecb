package dev.ironwright.workbench.bounds;

import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.reports.ClaimKind;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;

import java.util.List;
import java.util.Set;

/// Tracks which of the model's claims are selected for the next search.
public final class ClaimSelectionViewModel {

    /// A claim that the user can deselect. Constraints and final-state predicates always apply.
    ///
    /// @param docComment the claim's doc comment, or empty
    public record ClaimChoice(
            String name, String kindLabel, String docComment, BooleanProperty selected) {}

    private final ReadOnlyObjectWrapper<List<ClaimChoice>> choices =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<List<String>> selectedClaims =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<String> validationError = new ReadOnlyObjectWrapper<>("");

    /// One for each claim; replaced when another model is shown.
    public ReadOnlyObjectProperty<List<ClaimChoice>> choicesProperty() {
        return choices.getReadOnlyProperty();
    }

    /// The names of the selected claims, or an empty list if all are selected.
    public ReadOnlyObjectProperty<List<String>> selectedClaimsProperty() {
        return selectedClaims.getReadOnlyProperty();
    }

    /// The validation error, or an empty string.
    public ReadOnlyObjectProperty<String> validationErrorProperty() {
        return validationError.getReadOnlyProperty();
    }

    /// Shows the claims of a model.
    ///
    /// @param deselectedNames the claims that the user deselected before the model was edited
    public void showClaims(Loaded loadedModel, Set<String> deselectedNames) {
        choices.set(
                loadedModel.model().claims().stream()
                        .filter(claim -> claimKindOf(loadedModel, claim).canBeOmitted())
                        .map(claim ->
                                new ClaimChoice(
                                        claim.name(),
                                        claimKindOf(loadedModel, claim).displayName(),
                                        loadedModel.sources().doc(claim.record()).orElse(""),
                                        new SimpleBooleanProperty(
                                                !deselectedNames.contains(claim.name()))))
                        .toList());
        choices.get().forEach(choice -> choice.selected().subscribe(_ -> validate()));
        validate();
    }

    public void clear() {
        choices.set(List.of());
        validate();
    }

    /// Chooses all claims.
    public void reset() {
        choices.get().forEach(choice -> choice.selected().set(true));
    }

    public Set<String> deselectedNames() {
        return Set.copyOf(namesWithSelection(false));
    }

    private static ClaimKind claimKindOf(Loaded loadedModel, ClaimType claim) {
        return ClaimKind.of(loadedModel.model(), claim.name());
    }

    private List<String> namesWithSelection(boolean isSelected) {
        return choices.get().stream()
                .filter(choice -> choice.selected().get() == isSelected)
                .map(ClaimChoice::name)
                .toList();
    }

    private void validate() {
        var selectedNames = namesWithSelection(true);
        selectedClaims.set(
                selectedNames.size() == choices.get().size() ? List.of() : selectedNames);
        validationError.set(
                selectedNames.isEmpty() && !choices.get().isEmpty()
                        ? "Select at least one claim."
                        : "");
    }
}
