package dev.ironwright.workbench.trace.detail;

import dev.ironwright.reports.flow.ValueLocation;
import dev.ironwright.reports.flow.ValuePath;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.FollowValueEvent;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.controls.StatusLabels;
import dev.ironwright.workbench.trace.model.FieldDiff;
import dev.ironwright.workbench.trace.model.StateCard;
import dev.ironwright.workbench.trace.model.TraceSelection;
import dev.ironwright.workbench.trace.model.WatchList;

import javafx.beans.property.SimpleStringProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Insets;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Displays host states and variables at the selected step, highlighting changes.
public final class StateView extends VBox {

    /// A value up to this length is shown whole.
    private static final int MAX_UNTRUNCATED_LENGTH = 240;

    /// The number of characters shown of a longer value.
    private static final int TRUNCATED_LENGTH = 160;

    /// The number of lines shown at each end of a long run of unchanged elements.
    private static final int LINES_SHOWN_AT_EACH_END = 5;

    private final TraceSelection traceSelection;
    private final ObservableValue<String> onlyShownCardName;
    private final Optional<WatchList> watchList;
    private final VBox cardsBox = new VBox();

    /// Shared by all fields, because each tooltip is a separate window.
    private final Tooltip watchTooltip =
            Buttons.createTooltip(
                    "Click the name to watch or stop watching this field, or the value to go to the"
                            + " step that wrote it.");

    private final ScrollPane scrollPane = new ScrollPane(cardsBox);

    /// Creates a view of all hosts.
    public StateView(TraceSelection traceSelection) {
        this(traceSelection, new SimpleStringProperty(""));
    }

    /// Creates a view of all hosts, in which clicking a field adds it to the watch list.
    public StateView(TraceSelection traceSelection, WatchList watchList) {
        this(traceSelection, new SimpleStringProperty(""), Optional.of(watchList));
        watchList.watchesProperty().subscribe(_ -> showStateCards());
    }

    /// @param onlyShownCardName the name of the only card that is shown; empty for all
    public StateView(TraceSelection traceSelection, ObservableValue<String> onlyShownCardName) {
        this(traceSelection, onlyShownCardName, Optional.empty());
    }

    private StateView(
            TraceSelection traceSelection,
            ObservableValue<String> onlyShownCardName,
            Optional<WatchList> watchList) {
        this.watchList = watchList;
        this.traceSelection = traceSelection;
        this.onlyShownCardName = onlyShownCardName;
        getStyleClass().add("state");
        var changesOnlyCheckBox = new CheckBox("Changes only");
        changesOnlyCheckBox
                .selectedProperty()
                .bindBidirectional(traceSelection.showChangesOnlyProperty());
        var header = new HBox(changesOnlyCheckBox);
        header.getStyleClass().add("tab-head");
        cardsBox.getStyleClass().add("cards");
        scrollPane.setFitToWidth(true);
        scrollPane.setFocusTraversable(true);
        scrollPane.getStyleClass().add("cards-scroll");
        VBox.setVgrow(scrollPane, Priority.ALWAYS);
        getChildren().addAll(header, scrollPane);
        traceSelection
                .stateCardsProperty()
                .when(Panes.isShown(this))
                .subscribe(_ -> showStateCards());
        traceSelection.showChangesOnlyProperty().subscribe(_ -> showStateCards());
        onlyShownCardName.subscribe(_ -> showStateCards());
        sceneProperty().subscribe(_ -> Panes.runAfterLayout(this, this::revealChangedCard));
    }

    private void showStateCards() {
        var showChangesOnly =
                traceSelection.showChangesOnlyProperty().get()
                        && traceSelection.selectedStateIndexProperty().get() > 0;
        var shownCardName = onlyShownCardName.getValue();
        cardsBox.getChildren()
                .setAll(
                        traceSelection.stateCardsProperty().get().stream()
                                .filter(card ->
                                        shownCardName.isEmpty()
                                                || card.name().equals(shownCardName))
                                .filter(card -> !showChangesOnly || card.hasChanges())
                                .map(card -> createCardNode(card, showChangesOnly))
                                .toList());
        if (traceSelection.selectedStateIndexProperty().get() == 0) {
            scrollPane.setVvalue(0);
        } else if (shownCardName.isEmpty()) {
            Panes.runAfterLayout(this, this::revealChangedCard);
        }
        if (cardsBox.getChildren().isEmpty()
                && !traceSelection.stateCardsProperty().get().isEmpty()) {
            var emptyLabel =
                    new Label(
                            shownCardName.isEmpty()
                                    ? "This step changed no host state or variable."
                                    : "This step did not change " + shownCardName + ".");
            emptyLabel.getStyleClass().add("quiet");
            cardsBox.getChildren().add(emptyLabel);
        }
    }

