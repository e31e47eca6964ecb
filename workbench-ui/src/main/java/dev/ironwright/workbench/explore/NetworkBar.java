package dev.ironwright.workbench.explore;

import com.google.common.collect.ImmutableSet;

import dev.ironwright.protocols.HostId;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.intervention.NetworkFaults;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;

import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The bar that divides the hosts into groups, cuts links and heals the network. It is shown only
/// while the user edits the network. Its controls are updated in place, to keep the focus.
final class NetworkBar extends VBox {
    private static final int GROUP_STYLE_COUNT = 4;

    private final ExploreViewModel exploreViewModel;
    private final NetworkViewModel viewModel;
    private final FlowPane restoreRow = createRow();
    private final FlowPane groupRow = createRow();
    private final HBox linkRow = new HBox(6);
    private final HBox healRow = new HBox(6);
    private final FlowPane commandRow = createRow();
    private final Map<HostId, Button> groupButtonsByHost = new LinkedHashMap<>();
    private final ChoiceBox<HostId> sourceChoice =
            createHostChoice("link-source", "First host of the link");
    private final ChoiceBox<HostId> destinationChoice =
            createHostChoice("link-destination", "Second host of the link");
    private final Label waitingLabel = new Label();
    private final List<Button> restoreButtons = new ArrayList<>();

    NetworkBar(ExploreViewModel exploreViewModel) {
        this.exploreViewModel = exploreViewModel;
        viewModel = exploreViewModel.network();
        getStyleClass().add("network-bar");
        setMinHeight(USE_PREF_SIZE);
        fillLinkRow();
        fillHealRow();
        linkRow.setAlignment(Pos.CENTER_LEFT);
        healRow.setAlignment(Pos.CENTER_LEFT);
        commandRow.getChildren().addAll(linkRow, healRow);
        getChildren().addAll(restoreRow, groupRow, commandRow);
        exploreViewModel.positionChangeCountProperty().subscribe(this::refresh);
        exploreViewModel.actionList().loadStatusProperty().subscribe(_ -> refresh());

        viewModel
                .editorOpenProperty()
                .subscribe((_, isOpen) -> {
                    refresh();
                    groupButtonsByHost.values().stream()
                            .filter(_ -> isOpen)
                            .findFirst()
                            .ifPresent(Button::requestFocus);
                });
        addEventHandler(
                KeyEvent.KEY_PRESSED,
                event -> {
                    if (event.getCode() == KeyCode.ESCAPE && viewModel.editorOpenProperty().get()) {
                        viewModel.toggleEditor();
                        event.consume();
                    }
                });
    }

    private void fillLinkRow() {
        var cutOneWayButton =
                createButton(
                        "Cut one way",
                        "cut-one-way",
                        "Block the packets from the first host to the second",
                        () -> viewModel.cutLinks(Set.of(chosenLink())));
        var cutBothWaysButton =
                createButton(
                        "Cut both ways",
                        "cut-both-ways",
                        "Block the packets between the two hosts",
                        () ->
                                viewModel.cutLinks(
                                        ImmutableSet.of(chosenLink(), chosenLink().reversed())));
        var isSelfLink = sourceChoice.valueProperty().isEqualTo(destinationChoice.valueProperty());
        cutOneWayButton.disableProperty().bind(isSelfLink);
        cutBothWaysButton.disableProperty().bind(isSelfLink);
        linkRow.getChildren()
                .addAll(
                        new Label("Link"),
                        sourceChoice,
                        new Label("→"),
                        destinationChoice,
                        cutOneWayButton,
                        cutBothWaysButton);
    }

    private void fillHealRow() {
        waitingLabel.setId("waiting-packets");

        healRow.getChildren()
                .addAll(
                        createButton(
                                "Heal and deliver",
                                "heal-deliver",
                                "Restore all links, and deliver the waiting packets",
                                viewModel::healAndDeliver),
                        createButton(
                                "Heal and discard",
                                "heal-discard",
                                "Restore all links, and drop the waiting packets",
                                viewModel::healAndDiscard),
                        createButton(
                                "Heal only",
                                "heal",
                                "Restore all links, and leave the waiting packets in flight",
                                viewModel::heal),
                        waitingLabel);
    }

