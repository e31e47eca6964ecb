package dev.ironwright.workbench.bounds;

import dev.ironwright.invariants.report.ClaimKind;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.ClaimType;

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
    /// @param doc the claim's doc comment, or empty
    public record Choice(String name, String kind, String doc, BooleanProperty chosen) {}

    private final ReadOnlyObjectWrapper<List<Choice>> choices =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<List<String>> selectedClaims =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<String> problem = new ReadOnlyObjectWrapper<>("");

    /// One for each claim; replaced when another model is shown.
    public ReadOnlyObjectProperty<List<Choice>> choicesProperty() {
        return choices.getReadOnlyProperty();
    }

    /// The names of the selected claims, or an empty list if all are selected.
    public ReadOnlyObjectProperty<List<String>> selectedClaimsProperty() {
        return selectedClaims.getReadOnlyProperty();
    }

    /// The validation error, or an empty string.
    public ReadOnlyObjectProperty<String> problemProperty() {
        return problem.getReadOnlyProperty();
    }

    /// Shows the claims of a model.
    ///
    /// @param deselectedNames the claims that the user deselected before the model was edited
    public void show(Loaded loadedModel, Set<String> deselectedNames) {
        choices.set(
                loadedModel.model().claims().stream()
                        .filter(claim -> kind(loadedModel, claim).mayBeLeftOut())
                        .map(claim ->
                                new Choice(
                                        claim.name(),
                                        kind(loadedModel, claim).word(),
                                        loadedModel.sources().doc(claim.record()).orElse(""),
                                        new SimpleBooleanProperty(
                                                !deselectedNames.contains(claim.name()))))
                        .toList());
        choices.get().forEach(choice -> choice.chosen().subscribe(_ -> validate()));
        validate();
    }

    public void clear() {
        choices.set(List.of());
        validate();
    }

    /// Chooses all claims.
    public void reset() {
        choices.get().forEach(choice -> choice.chosen().set(true));
    }

    public Set<String> deselected() {
        return Set.copyOf(names(false));
    }

    private static ClaimKind kind(Loaded loadedModel, ClaimType claim) {
        return ClaimKind.of(loadedModel.model(), claim.name());
    }

    private List<String> names(boolean chosen) {
        return choices.get().stream()
                .filter(choice -> choice.chosen().get() == chosen)
                .map(Choice::name)
                .toList();
    }

    private void validate() {
        var chosen = names(true);
        selectedClaims.set(chosen.size() == choices.get().size() ? List.of() : chosen);
        problem.set(
                chosen.isEmpty() && !choices.get().isEmpty() ? "Select at least one claim." : "");
    }
}
