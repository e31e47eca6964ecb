package dev.ironwright.workbench.trace.detail;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.trace.model.Field;
import dev.ironwright.workbench.trace.model.StateCard;
import dev.ironwright.workbench.trace.model.TraceSelection;
import dev.ironwright.workbench.trace.model.WatchList;

import javafx.beans.property.SimpleStringProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Insets;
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
    private static final int MAX_VALUE_LENGTH = 240;

    /// The number of characters shown of a longer value.
    private static final int TRUNCATED_LENGTH = 160;

    /// The number of lines shown at each end of a long run of unchanged elements.
    private static final int EDGE_LINES = 5;

    private final TraceSelection model;
    private final ObservableValue<String> cardFilter;
    private final Optional<WatchList> watches;
    private final VBox cards = new VBox();

    /// Shared by all fields, because each tooltip is a separate window.
    private final Tooltip watchTooltip =
            Buttons.tooltip("Click to watch or stop watching this field");

    private final ScrollPane scroll = new ScrollPane(cards);

    /// Creates a view of all hosts.
    public StateView(TraceSelection model) {
        this(model, new SimpleStringProperty(""));
    }

    /// Creates a view of all hosts, in which clicking a field adds it to the watch list.
    public StateView(TraceSelection model, WatchList watches) {
        this(model, new SimpleStringProperty(""), Optional.of(watches));
        watches.watchesProperty().subscribe(_ -> show());
    }

    /// @param cardFilter the name of the only card that is shown; empty for all
    public StateView(TraceSelection model, ObservableValue<String> cardFilter) {
        this(model, cardFilter, Optional.empty());
    }

    private StateView(
            TraceSelection model, ObservableValue<String> cardFilter, Optional<WatchList> watches) {
        this.watches = watches;
        this.model = model;
        this.cardFilter = cardFilter;
        getStyleClass().add("state");
        var changesOnly = new CheckBox("Changes only");
        changesOnly.selectedProperty().bindBidirectional(model.onlyChangesProperty());
        var header = new HBox(changesOnly);
        header.getStyleClass().add("tab-head");
        cards.getStyleClass().add("cards");
        scroll.setFitToWidth(true);
        scroll.getStyleClass().add("cards-scroll");
        VBox.setVgrow(scroll, Priority.ALWAYS);
        getChildren().addAll(header, scroll);
        model.cardsProperty().subscribe(_ -> show());
        model.onlyChangesProperty().subscribe(_ -> show());
        cardFilter.subscribe(_ -> show());
        sceneProperty().subscribe(_ -> Panes.afterLayout(this, this::revealChangedCard));
    }

    private void show() {
        var changesOnly = model.onlyChangesProperty().get() && model.selectedProperty().get() > 0;
        var name = cardFilter.getValue();
        cards.getChildren()
                .setAll(
                        model.cardsProperty().get().stream()
                                .filter(card -> name.isEmpty() || card.name().equals(name))
                                .filter(card -> !changesOnly || card.changed())
                                .map(card -> card(card, changesOnly))
                                .toList());
        if (model.selectedProperty().get() == 0) {
            scroll.setVvalue(0);
        } else if (name.isEmpty()) {
            Panes.afterLayout(this, this::revealChangedCard);
        }
        if (cards.getChildren().isEmpty() && !model.cardsProperty().get().isEmpty()) {
            var emptyLabel =
                    new Label(
                            name.isEmpty()
                                    ? "This step changed no host state or variable."
                                    : "This step did not change " + name + ".");
            emptyLabel.getStyleClass().add("quiet");
            cards.getChildren().add(emptyLabel);
        }
    }

    /// Scrolls to the first host or other state panel that the selected step changed, unless
    /// it is already visible.
    private void revealChangedCard() {
        cards.getChildren().stream()
                .filter(card -> card.getStyleClass().contains("card-changed"))
                .findFirst()
                .ifPresent(card -> {
                    double viewportHeight = scroll.getViewportBounds().getHeight();
                    double hiddenAmount = cards.getHeight() - viewportHeight;
                    double top = card.getBoundsInParent().getMinY() - 10;
                    double scrollOffset = scroll.getVvalue() * Math.max(0, hiddenAmount);
                    double bottom = card.getBoundsInParent().getMaxY() + 10;
                    if (hiddenAmount > 0
                            && (top < scrollOffset || bottom > scrollOffset + viewportHeight)) {
                        scroll.setVvalue(Math.clamp(top / hiddenAmount, 0, 1));
                    }
                });
    }

    private Node card(StateCard card, boolean changesOnly) {
        var name = new Label(card.name());
        name.getStyleClass().add("card-name");
        if (card.role() >= 0) {
            name.getStyleClass().add("lane-" + Math.floorMod(card.role(), 6));
        }
        var header = new HBox(8, name, Panes.spacer());
        if (card.changed()) {
            var badge = new Label("changed");
            badge.getStyleClass().add("badge-changed");
            badge.setMinWidth(USE_PREF_SIZE);
            header.getChildren().add(badge);
        }
        var box = new VBox(header, fields(card, changesOnly));
        box.getStyleClass().add("card");
        box.getStyleClass().add(card.changed() ? "card-changed" : "card-same");
        return box;
    }

    private Node fields(StateCard card, boolean changesOnly) {
        var fields = card.fields();
        var lines = new VBox();
        lines.getStyleClass().add("fields");
        int start = 0;
        while (start < fields.size()) {
            int end = start + 1;
            while (end < fields.size()
                    && areUnchangedSiblings(fields.get(start), fields.get(end))) {
                end++;
            }
            if (!changesOnly || fields.get(start).kind() != Field.Kind.SAME) {
                addLines(card, fields.subList(start, end), lines);
            }
            start = end;
        }
        if (fields.isEmpty()) {
            lines.getChildren().add(new TextFlow(text("no state", "field-same")));
        }
        return lines;
    }

    /// Returns true if both fields are unchanged, and are nested at the same depth below the
    /// top level.
    private static boolean areUnchangedSiblings(Field first, Field next) {
        return first.depth() > 0
                && next.depth() == first.depth()
                && first.kind() == Field.Kind.SAME
                && next.kind() == Field.Kind.SAME;
    }

    /// Adds a line for each field. If there are many, shows only the first and last few, with
    /// a link between them that reveals the rest.
    private void addLines(StateCard card, List<Field> fields, VBox container) {
        int hiddenAmount = fields.size() - 2 * EDGE_LINES;
        if (hiddenAmount < EDGE_LINES) {
            fields.forEach(field -> container.getChildren().add(line(card, field)));
            return;
        }
        fields.subList(0, EDGE_LINES)
                .forEach(field -> container.getChildren().add(line(card, field)));
        var expandLink = new Hyperlink("%,d more".formatted(hiddenAmount));
        expandLink.getStyleClass().add("field-more");
        var moreRow = new TextFlow(expandLink);
        moreRow.setPadding(indentPadding(fields.getFirst()));
        expandLink.setOnAction(_ -> {
            int index = container.getChildren().indexOf(moreRow);
            container.getChildren().remove(moreRow);
            container
                    .getChildren()
                    .addAll(
                            index,
                            fields.subList(EDGE_LINES, EDGE_LINES + hiddenAmount).stream()
                                    .map(field -> line(card, field))
                                    .toList());
        });
        container.getChildren().add(moreRow);
        fields.subList(EDGE_LINES + hiddenAmount, fields.size())
                .forEach(field -> container.getChildren().add(line(card, field)));
    }

    private static Insets indentPadding(Field field) {
        return new Insets(1, 6, 1, 6 + 14.0 * field.depth());
    }

    /// Creates a line of text that shows a field's name, old value and new value.
    private TextFlow line(StateCard card, Field field) {
        var flow = new TextFlow();
        var kind = "field-" + field.kind().name().toLowerCase(Locale.ROOT);
        flow.getStyleClass().addAll("field", kind);
        flow.setPadding(indentPadding(field));
        var marker =
                switch (field.kind()) {
                    case ADDED -> "+ ";
                    case REMOVED -> "− ";
                    case SAME, CHANGED -> "";
                };
        if (!marker.isEmpty()) {
            flow.getChildren().add(text(marker, "field-sign"));
        }
        if (!field.name().isEmpty()) {
            flow.getChildren().add(text(field.name() + "  ", "field-name"));
        }
        field.before()
                .ifPresent(old ->
                        flow.getChildren()
                                .addAll(
                                        text(truncate(old), "field-before"),
                                        text(" → ", "field-sign")));
        addValue(flow, field.value());
        if (field.depth() == 0 && !field.name().isEmpty() && card.belongsToModel()) {
            watches.ifPresent(watchList ->
                    makeWatchable(flow, watchList, card.variableName() + "." + field.name()));
        }
        return flow;
    }

    /// Makes a click on the line add the field to the watch list, or remove it.
    private void makeWatchable(TextFlow line, WatchList watches, String field) {
        line.getStyleClass().add(watches.has(field) ? "field-pinned" : "field-free");
        line.setOnMouseClicked(event -> {
            if (event.isStillSincePress()) { // A drag selects text instead.
                watches.toggle(field);
            }
        });
        Tooltip.install(line.getChildren().getFirst(), watchTooltip);
    }

    /// Appends a value to the line. A long value is truncated, with a link that expands it.
    private static void addValue(TextFlow flow, String value) {
        if (value.length() <= MAX_VALUE_LENGTH) {
            flow.getChildren().add(text(value, "field-value"));
            return;
        }
        var start = text(value.substring(0, TRUNCATED_LENGTH) + "… ", "field-value");
        var expandLink = new Hyperlink("%,d more".formatted(value.length() - TRUNCATED_LENGTH));
        expandLink.getStyleClass().add("field-more");
        expandLink.setOnAction(_ -> {
            start.setText(value);
            flow.getChildren().remove(expandLink);
        });
        flow.getChildren().addAll(start, expandLink);
    }

    private static String truncate(String text) {
        return text.length() <= MAX_VALUE_LENGTH ? text : text.substring(0, TRUNCATED_LENGTH) + "…";
    }

    private static Text text(String content, String styleClass) {
        var text = new Text(content);
        text.getStyleClass().addAll("field-text", styleClass);
        return text;
    }
}
