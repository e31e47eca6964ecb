package dev.ironwright.workbench.explore.hosts;

import com.google.common.collect.Multimaps;

import dev.ironwright.diagrams.picture.StatePictures;
import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Trigger;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.reports.intervention.HostStatus;
import dev.ironwright.reports.intervention.NetworkFaults;
import dev.ironwright.reports.intervention.UserInterventions;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.controls.ShapeNodeFactory;
import dev.ironwright.workbench.controls.StatusLabels;

import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.geometry.Side;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// One host in the host view: its picture, its status, and buttons for the most common
/// interventions. A click elsewhere opens its menu.
final class HostCard extends VBox {
    private static final int MAX_ACTION_BUTTONS = 6;

    /// The range of [#legibleWidth], in multiples of the font size of the host's name.
    private static final double MIN_LEGIBLE_WIDTH_EM = 9.4;

    private static final double MAX_LEGIBLE_WIDTH_EM = 16;

    /// The width of the header's icons and the card's padding.
    private static final double WIDTH_BESIDE_NAME = 60;

    private final HostControls hostControls;
    private final HostMenus menus;
    private final UserInterventions interventions;
    private final Label nameLabel = new Label();

    /// @param tookLastStep whether the host took the last step
    HostCard(
            HostControls hostControls,
            HostViewContent.CardContent card,
            UserInterventions interventions,
            ShapeNodeFactory shapeNodeFactory,
            boolean tookLastStep) {
        this.hostControls = hostControls;
        this.interventions = interventions;
        menus = new HostMenus(hostControls);
        setId("host-" + card.name());
        getStyleClass().add("host-card");
        setMinWidth(0);
        var pictureNode = shapeNodeFactory.createNode(card.picture());
        pictureNode.getStyleClass().add("host-picture");
        var status =
                card.host()
                        .map(it -> HostStatus.of(it, card.state(), interventions))
                        .orElse(HostStatus.NONE);
        // The buttons come first, so that they do not move when the picture grows.
        var controlsBox = new VBox(2, createActionButtons(card));
        controlsBox.setMinWidth(0);
        card.host()
                .map(interventions.networkFaults()::groupIndexOf)
                .filter(groupIndex -> groupIndex >= 0)
                .ifPresent(groupIndex -> controlsBox.getChildren().add(groupLabel(groupIndex)));
        controlsBox.getChildren().addAll(StatusLabels.of(status));
        if (hostControls.allowsSteps()) {
            controlsBox.getStyleClass().add("host-controls");
        }
        getChildren().addAll(createHeader(card, tookLastStep), controlsBox, pictureNode);
        pseudoClassStateChanged(PseudoClass.getPseudoClass("acted"), tookLastStep);
        pseudoClassStateChanged(
                PseudoClass.getPseudoClass("isolated"), status.has(HostStatus.Kind.CUT));
        pseudoClassStateChanged(
                PseudoClass.getPseudoClass("stopped"), status.has(HostStatus.Kind.DOWN));
        setAccessibleRole(AccessibleRole.BUTTON);
        setAccessibleText(
                String.join(
                        " ",
                        card.name(),
                        String.join(" ", Values.map(status.labels(), HostStatus.Label::text)),
                        StatePictures.textOf(card.picture())));
        setFocusTraversable(true);
        setOnMouseClicked(event ->
                menus.menuForCard(card, interventions)
                        .show(getScene().getWindow(), event.getScreenX(), event.getScreenY()));
        setOnKeyPressed(event -> {
            if ((event.getCode() == KeyCode.ENTER || event.getCode() == KeyCode.SPACE)
                    && isFocused()) {
                event.consume();
                menus.menuForCard(card, interventions).show(this, Side.BOTTOM, 0, 0);
            }
        });
    }

    /// Returns the width below which the cards wrap onto another row. It does not depend on the
    /// host's state, so that steps do not rearrange the cards.
    double legibleWidth() {
        double fontSize = nameLabel.getFont().getSize();
        return Math.clamp(
                nameLabel.prefWidth(-1) + WIDTH_BESIDE_NAME,
                MIN_LEGIBLE_WIDTH_EM * fontSize,
                MAX_LEGIBLE_WIDTH_EM * fontSize);
    }

    /// Names the host's side of the partition, like its button in the network bar.
    private static Label groupLabel(int groupIndex) {
        var label = new Label("group " + NetworkFaults.groupName(groupIndex));
        label.getStyleClass().addAll("host-status", "group-" + groupIndex % 4);
        label.setMaxWidth(Double.MAX_VALUE);
        return label;
    }

    private HBox createHeader(HostViewContent.CardContent card, boolean tookLastStep) {
        nameLabel.setText(card.name());
        Buttons.setHelpText(nameLabel, card.name());
        nameLabel.getStyleClass().addAll("host-name", "lane-" + Math.floorMod(card.roleIndex(), 6));
        nameLabel.setUnderline(tookLastStep);
        nameLabel.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
        var header = new HBox(nameLabel, Panes.spacer());
        header.setAlignment(Pos.CENTER_LEFT);
        header.setMinWidth(0);
        card.host()
                .filter(_ -> hostControls.allowsSteps())
                .ifPresent(host -> {
                    boolean isIsolated = interventions.isolatedHosts().contains(host);
                    var isolateButton =
                            Buttons.iconButton(
                                    isIsolated ? Feather.WIFI : Feather.WIFI_OFF,
                                    (isIsolated ? "Reconnect " : "Isolate ") + host,
                                    () ->
                                            hostControls.updateInterventions(
                                                    it -> it.withIsolationToggled(host)));
                    isolateButton.getStyleClass().add("host-isolate");
                    boolean isStopped = interventions.stoppedHosts().contains(host);
                    var stopButton =
                            Buttons.iconButton(
                                    isStopped ? Feather.PLAY : Feather.POWER,
                                    (isStopped ? "Resume " : "Stop ") + host,
                                    () ->
                                            hostControls.updateInterventions(
                                                    it -> it.withStopToggled(host)));
                    stopButton.getStyleClass().add("host-stop");
                    // Tab skips the icons, which have the keys I and S, to reach actions sooner.
                    isolateButton.setFocusTraversable(false);
                    isolateButton.setAccessibleHelp(isolateButton.getAccessibleText() + " (I)");
                    stopButton.setFocusTraversable(false);
                    stopButton.setAccessibleHelp(stopButton.getAccessibleText() + " (S)");
                    header.getChildren().addAll(isolateButton, stopButton);
                });
        return header;
    }

