package dev.ironwright.workbench.controls;

import dev.ironwright.protocols.Values;
import dev.ironwright.reports.intervention.HostStatus;

import javafx.scene.control.Label;
import javafx.scene.layout.Region;

import java.util.List;

/// Draws a host's faults and its clock, alike on its card and in the overview.
public final class StatusLabels {
    private StatusLabels() {}

    public static List<Label> of(HostStatus status) {
        return Values.map(status.labels(), it -> of(it));
    }

    public static Label of(HostStatus.Label status) {
        var label = new Label(status.text());
        label.getStyleClass().addAll("host-status", status.kind().styleClass());
        label.setMnemonicParsing(false);
        label.setWrapText(true);
        label.setMinSize(0, Region.USE_PREF_SIZE);
        label.setMaxWidth(Double.MAX_VALUE);
        return label;
    }
}
