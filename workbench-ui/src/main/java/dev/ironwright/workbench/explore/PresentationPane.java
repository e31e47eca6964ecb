package dev.ironwright.workbench.explore;

import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.scene.transform.Scale;

/// The layout of presentation mode: hosts, the diagram and captions, from top to bottom. The
/// captions and the hosts are always shown completely. The diagram gets the remaining height,
/// and the hosts shrink only when none remains.
final class PresentationPane extends Region {
    private static final double MIN_HOSTS_SCALE = 0.4;
    private static final double HOSTS_SCALE_STEP = 0.025;
    private static final double MIN_DIAGRAM_HEIGHT = 70;
    private static final double PREFERRED_DIAGRAM_HEIGHT = 310;

    /// The space that the scroll pane needs around its content to show no scroll bars.
    private static final double SCROLL_PANE_MARGIN = 4;

    private final ScrollPane hostsView;
    private final StackPane hostsHolder = new StackPane();
    private final VBox captionsBox = new VBox();
    private final StackPane diagramHolder = new StackPane();
    private final Scale hostsScale = new Scale();

    /// The greatest height that the hosts have needed, which keeps the diagram in place.
    private double reservedHostsHeight;

    PresentationPane(ScrollPane hostsView) {
        this.hostsView = hostsView;
        hostsHolder.getTransforms().add(hostsScale);
        getChildren().setAll(hostsHolder, captionsBox, diagramHolder);
        setMinSize(0, 0);
        visibleProperty().subscribe(this::requestLayout);
        setPrefSize(0, 0);
        hostsView.getContent().layoutBoundsProperty().subscribe(this::requestLayout);
    }

    /// Takes the hosts and these nodes from their current parents.
    void adoptNodes(Node diagramPane, Node... captions) {
        hostsHolder.getChildren().setAll(hostsView);
        captionsBox.getChildren().setAll(captions);
        diagramHolder.getChildren().setAll(diagramPane);
        resetReservedHeight();
    }

    void resetReservedHeight() {
        reservedHostsHeight = 0;
        requestLayout();
    }

    @Override
    protected void layoutChildren() {
        if (!isVisible()) {
            return;
        }
        double width = getWidth();
        double captionsHeight = captionsBox.prefHeight(width);
        double maxHostsHeight = Math.max(0, getHeight() - captionsHeight);
        double scale = 1;
        while (scale > MIN_HOSTS_SCALE
                && neededHostsHeight(width / scale) * scale > maxHostsHeight) {
            scale -= HOSTS_SCALE_STEP;
        }
        double neededHeight = Math.min(maxHostsHeight, neededHostsHeight(width / scale) * scale);
        reservedHostsHeight = Math.max(reservedHostsHeight, neededHeight);
        double hostsHeight =
                Math.max(
                        neededHeight,
                        Math.min(reservedHostsHeight, maxHostsHeight - PREFERRED_DIAGRAM_HEIGHT));
        double diagramHeight = maxHostsHeight - hostsHeight;
        hostsScale.setX(scale);
        hostsScale.setY(scale);
        hostsHolder.resizeRelocate(0, 0, width / scale, hostsHeight / scale);
        captionsBox.resizeRelocate(0, maxHostsHeight, width, captionsHeight);
        diagramHolder.setVisible(diagramHeight >= MIN_DIAGRAM_HEIGHT);
        diagramHolder.resizeRelocate(0, hostsHeight, width, diagramHeight);
    }

    private double neededHostsHeight(double width) {
        return hostsView.getContent().prefHeight(width - SCROLL_PANE_MARGIN) + SCROLL_PANE_MARGIN;
    }
}
