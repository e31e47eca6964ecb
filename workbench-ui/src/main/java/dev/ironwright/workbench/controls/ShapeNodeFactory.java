package dev.ironwright.workbench.controls;

import dev.ironwright.diagrams.PictureColours;
import dev.ironwright.protocols.Shape;
import dev.ironwright.workbench.theme.Palette;

import javafx.beans.binding.Bindings;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

import java.util.Locale;
import java.util.regex.Pattern;

/// Builds the nodes for a model's [Shape] in a host's card or an overview. Unlike the exported
/// picture, its rows wrap to the available width.
public record ShapeNodeFactory(PictureColours colours) {
    /// A field whose name is long enough to crowd out its value.
    private static final Pattern LONG_NAMED_FIELD =
            Pattern.compile("(\\p{javaJavaIdentifierPart}{12,}): (.+)");

    public static ShapeNodeFactory of(Palette palette) {
        return new ShapeNodeFactory(palette.isDark() ? PictureColours.DARK : PictureColours.LIGHT);
    }

    public Region createNode(Shape shape) {
        var childNodes =
                shape.parts().stream()
                        .filter(it -> it.form() != Shape.Form.NOTHING)
                        .map(this::createNode)
                        .toArray(Node[]::new);
        Region node =
                switch (shape.form()) {
                    case NOTHING -> new Region();
                    case TEXT, BOX, CIRCLE -> createTextNode(shape);
                    case ROW -> new FlowPane(4, 3, childNodes);
                    case COLUMN -> new VBox(4, childNodes);
                };
        node.setMinWidth(0);
        node.getStyleClass().add("shape-" + shape.form().name().toLowerCase(Locale.ROOT));
        if (shape.filled()) {
            node.getStyleClass().add("shape-strong");
        }
        if (node instanceof FlowPane row) {
            limitChildWidths(row);
        }
        shape.colour()
                .map(colours.shadesByColour()::get)
                .ifPresent(colourShades -> {
                    node.getStyleClass().add("shape-coloured");
                    node.setStyle(
                            "-shape-strong: %s; -shape-pale: %s; -shape-on-strong: %s;"
                                    .formatted(
                                            toCssColour(colourShades.strongColour()),
                                            toCssColour(colourShades.paleColour()),
                                            toCssColour(colourShades.textOnStrongColour())));
                });
        return node;
    }

    private static Region createTextNode(Shape shape) {
        var field = LONG_NAMED_FIELD.matcher(shape.label());
        if (shape.form() == Shape.Form.TEXT && shape.colour().isEmpty() && field.matches()) {
            return new FieldLine(field.group(1), field.group(2));
        }
        var label = new Label(shape.label());
        label.setWrapText(true);
        return label;
    }

    /// Keeps a row's children inside it. A row wraps only between its children, so one that is
    /// too wide by itself would stick out.
    public static void limitChildWidths(FlowPane row) {
        row.setMinWidth(0);
        var maxChildWidth =
                Bindings.createDoubleBinding(
                        () ->
                                row.getWidth() > 0
                                        ? row.getWidth()
                                                - row.snappedLeftInset()
                                                - row.snappedRightInset()
                                        : Region.USE_COMPUTED_SIZE,
                        row.widthProperty());
        row.getChildren().forEach(child -> ((Region) child).maxWidthProperty().bind(maxChildWidth));
    }

    private static String toCssColour(java.awt.Color colour) {
        return String.format(Locale.ROOT, "#%06x", colour.getRGB() & 0xffffff);
    }

    /// A line of the form `name: value` on a card. If it is too wide, the name is shortened first,
    /// and then the value wraps.
    private static final class FieldLine extends Region {
        /// The share of the line that the name keeps, however long the value is.
        private static final double MIN_NAME_FRACTION = 0.4;

        private final Label nameLabel;
        private final Label valueLabel;

        FieldLine(String name, String value) {
            nameLabel = new Label(name + ": ");
            nameLabel.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
            Buttons.setHelpText(nameLabel, name);
            valueLabel = new Label(value);
            valueLabel.setWrapText(true);
            getStyleClass().add("field-line");
            getChildren().addAll(nameLabel, valueLabel);
        }

        @Override
        public Orientation getContentBias() {
            return Orientation.HORIZONTAL;
        }

        @Override
        protected double computePrefWidth(double height) {
            return Math.ceil(nameLabel.prefWidth(-1)) + Math.ceil(valueLabel.prefWidth(-1));
        }

        @Override
        protected double computePrefHeight(double width) {
            return valueLabel.prefHeight(width < 0 ? -1 : width - nameWidth(width));
        }

        @Override
        protected void layoutChildren() {
            double nameWidth = nameWidth(getWidth());
            nameLabel.resizeRelocate(0, 0, nameWidth, nameLabel.prefHeight(-1));
            valueLabel.resizeRelocate(nameWidth, 0, getWidth() - nameWidth, getHeight());
        }

        private double nameWidth(double lineWidth) {
            double widthBesideValue = lineWidth - Math.ceil(valueLabel.prefWidth(-1));
            return Math.min(
                    Math.ceil(nameLabel.prefWidth(-1)),
                    Math.floor(Math.max(widthBesideValue, MIN_NAME_FRACTION * lineWidth)));
        }
    }
}
