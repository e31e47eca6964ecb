package dev.ironwright.workbench.explore.hosts;

import com.google.common.collect.Multimaps;

import dev.ironwright.diagrams.picture.StatePictures;
import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Shape;
import dev.ironwright.protocols.Trigger;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.reports.HostNames;
import dev.ironwright.reports.intervention.HostStatus;
import dev.ironwright.reports.intervention.NetworkCuts;
import dev.ironwright.reports.intervention.UserInterventions;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.controls.ShapeNodeFactory;
import dev.ironwright.workbench.controls.StatusLabels;
import dev.ironwright.workbench.theme.Icons;

import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.geometry.Side;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/// One host in the host view: its picture, its status, and buttons for the most common
/// interventions. A click elsewhere opens its menu.
final class HostCard extends VBox {
    private static final int MAX_ACTION_BUTTONS = 6;
    private static final String TIMEOUT_STYLE = "host-timeout";
    private static final String MORE_STYLE = "host-more";

    /// The range of [#legibleWidth], in multiples of the font size of the host's name.
    private static final double MIN_LEGIBLE_WIDTH_EM = 8;

    private static final double MAX_LEGIBLE_WIDTH_EM = 17;

    /// The width of the header's icons and the card's padding.
    private static final double WIDTH_BESIDE_NAME = 46;

    /// A button of the card, which stays in place while it is disabled.
    private record ButtonKey(String text, String styleClass) {}

    private final HostControls hostControls;
    private final HostMenus menus;
    private final ShapeNodeFactory shapeNodeFactory;
    private final Label nameLabel = new Label();
    private final Button isolateButton;
    private final Button stopButton;
    private final FlowPane controlsPane = new FlowPane(2, 2);
    private final List<Button> actionButtons = new ArrayList<>();
    private HostViewContent.CardContent card;

    /// The enabled steps of each button.
    private Map<ButtonKey, List<ActionListRow.StepEntry>> stepsByButton = Map.of();

    private List<?> shownControls = List.of();
    private Optional<Shape> shownPicture = Optional.empty();

    HostCard(
            HostControls hostControls,
            HostViewContent.CardContent firstContent,
            ShapeNodeFactory shapeNodeFactory) {
        this.hostControls = hostControls;
        this.shapeNodeFactory = shapeNodeFactory;
        card = firstContent;
        menus = new HostMenus(hostControls);
        setId("host-" + card.name());
        getStyleClass().add("host-card");
        setMinWidth(0);
        isolateButton = createIcon("host-isolate", UserInterventions::withIsolationToggled);
        stopButton = createIcon("host-stop", UserInterventions::withStopToggled);
        // The buttons come first, so that they do not move when the picture grows.
        getChildren().addAll(createHeader(), controlsPane, new Region());

        setAccessibleRole(AccessibleRole.BUTTON);
        setFocusTraversable(true);
        setOnMouseClicked(event ->
                createMenu().show(getScene().getWindow(), event.getScreenX(), event.getScreenY()));
        setOnKeyPressed(event -> {
            if ((event.getCode() == KeyCode.ENTER || event.getCode() == KeyCode.SPACE)
                    && isFocused()) {
                event.consume();
                createMenu().show(this, Side.BOTTOM, 0, 0);
            }
        });
    }

    private ContextMenu createMenu() {
        return menus.menuForCard(card, hostControls.currentNode().interventions());
    }

