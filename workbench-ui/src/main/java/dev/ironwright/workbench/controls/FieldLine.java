package dev.ironwright.workbench.controls;

import javafx.geometry.Orientation;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.layout.Region;

/// A line of the form `name: value` on a card. If it is too wide, the name is shortened first,
/// and then the value wraps.
final class FieldLine extends Region {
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