    /// Scrolls to the first panel, such as a host's, whose state the selected step changed.
    /// Does nothing if that panel is already visible.
    private void revealChangedCard() {
        cardsBox.getChildren().stream()
                .filter(card -> card.getStyleClass().contains("card-changed"))
                .findFirst()
                .ifPresent(card -> {
                    double viewportHeight = scrollPane.getViewportBounds().getHeight();
                    double scrollableHeight = cardsBox.getHeight() - viewportHeight;
                    double cardTop = card.getBoundsInParent().getMinY() - 10;
                    double scrollOffset = scrollPane.getVvalue() * Math.max(0, scrollableHeight);
                    double cardBottom = card.getBoundsInParent().getMaxY() + 10;
                    if (scrollableHeight > 0
                            && (cardTop < scrollOffset
                                    || cardBottom > scrollOffset + viewportHeight)) {
                        scrollPane.setVvalue(Math.clamp(cardTop / scrollableHeight, 0, 1));
                    }
                });
    }

    private Node createCardNode(StateCard card, boolean showChangesOnly) {
        var nameLabel = new Label(card.name());
        nameLabel.getStyleClass().add("card-name");
        if (card.roleIndex() >= 0) {
            nameLabel.getStyleClass().add("lane-" + Math.floorMod(card.roleIndex(), 6));
        }
        var header = new HBox(8, nameLabel, Panes.spacer());
        if (card.hasChanges()) {
            var changedBadge = new Label("changed");
            changedBadge.getStyleClass().add("badge-changed");
            changedBadge.setMinWidth(USE_PREF_SIZE);
            header.getChildren().add(changedBadge);
        }
        var cardBox = new VBox(header, createFieldRows(card, showChangesOnly));
        cardBox.getChildren().addAll(1, StatusLabels.of(card.status()));
        cardBox.getStyleClass().add("card");
        cardBox.getStyleClass().add(card.hasChanges() ? "card-changed" : "card-same");
        return cardBox;
    }

    private Node createFieldRows(StateCard card, boolean showChangesOnly) {
        var fields = card.fieldDiffs();
        var rowsBox = new VBox();
        rowsBox.getStyleClass().add("fields");
        int runStart = 0;
        while (runStart < fields.size()) {
            int runEnd = runStart + 1;
            while (runEnd < fields.size()
                    && areUnchangedSiblings(fields.get(runStart), fields.get(runEnd))) {
                runEnd++;
            }
            if (!showChangesOnly
                    || fields.get(runStart).changeKind() != FieldDiff.ChangeKind.SAME) {
                addFieldRows(card, fields.subList(runStart, runEnd), rowsBox);
            }
            runStart = runEnd;
        }
        if (fields.isEmpty()) {
            rowsBox.getChildren().add(new TextFlow(styledText("no state", "field-same")));
        }
        return rowsBox;
    }

    /// Returns true if both fields are unchanged and have the same nesting depth. Returns
    /// false for top-level fields.
    private static boolean areUnchangedSiblings(FieldDiff firstField, FieldDiff nextField) {
        return firstField.nestingDepth() > 0
                && nextField.nestingDepth() == firstField.nestingDepth()
                && firstField.changeKind() == FieldDiff.ChangeKind.SAME
                && nextField.changeKind() == FieldDiff.ChangeKind.SAME;
    }

    /// Adds a line for each field. If there are many, shows only the first and last few, with
    /// a link between them that reveals the rest.
    private void addFieldRows(StateCard card, List<FieldDiff> fields, VBox container) {
        int hiddenFieldCount = fields.size() - 2 * LINES_SHOWN_AT_EACH_END;
        if (hiddenFieldCount < LINES_SHOWN_AT_EACH_END) {
            fields.forEach(field -> container.getChildren().add(createFieldRow(card, field)));
            return;
        }
        fields.subList(0, LINES_SHOWN_AT_EACH_END)
                .forEach(field -> container.getChildren().add(createFieldRow(card, field)));
        var expandLink = new Hyperlink(String.format(Locale.ROOT, "%,d more", hiddenFieldCount));
        expandLink.getStyleClass().add("field-more");
        var expandLinkRow = new TextFlow(expandLink);
        expandLinkRow.setPadding(indentPadding(fields.getFirst()));
        expandLink.setOnAction(_ -> {
            int insertIndex = container.getChildren().indexOf(expandLinkRow);
            container.getChildren().remove(expandLinkRow);
            container
                    .getChildren()
                    .addAll(
                            insertIndex,
                            fields
                                    .subList(
                                            LINES_SHOWN_AT_EACH_END,
                                            LINES_SHOWN_AT_EACH_END + hiddenFieldCount)
                                    .stream()
                                    .map(field -> createFieldRow(card, field))
                                    .toList());
        });
        container.getChildren().add(expandLinkRow);
        fields.subList(LINES_SHOWN_AT_EACH_END + hiddenFieldCount, fields.size())
                .forEach(field -> container.getChildren().add(createFieldRow(card, field)));
    }

    private static Insets indentPadding(FieldDiff field) {
        return new Insets(1, 6, 1, 6 + 14.0 * field.nestingDepth());
    }