    /// Creates the buttons that fire the host's timeout and run its user-triggered actions.
    /// A disabled action keeps its button, so that the others stay in place.
    private FlowPane createActionButtons(HostViewContent.CardContent card) {
        var buttonPane = new FlowPane(4, 3);
        if (!hostControls.allowsSteps()) {
            return buttonPane;
        }
        var buttons = buttonPane.getChildren();
        var steps = menus.enabledSteps(card);
        var stepsByAction =
                Multimaps.index(
                        Values.filter(steps, it -> it.enabledStep().hasOwnButton()),
                        HostCard::actionName);
        var names =
                actionNames(card, Set.of(Trigger.MANUAL, Trigger.APPLICATION, Trigger.PERIODIC));
        int shownCount = names.size() > MAX_ACTION_BUTTONS ? MAX_ACTION_BUTTONS - 1 : names.size();
        names.subList(0, shownCount)
                .forEach(name -> buttons.add(createActionButton(name, stepsByAction.get(name))));
        if (shownCount < names.size()) {
            var others =
                    names.stream()
                            .skip(shownCount)
                            .flatMap(name -> stepsByAction.get(name).stream())
                            .toList();
            var more =
                    createButton(
                            "More…",
                            "host-more",
                            button -> menus.menuForSteps(others).show(button, Side.BOTTOM, 0, 0));
            more.setDisable(others.isEmpty());
            buttons.add(more);
        }
        boolean canTimeOut =
                steps.stream().anyMatch(it -> it.enabledStep().trigger() == Trigger.TIMEOUT);
        if (card.host().isPresent()
                && (canTimeOut
                        || card.hasClock()
                        || !actionNames(card, Set.of(Trigger.TIMEOUT)).isEmpty())) {
            buttons.addFirst(createTimeoutButton(card.host().get()));
            buttons.getFirst().setDisable(!canTimeOut);
        }
        // A crash or restart is a step of the environment, not a declared action.
        stepsByAction.keySet().stream()
                .filter(name -> !names.contains(name))
                .forEach(name -> buttons.add(createActionButton(name, stepsByAction.get(name))));
        ShapeNodeFactory.limitChildWidths(buttonPane);
        return buttonPane;
    }

    private static List<String> actionNames(
            HostViewContent.CardContent card, Set<Trigger> triggers) {
        return card.actions().stream()
                .filter(it -> triggers.contains(Trigger.of(it.record())))
                .map(ActionType::name)
                .toList();
    }

    private Button createActionButton(String name, List<ActionListRow.StepEntry> steps) {
        var button = createButton(name, "action-" + name, it -> takeStepOrShowMenu(steps, it));
        button.setDisable(steps.isEmpty());
        return button;
    }

    private Button createTimeoutButton(HostId host) {
        var button = createButton("Timeout", "host-timeout", _ -> hostControls.fireTimeout(host));
        button.setAccessibleText("Fire the timeout of " + host);
        button.setAccessibleHelp(button.getAccessibleText() + " (T)");
        return button;
    }

    private static String actionName(ActionListRow.StepEntry step) {
        return step.transition().step() instanceof Step.Environmental environmentStep
                ? environmentStep.getClass().getSimpleName()
                : step.title().replaceFirst("(?s)\\(.*", "");
    }

    /// Handles a click on an action's button. Takes the step if `steps` has only one, and
    /// otherwise shows a menu of them.
    ///
    /// If `steps` has just two versions of the same step, one within the model's bounds and
    /// one exceeding them, takes the version that sends more packets without showing a menu.
    private void takeStepOrShowMenu(List<ActionListRow.StepEntry> steps, Button button) {
        var firstStep = steps.getFirst();
        var lastStep = steps.getLast();
        if (steps.size() == 1) {
            hostControls.actionList().takeStep(firstStep);
        } else if (steps.size() == 2
                && firstStep.enabledStep().outOfBounds() != lastStep.enabledStep().outOfBounds()
                && firstStep.title().equals(lastStep.title())) {
            hostControls
                    .actionList()
                    .takeStep(
                            lastStep.enabledStep().sentPackets().size()
                                            > firstStep.enabledStep().sentPackets().size()
                                    ? lastStep
                                    : firstStep);
        } else {
            menus.menuForSteps(steps).show(button, Side.BOTTOM, 0, 0);
        }
    }

    private static Button createButton(String text, String styleClass, Consumer<Button> action) {
        var button = new Button(text);
        button.setMnemonicParsing(false);
        button.setMinWidth(0);
        button.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
        Buttons.setHelpText(button, text);
        button.getStyleClass().addAll("host-action", styleClass);
        button.setOnAction(_ -> action.accept(button));
        return button;
    }
}
