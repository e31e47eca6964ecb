package dev.ironwright.workbench.bounds;

import dev.ironwright.protocols.model.BoundsType;

import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Holds and validates the values entered for the open model's bounds.
public final class BoundsViewModel {

    private final ReadOnlyObjectWrapper<List<BoundField>> fields =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<Map<String, String>> nonDefaultSettings =
            new ReadOnlyObjectWrapper<>(Map.of());
    private final ReadOnlyObjectWrapper<Map<String, String>> commandLineSettings =
            new ReadOnlyObjectWrapper<>(Map.of());
    private final ReadOnlyBooleanWrapper hasModel = new ReadOnlyBooleanWrapper();
    private final ReadOnlyStringWrapper validationError = new ReadOnlyStringWrapper("");
    private Optional<BoundsType> boundsType = Optional.empty();

    /// One field for each bound; replaced when another model is shown.
    public ReadOnlyObjectProperty<List<BoundField>> fieldsProperty() {
        return fields.getReadOnlyProperty();
    }

    /// True while there is a model whose bounds are shown, even when it has none.
    public ReadOnlyBooleanProperty hasModelProperty() {
        return hasModel.getReadOnlyProperty();
    }

    /// The first validation error, or an empty string.
    public ReadOnlyStringProperty validationErrorProperty() {
        return validationError.getReadOnlyProperty();
    }

    /// Shows the bounds of a model.
    ///
    /// @param initialValues the settings of the open variant
    /// @param previousValues the values entered before the model was edited, which are kept
    /// @param docsByBound the doc comment of each bound
    public void showBounds(
            BoundsType shownBoundsType,
            Map<String, String> initialValues,
            Map<String, String> previousValues,
            Map<String, String> docsByBound) {
        boundsType = Optional.of(shownBoundsType);
        var newFields =
                shownBoundsType.bounds().stream()
                        .map(bound ->
                                new BoundField(
                                        bound,
                                        initialValues.getOrDefault(bound.name(), bound.initial()),
                                        docsByBound.getOrDefault(bound.name(), "")))
                        .toList();
        for (var field : newFields) {
            Optional.ofNullable(previousValues.get(field.name()))
                    .ifPresent(field.textProperty()::set);
        }
        fields.set(newFields);
        newFields.forEach(field -> field.textProperty().subscribe(this::validate));
        validate();
    }

    public void clear() {
        boundsType = Optional.empty();
        fields.set(List.of());
        validate();
    }

    public void reset() {
        fields.get().forEach(BoundField::reset);
    }

    /// The values that differ from the model's defaults, in form order.
    public ReadOnlyObjectProperty<Map<String, String>> nonDefaultSettingsProperty() {
        return nonDefaultSettings.getReadOnlyProperty();
    }

    /// The values that a command line must set, given the variant's own defaults.
    public ReadOnlyObjectProperty<Map<String, String>> commandLineSettingsProperty() {
        return commandLineSettings.getReadOnlyProperty();
    }

    private Map<String, String> valuesExcept(Predicate<BoundField> isDefault) {
        var changedValues = new LinkedHashMap<String, String>();
        fields.get().stream()
                .filter(isDefault.negate())
                .forEach(field ->
                        changedValues.put(field.name(), field.textProperty().get().strip()));
        return changedValues;
    }

    /// Returns the text of every field, by the name of its bound.
    public Map<String, String> textsByBound() {
        var textsByBound = new LinkedHashMap<String, String>();
        fields.get().forEach(field -> textsByBound.put(field.name(), field.textProperty().get()));
        return textsByBound;
    }

    private void validate() {
        nonDefaultSettings.set(valuesExcept(BoundField::isModelDefault));
        commandLineSettings.set(valuesExcept(BoundField::hasInitialValue));
        hasModel.set(boundsType.isPresent());
        if (boundsType.isEmpty()) {
            validationError.set("");
            return;
        }
        var invalidField =
                fields.get().stream()
                        .filter(field -> !field.validationError().getValue().isEmpty())
                        .findFirst();
        validationError.set(
                invalidField
                        .map(field -> field.name() + ": " + field.validationError().getValue())
                        .orElseGet(() -> constructorError(boundsType.get())));
    }

    /// Tries to construct the model's bounds from the entered values. Returns the message of
    /// the exception that this throws, or an empty string if the values are accepted.
    private String constructorError(BoundsType boundsType) {
        try {
            boundsType.read(nonDefaultSettings.get());
            return "";
        } catch (RuntimeException e) {
            return e.getMessage() == null ? e.toString() : e.getMessage();
        }
    }
}