    /// Creates a line of text that shows a field's name, old value and new value.
    private TextFlow createFieldRow(StateCard card, FieldDiff field) {
        var textFlow = new TextFlow();
        var kindStyleClass = "field-" + field.changeKind().name().toLowerCase(Locale.ROOT);
        textFlow.getStyleClass().addAll("field", kindStyleClass);
        textFlow.setPadding(indentPadding(field));
        var changeMarker =
                switch (field.changeKind()) {
                    case ADDED -> "+ ";
                    case REMOVED -> "− ";
                    case SAME, CHANGED -> "";
                };
        if (!changeMarker.isEmpty()) {
            textFlow.getChildren().add(styledText(changeMarker, "field-sign"));
        }
        if (!field.name().isEmpty()) {
            textFlow.getChildren().add(styledText(field.name() + "  ", "field-name"));
        }
        field.oldValueText()
                .ifPresent(oldValue ->
                        textFlow.getChildren()
                                .addAll(
                                        styledText(truncate(oldValue), "field-before"),
                                        styledText(" → ", "field-sign")));
        int valueStart = textFlow.getChildren().size();
        addValue(textFlow, field.valueText());
        if (watchList.isPresent()
                && card.isWatchable()
                && field.changeKind() != FieldDiff.ChangeKind.REMOVED) {
            linkValue(textFlow, valueStart, card.pathOf(field), field);
        }
        if (field.nestingDepth() == 0 && !field.name().isEmpty() && card.isWatchable()) {
            watchList.ifPresent(presentWatchList ->
                    makeWatchable(
                            textFlow,
                            presentWatchList,
                            card.watchVariableName() + "." + field.name(),
                            card.pathOf(field)));
        }
        return textFlow;
    }

    /// Makes the value follow its origin when it is clicked, and each element of it its own.
    private void linkValue(TextFlow line, int valueIndex, ValuePath path, FieldDiff field) {
        var nodes = line.getChildren();
        var text = field.valueText();
        if (field.elements().isEmpty() || text.length() > MAX_UNTRUNCATED_LENGTH) {
            FollowValueEvent.fireOnClick(nodes.get(valueIndex), locationOf(path));
            return;
        }
        nodes.remove(valueIndex);
        int end = 0;
        for (var element : field.elements().entrySet()) {
            int start = text.indexOf(element.getValue(), end + 1);
            if (start >= 0) {
                nodes.add(valueLink(text.substring(end, start), path));
                nodes.add(valueLink(element.getValue(), path.with(element.getKey())));
                end = start + element.getValue().length();
            }
        }
        nodes.add(valueLink(text.substring(end), path));
    }

    private Text valueLink(String content, ValuePath path) {
        var text = styledText(content, "field-value");
        FollowValueEvent.fireOnClick(text, locationOf(path));
        return text;
    }

    private ValueLocation locationOf(ValuePath path) {
        return new ValueLocation(traceSelection.selectedStateIndexProperty().get(), path);
    }

    /// Makes a click on the line add the field to the watch list, or remove it. Ctrl+click goes
    /// to the step that last changed the field.
    private void makeWatchable(
            TextFlow fieldRow, WatchList watchList, String fieldExpression, ValuePath path) {
        fieldRow.getStyleClass()
                .add(watchList.isWatched(fieldExpression) ? "field-pinned" : "field-free");
        fieldRow.setOnMouseClicked(event -> {
            if (event.isShortcutDown()) {
                fireEvent(new FollowValueEvent(List.of(locationOf(path)), Point2D.ZERO));
            } else if (event.isStillSincePress()) { // A drag selects text instead.
                watchList.toggleWatch(fieldExpression);
            }
        });
        Tooltip.install(fieldRow.getChildren().getFirst(), watchTooltip);
    }

    /// Appends a value to the line. A long value is truncated, with a link that expands it.
    private static void addValue(TextFlow textFlow, String value) {
        if (value.length() <= MAX_UNTRUNCATED_LENGTH) {
            textFlow.getChildren().add(styledText(value, "field-value"));
            return;
        }
        var truncatedText = styledText(value.substring(0, TRUNCATED_LENGTH) + "… ", "field-value");
        var expandLink =
                new Hyperlink(
                        String.format(Locale.ROOT, "%,d more", value.length() - TRUNCATED_LENGTH));
        expandLink.getStyleClass().add("field-more");
        expandLink.setOnAction(_ -> {
            truncatedText.setText(value);
            textFlow.getChildren().remove(expandLink);
        });
        textFlow.getChildren().addAll(truncatedText, expandLink);
    }

    private static String truncate(String text) {
        return text.length() <= MAX_UNTRUNCATED_LENGTH
                ? text
                : text.substring(0, TRUNCATED_LENGTH) + "…";
    }

    private static Text styledText(String content, String styleClass) {
        var text = new Text(content);
        text.getStyleClass().addAll("field-text", styleClass);
        return text;
    }
}
