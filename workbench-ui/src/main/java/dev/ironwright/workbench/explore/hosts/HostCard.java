package dev.ironwright.workbench.explore.hosts;

import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.Trigger;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.explore.steps.Interventions;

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

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// One host in the host view: its picture, its status, and buttons for the most common
/// interventions. A click elsewhere opens its menu.
final class HostCard extends VBox {
    private static final int MAX_BUTTONS = 3;

    private final HostControls model;
    private final HostMenus menus;
    private final Interventions interventions;

    /// @param tookLastStep whether the host took the last step
    HostCard(
            HostControls model,
            HostScene.Card card,
            Interventions interventions,
            ShapeNodes shapes,
            boolean tookLastStep) {
        this.model = model;
        this.interventions = interventions;
        menus = new HostMenus(model);
        setId("host-" + card.name());
        getStyleClass().add("host-card");
        setMinWidth(0);
        var picture = shapes.node(card.picture());
        picture.getStyleClass().add("host-picture");
        var status = status(card);
        // The buttons come first, so that they do not move when the picture grows.
        var controls = new VBox(buttons(card));
        if (!status.isEmpty()) {
            var label = new Label(String.join(", ", status));
            label.getStyleClass().add("host-status");
            label.setMaxWidth(Double.MAX_VALUE);
            controls.getChildren().add(label);
        }
        if (model.allowsSteps()) {
            controls.getStyleClass().add("host-controls");
        }
        getChildren().addAll(header(card, tookLastStep), controls, picture);
        pseudoClassStateChanged(PseudoClass.getPseudoClass("acted"), tookLastStep);
        pseudoClassStateChanged(
                PseudoClass.getPseudoClass("isolated"), status.contains("ISOLATED"));
        pseudoClassStateChanged(
                PseudoClass.getPseudoClass("stopped"),
                status.contains("STOPPED") || card.crashed());
        setAccessibleRole(AccessibleRole.BUTTON);
        setAccessibleText(
                String.join(
                        " ",
                        card.name(),
                        String.join(" ", status),
                        ShapeNodes.text(card.picture())));
        setFocusTraversable(true);
        setOnMouseClicked(event ->
                menus.ofCard(card, interventions)
                        .show(getScene().getWindow(), event.getScreenX(), event.getScreenY()));
        setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.ENTER && isFocused()) {
                menus.ofCard(card, interventions).show(this, Side.BOTTOM, 0, 0);
            }
        });
    }

    private List<String> status(HostScene.Card card) {
        var status = new ArrayList<String>();
        if (card.crashed()) {
            status.add("CRASHED");
        }
        card.host().filter(interventions.stopped()::contains).ifPresent(_ -> status.add("STOPPED"));
        card.host()
                .filter(interventions.isolated()::contains)
                .ifPresent(_ -> status.add("ISOLATED"));
        return status;
    }

    private HBox header(HostScene.Card card, boolean tookLastStep) {
        var name = new Label(card.name());
        name.getStyleClass().addAll("host-name", "lane-" + Math.floorMod(card.role(), 6));
        name.setUnderline(tookLastStep);
        name.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
        var header = new HBox(name, Panes.spacer());
        header.setAlignment(Pos.CENTER_LEFT);
        card.host()
                .filter(_ -> model.allowsSteps())
                .ifPresent(host -> {
                    boolean isIsolated = interventions.isolated().contains(host);
                    var isolateButton =
                            Buttons.icon(
                                    isIsolated ? Feather.WIFI : Feather.WIFI_OFF,
                                    (isIsolated ? "Reconnect " : "Isolate ") + host,
                                    () -> model.intervene(it -> it.withIsolationToggled(host)));
                    isolateButton.getStyleClass().add("host-isolate");
                    boolean isStopped = interventions.stopped().contains(host);
                    var stopButton =
                            Buttons.icon(
                                    isStopped ? Feather.PLAY : Feather.POWER,
                                    (isStopped ? "Resume " : "Stop ") + host,
                                    () -> model.intervene(it -> it.withStopToggled(host)));
                    stopButton.getStyleClass().add("host-stop");
                    header.getChildren().addAll(isolateButton, stopButton);
                });
        return header;
    }

    /// Creates the buttons that fire the host's timeout and run its user-triggered actions.
    private FlowPane buttons(HostScene.Card card) {
        var steps = model.allowsSteps() ? menus.steps(card) : List.<Choice.Step>of();
        var buttons = new FlowPane(4, 3);
        if (steps.stream().anyMatch(it -> it.offer().trigger() == Trigger.TIMEOUT)) {
            var host = card.host();
            host.ifPresent(it ->
                    buttons.getChildren()
                            .add(button("Timeout", "host-timeout", _ -> model.fireTimeout(it))));
        }
        steps.stream()
                .filter(it -> it.offer().trigger() == Trigger.MANUAL)
                .collect(
                        Collectors.groupingBy(
                                HostCard::name, LinkedHashMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .limit(MAX_BUTTONS)
                .forEach(each ->
                        buttons.getChildren()
                                .add(
                                        button(
                                                each.getKey(),
                                                "action-" + each.getKey(),
                                                button ->
                                                        takeStepOrShowMenu(
                                                                each.getValue(), button))));
        return buttons;
    }

    private static String name(Choice.Step step) {
        return step.transition().step() instanceof Step.Environmental it
                ? it.getClass().getSimpleName()
                : step.title().replaceFirst("(?s)\\(.*", "");
    }

    /// Handles a click on an action's button: takes the action's step, or shows a menu if
    /// there are several.
    ///
    /// The same step may be listed twice, once within the model's bounds and once beyond them.
    /// In that case no menu is shown, and the version that sends more packets is taken.
    private void takeStepOrShowMenu(List<Choice.Step> steps, Button button) {
        var first = steps.getFirst();
        var last = steps.getLast();
        if (steps.size() == 1) {
            model.choices().take(first);
        } else if (steps.size() == 2
                && first.offer().outOfBounds() != last.offer().outOfBounds()
                && first.title().equals(last.title())) {
            model.choices()
                    .take(last.offer().sent().size() > first.offer().sent().size() ? last : first);
        } else {
            menus.ofSteps(steps).show(button, Side.BOTTOM, 0, 0);
        }
    }

    private static Button button(String text, String styleClass, Consumer<Button> action) {
        var button = new Button(text);
        button.setMnemonicParsing(false);
        button.getStyleClass().addAll("host-action", styleClass);
        button.setOnAction(_ -> action.accept(button));
        return button;
    }
}
