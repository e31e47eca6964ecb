package dev.ironwright.workbench.explore.hosts;

import com.google.common.collect.Lists;

import dev.ironwright.diagrams.SequenceLayout;
import dev.ironwright.reports.intervention.NetworkCuts;
import dev.ironwright.workbench.controls.Buttons;

import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Region;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Lays out the hosts in as few rows as leave their cards legible, with equal widths.
final class HostGrid extends Region {
    private static final double MAX_CARD_WIDTH = 340;
    private static final double CARD_GAP = 6;
    private static final double PACKET_GAP = 2;

    private final ReadOnlyIntegerWrapper rowCount = new ReadOnlyIntegerWrapper(1);
    private List<HostColumn> hostColumns = List.of();
    private final ObjectProperty<Optional<SequenceLayout.Columns>> columns =
            new SimpleObjectProperty<>(Optional.empty());

    private final Map<NetworkCuts.Line, Region> cutLines = new LinkedHashMap<>();
    private Runnable onCutClicked = () -> {};

    HostGrid() {
        getStyleClass().add("hosts-grid");
    }

    void setHosts(List<HostColumn> newColumns) {
        hostColumns = List.copyOf(newColumns);
        getChildren().clear();
        cutLines.clear();
        hostColumns.forEach(column -> getChildren().addAll(column.card(), column.packetStack()));
    }

    void setOnCutClicked(Runnable action) {
        onCutClicked = action;
    }

    /// Shows the lines of partitions and cut links, in the gaps between the cards.
    void setCutLines(List<NetworkCuts.Line> lines) {
        if (lines.equals(List.copyOf(cutLines.keySet()))) {
            return;
        }
        getChildren().removeAll(cutLines.values());
        cutLines.clear();
        for (var line : lines) {
            var node = new Region();
            node.getStyleClass().add(line.isPartition() ? "partition-line" : "cut-line");
            node.setPickOnBounds(true);
            node.setOnMouseClicked(_ -> onCutClicked.run());
            Tooltip.install(node, Buttons.createTooltip("Click to heal or change the network."));
            cutLines.put(line, node);
        }
        getChildren().addAll(cutLines.values());
    }

    /// Adds a node that is drawn above the cards, and is positioned by its owner.
    void addOverlay(Node node) {
        node.setManaged(false);
        node.setMouseTransparent(true);
        getChildren().add(node);
    }

    void removeOverlays(List<? extends Node> nodes) {
        getChildren().removeAll(nodes);
    }

    List<HostColumn> hostColumns() {
        return hostColumns;
    }

    ObservableValue<Optional<SequenceLayout.Columns>> columnsProperty() {
        return columns;
    }

    ReadOnlyIntegerProperty rowCountProperty() {
        return rowCount.getReadOnlyProperty();
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    @Override
    protected double computeMinWidth(double height) {
        return 0;
    }

    @Override
    protected double computePrefWidth(double height) {
        return snappedLeftInset()
                + hostColumns.size() * (legibleCardWidth() + CARD_GAP)
                + snappedRightInset();
    }

    @Override
    protected double computePrefHeight(double width) {
        var arrangement = arrange(width < 0 ? computePrefWidth(-1) : width);
        return snappedTopInset()
                + arrangement.rows().stream().mapToDouble(arrangement::rowHeight).sum()
                + Math.max(0, arrangement.rows().size() - 1) * CARD_GAP
                + snappedBottomInset();
    }

    @Override
    protected void layoutChildren() {
        var arrangement = arrange(getWidth());
        double cardWidth = arrangement.cardWidth();
        double top = snappedTopInset();

        for (var row : arrangement.rows()) {
            double cardHeight = arrangement.cardHeight(row);
            double left = arrangement.left();

            for (var column : row) {
                column.card().resizeRelocate(left, top, cardWidth, cardHeight);
                column.packetStack()
                        .resizeRelocate(
                                left,
                                top + cardHeight + PACKET_GAP,
                                cardWidth,
                                Math.ceil(column.packetStack().prefHeight(cardWidth)));
                left += cardWidth + CARD_GAP;
            }
            top += arrangement.rowHeight(row) + CARD_GAP;
        }
        cutLines.forEach((line, node) -> {
            var card = hostColumns.get(line.host()).card();
            double x = card.getLayoutX() + (line.side() < 0 ? -CARD_GAP : cardWidth);
            // In a single row, a partition's line continues into the diagram below.
            boolean isFullHeight = line.isPartition() && arrangement.rows().size() == 1;
            node.resizeRelocate(
                    x,
                    isFullHeight ? 0 : card.getLayoutY(),
                    CARD_GAP,
                    isFullHeight ? getHeight() : card.getHeight());
        });
        columns.set(
                Optional.of(
                                new SequenceLayout.Columns(
                                        arrangement.left() + cardWidth / 2, cardWidth + CARD_GAP))
                        .filter(_ -> arrangement.rows().size() == 1));
        rowCount.set(Math.max(1, arrangement.rows().size()));
    }

    private double legibleCardWidth() {
        return hostColumns.stream().mapToDouble(it -> it.card().legibleWidth()).max().orElse(0);
    }

    private Arrangement arrange(double width) {
        double usableWidth = width - snappedLeftInset() - snappedRightInset() + CARD_GAP;
        int hostCount = Math.max(1, hostColumns.size());
        int maxColumnCount = Math.max(1, (int) (usableWidth / (legibleCardWidth() + CARD_GAP)));
        int columnCount = Math.ceilDiv(hostCount, Math.ceilDiv(hostCount, maxColumnCount));
        double cardWidth =
                Math.clamp(Math.floor(usableWidth / columnCount - CARD_GAP), 0, MAX_CARD_WIDTH);
        return new Arrangement(
                Lists.partition(hostColumns, columnCount),
                snappedLeftInset()
                        + Math.floor((usableWidth - columnCount * (cardWidth + CARD_GAP)) / 2),
                cardWidth);
    }

    /// The rows of hosts for one width of the grid.
    ///
    /// @param left the left edge of each row's first card
    private record Arrangement(List<List<HostColumn>> rows, double left, double cardWidth) {

        double cardHeight(List<HostColumn> row) {
            return maxHeight(row.stream().map(HostColumn::card).toList());
        }

        double rowHeight(List<HostColumn> row) {
            return cardHeight(row)
                    + PACKET_GAP
                    + maxHeight(row.stream().map(HostColumn::packetStack).toList());
        }

        private double maxHeight(List<? extends Region> regions) {
            return Math.ceil(
                    regions.stream().mapToDouble(it -> it.prefHeight(cardWidth)).max().orElse(0));
        }
    }
}