    /// Shows the same host in another state. Only the parts that differ are replaced, because
    /// styling and painting new nodes is most of the cost of a step.
    ///
    /// @param cuts the interrupted links of that state
    void show(HostViewContent.CardContent content, NetworkCuts cuts, boolean tookLastStep) {
        card = content;
        var interventions = hostControls.currentNode().interventions();
        var status =
                card.host()
                        .map(it -> HostStatus.of(it, card.state(), interventions))
                        .orElse(HostStatus.NONE);
        showIcons(interventions);
        showControls(statusLabels(status, cuts));
        if (!shownPicture.equals(Optional.of(card.picture()))) {
            shownPicture = Optional.of(card.picture());
            var pictureNode = shapeNodeFactory.createNode(card.picture());
            pictureNode.getStyleClass().add("host-picture");
            getChildren().set(2, pictureNode);
        }
        nameLabel.setUnderline(tookLastStep);
        pseudoClassStateChanged(PseudoClass.getPseudoClass("acted"), tookLastStep);
        pseudoClassStateChanged(
                PseudoClass.getPseudoClass("stopped"), status.has(HostStatus.Kind.DOWN));
        setAccessibleText(
                String.join(
                        " ",
                        card.name(),
                        String.join(" ", Values.map(status.labels(), HostStatus.Label::text)),
                        StatePictures.textOf(card.picture())));
    }

    /// Returns the labels of a status. A cut is named only as far as the lines cannot show it.
    private List<HostStatus.Label> statusLabels(HostStatus status, NetworkCuts cuts) {
        var labels =
                new ArrayList<>(
                        Values.filter(status.labels(), it -> it.kind() != HostStatus.Kind.CUT));
        var hosts = Values.map(card.state().hosts(), it -> it.id().toString());
        int position = card.host().isPresent() ? hosts.indexOf(card.name()) : hosts.size();
        BiConsumer<String, List<Integer>> addLabel =
                (prefix, peers) -> {
                    if (!peers.isEmpty()) {
                        var names = HostNames.abbreviate(Values.map(peers, hosts::get));
                        labels.add(new HostStatus.Label(prefix + names, HostStatus.Kind.CUT));
                    }
                };
        addLabel.accept("with ", cuts.distantPartners(position));
        addLabel.accept("cannot hear ", cuts.unheardBy(position));
        return labels;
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

    private HBox createHeader() {
        nameLabel.setText(card.name());
        Buttons.setHelpText(nameLabel, card.name());
        nameLabel.getStyleClass().addAll("host-name", "lane-" + Math.floorMod(card.roleIndex(), 6));
        nameLabel.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);

        var header = new HBox(nameLabel, Panes.spacer(), isolateButton, stopButton);
        header.setAlignment(Pos.CENTER_LEFT);
        header.setMinWidth(0);
        return header;
    }

    private Button createIcon(
            String styleClass, BiFunction<UserInterventions, HostId, UserInterventions> toggle) {
        var button =
                Buttons.iconButton(
                        Feather.POWER,
                        "",
                        () ->
                                hostControls.updateInterventions(
                                        it -> toggle.apply(it, card.host().orElseThrow())));
        button.getStyleClass().add(styleClass);
        // Tab skips the icons, which have the keys I and S, to reach actions sooner.
        button.setFocusTraversable(false);
        return button;
    }

    private void showIcons(UserInterventions interventions) {
        boolean isIsolated =
                card.host().filter(interventions.isolatedHosts()::contains).isPresent();
        boolean isStopped = card.host().filter(interventions.stoppedHosts()::contains).isPresent();
        showIcon(
                isolateButton,
                isIsolated ? Feather.WIFI : Feather.WIFI_OFF,
                isIsolated ? "Reconnect " : "Isolate ",
                " (I)");
        showIcon(
                stopButton,
                isStopped ? Feather.PLAY : Feather.POWER,
                isStopped ? "Resume " : "Stop ",
                " (S)");
    }

    private void showIcon(Button button, Feather icon, String verb, String key) {
        Panes.setShown(button, card.host().isPresent() && hostControls.allowsSteps());
        if (!(verb + card.name()).equals(button.getAccessibleText())) {
            button.setGraphic(Icons.of(icon));
            button.setAccessibleText(verb + card.name());
            button.setAccessibleHelp(verb + card.name() + key);
        }
    }