    private NetworkFaults.Link chosenLink() {
        return new NetworkFaults.Link(sourceChoice.getValue(), destinationChoice.getValue());
    }

    private void refresh() {
        var hostIds = viewModel.hostIds();
        boolean showsEditor = viewModel.editorOpenProperty().get() && hostIds.size() > 1;
        Panes.setShown(this, showsEditor && exploreViewModel.hosts().allowsSteps());
        if (!showsEditor) {
            return;
        }
        if (!hostIds.equals(List.copyOf(groupButtonsByHost.keySet()))) {
            createHostControls(hostIds);
        }
        var faults = viewModel.networkFaults();
        groupButtonsByHost.forEach((host, button) -> {
            int groupIndex = Math.max(0, faults.groupIndexOf(host));
            button.setText(host + ": " + NetworkFaults.groupName(groupIndex));
            button.getStyleClass().removeIf(styleClass -> styleClass.startsWith("group-"));
            button.getStyleClass().add("group-" + groupIndex % GROUP_STYLE_COUNT);
        });
        showCutLinks(faults);
        viewModel
                .waitingPacketCount()
                .ifPresent(packetCount ->
                        waitingLabel.setText(
                                TextFormat.formatCount(packetCount, "packet") + " blocked"));
        healRow.setVisible(!faults.equals(NetworkFaults.NONE));
        Panes.setShown(restoreRow, !restoreButtons.isEmpty());
    }

    private void createHostControls(List<HostId> hostIds) {
        groupButtonsByHost.clear();
        hostIds.forEach(host ->
                groupButtonsByHost.put(
                        host,
                        createButton(
                                "",
                                "group-of-" + host,
                                "Move " + host + " to the next group",
                                () -> viewModel.moveToNextGroup(host))));
        groupRow.getChildren().setAll(new Label("Groups"));
        groupRow.getChildren().addAll(groupButtonsByHost.values());
        var hintLabel = new Label("Click a host to move it to the next group.");
        hintLabel.getStyleClass().add("network-hint");
        groupRow.getChildren().add(hintLabel);
        sourceChoice.getItems().setAll(hostIds);
        destinationChoice.getItems().setAll(hostIds);
        sourceChoice.getSelectionModel().select(0);
        destinationChoice.getSelectionModel().select(1);
    }

    private void showCutLinks(NetworkFaults faults) {
        if (restoreButtons.stream()
                .map(Button::getUserData)
                .toList()
                .equals(List.copyOf(faults.cutLinks()))) {
            return;
        }
        restoreRow.getChildren().removeAll(restoreButtons);
        restoreButtons.clear();
        for (var link : faults.cutLinks()) {
            var button =
                    createButton(
                            "Restore " + link,
                            "restore-%s-%s".formatted(link.source(), link.destination()),
                            "Restore only this link",
                            () -> viewModel.restoreLink(link));
            button.setUserData(link);
            restoreButtons.add(button);
        }
        restoreRow.getChildren().addAll(restoreButtons);
    }

    private static FlowPane createRow() {
        var row = new FlowPane(6, 4);
        row.setAlignment(Pos.CENTER_LEFT);
        return row;
    }

    private static ChoiceBox<HostId> createHostChoice(String id, String accessibleText) {
        var choiceBox = new ChoiceBox<HostId>();
        choiceBox.setId(id);
        choiceBox.setAccessibleText(accessibleText);
        return choiceBox;
    }

    private static Button createButton(String text, String id, String helpText, Runnable action) {
        var button = new Button(text);
        button.setId(id);
        button.setMnemonicParsing(false);
        button.setOnAction(_ -> action.run());
        Buttons.setHelpText(button, helpText);
        return button;
    }
}
