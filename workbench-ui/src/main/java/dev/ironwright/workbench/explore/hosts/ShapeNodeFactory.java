package dev.ironwright.workbench.explore.hosts;

import dev.ironwright.invariants.report.diagram.PictureColours;
import dev.ironwright.protocols.Shape;
import dev.ironwright.workbench.theme.Palette;

import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds the nodes for a model's [Shape] in the host view. Unlike the exported picture, its rows
/// wrap to the width of a host's card.
record ShapeNodeFactory(PictureColours colours) {
    static ShapeNodeFactory of(Palette palette) {
        return new ShapeNodeFactory(palette.isDark() ? PictureColours.DARK : PictureColours.LIGHT);
    }

    Region createNode(Shape shape) {
        var childNodes =
                shape.parts().stream()
                        .filter(it -> it.form() != Shape.Form.NOTHING)
                        .map(this::createNode)
                        .toArray(Node[]::new);
        Region node =
                switch (shape.form()) {
                    case NOTHING -> new Region();
                    case TEXT, BOX, CIRCLE -> new Label(shape.label());
                    case ROW -> new FlowPane(4, 3, childNodes);
                    case COLUMN -> new VBox(4, childNodes);
                };
        node.setMinWidth(0);
        node.getStyleClass().add("shape-" + shape.form().name().toLowerCase(Locale.ROOT));
        if (shape.filled()) {
            node.getStyleClass().add("shape-strong");
        }
        if (node instanceof FlowPane row) {
            // A row wraps between its parts, and a part that is too wide by itself is shortened.
            row.getChildren()
                    .forEach(childNode ->
                            ((Region) childNode)
                                    .maxWidthProperty()
                                    .bind(
                                            row.widthProperty()
                                                    .map(width ->
                                                            width.doubleValue() > 0
                                                                    ? width
                                                                    : Region.USE_COMPUTED_SIZE)));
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

    private static String toCssColour(java.awt.Color colour) {
        return "#%06x".formatted(colour.getRGB() & 0xffffff);
    }

    /// Returns the labels of a shape on one line.
    static String labelText(Shape shape) {
        return Stream.concat(
                        Stream.of(shape.label()),
                        shape.parts().stream().map(ShapeNodeFactory::labelText))
                .collect(Collectors.joining(" "))
                .replaceAll("\\s+", " ")
                .strip();
    }
}