    private void showControls(List<HostStatus.Label> statusLabels) {
        stepsByButton = hostControls.allowsSteps() ? findButtons() : Map.of();
        var keys = List.copyOf(stepsByButton.keySet());
        var controls = List.of(keys, statusLabels);
        if (!controls.equals(shownControls)) {
            shownControls = controls;
            actionButtons.clear();
            keys.forEach(key -> actionButtons.add(createButton(key)));
            controlsPane.getChildren().setAll(actionButtons);
            controlsPane.getChildren().addAll(Values.map(statusLabels, it -> StatusLabels.of(it)));
            ShapeNodeFactory.limitChildWidths(controlsPane);
            Panes.setShown(controlsPane, !controlsPane.getChildren().isEmpty());
        }
        for (int i = 0; i < keys.size(); i++) {
            actionButtons.get(i).setDisable(stepsOf(keys.get(i)).isEmpty());
        }
    }

    private List<ActionListRow.StepEntry> stepsOf(ButtonKey key) {
        return stepsByButton.getOrDefault(key, List.of());
    }

    /// Returns the buttons that fire the host's timeout and run its user-triggered actions.
    private Map<ButtonKey, List<ActionListRow.StepEntry>> findButtons() {
        var buttons = new LinkedHashMap<ButtonKey, List<ActionListRow.StepEntry>>();
        var steps = menus.enabledSteps(card);
        var timeouts = Values.filter(steps, it -> it.enabledStep().trigger() == Trigger.TIMEOUT);
        if (card.host().isPresent()
                && (!timeouts.isEmpty()
                        || card.hasClock()
                        || !actionNames(card, Set.of(Trigger.TIMEOUT)).isEmpty())) {
            buttons.put(new ButtonKey("Timeout", TIMEOUT_STYLE), timeouts);
        }

        var stepsByAction =
                Multimaps.index(
                        Values.filter(steps, it -> it.enabledStep().hasOwnButton()),
                        HostCard::actionName);
        Consumer<String> addAction =
                name -> buttons.put(new ButtonKey(name, "action-" + name), stepsByAction.get(name));
        var names =
                actionNames(card, Set.of(Trigger.MANUAL, Trigger.APPLICATION, Trigger.PERIODIC));
        int shownCount = names.size() > MAX_ACTION_BUTTONS ? MAX_ACTION_BUTTONS - 1 : names.size();
        names.subList(0, shownCount).forEach(addAction);
        if (shownCount < names.size()) {
            buttons.put(
                    new ButtonKey("More…", MORE_STYLE),
                    names.stream()
                            .skip(shownCount)
                            .flatMap(name -> stepsByAction.get(name).stream())
                            .toList());
        }
        // A crash or restart is a step of the environment, not a declared action.
        stepsByAction.keySet().stream().filter(name -> !names.contains(name)).forEach(addAction);
        return buttons;
    }

    private static List<String> actionNames(
            HostViewContent.CardContent card, Set<Trigger> triggers) {
        return card.actions().stream()
                .filter(it -> triggers.contains(Trigger.of(it.record())))
                .map(ActionType::name)
                .toList();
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

    private Button createButton(ButtonKey key) {
        var button = new Button(key.text);
        button.setMnemonicParsing(false);
        button.setMinWidth(0);
        button.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
        Buttons.setHelpText(button, key.text);
        button.getStyleClass().addAll("host-action", key.styleClass);
        if (key.styleClass.equals(TIMEOUT_STYLE)) {
            button.setAccessibleText("Fire the timeout of " + card.name());
            button.setAccessibleHelp(button.getAccessibleText() + " (T)");
        }
        button.setOnAction(_ -> {
            switch (key.styleClass) {
                case TIMEOUT_STYLE -> hostControls.fireTimeout(card.host().orElseThrow());
                case MORE_STYLE -> menus.menuForSteps(stepsOf(key)).show(button, Side.BOTTOM, 0, 0);
                default -> takeStepOrShowMenu(stepsOf(key), button);
            }
        });
        return button;
    }
}
