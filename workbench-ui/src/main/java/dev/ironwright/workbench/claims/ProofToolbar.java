package dev.ironwright.workbench.claims;

import atlantafx.base.theme.Styles;

import dev.ironwright.operations.prove.ProofAttempt;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.theme.Icons;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.property.StringProperty;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;

/// The commands of the Claims page, and the options of proofs.
final class ProofToolbar extends VBox {

    private final ClaimsPageViewModel model;
    private final ProofOptions options;
    private final ClaimCommands commands;

    ProofToolbar(
            ClaimsPageViewModel model,
            ClaimCommands commands,
            Command checkAll,
            Command checkSelected) {
        this.model = model;
        this.commands = commands;
        options = model.proof().options();
        getStyleClass().add("proof-toolbar");
        var checkButton = checkAll.createButton();
        checkButton.setId("check-claims");

        var proveButton = createProveButton();
        var optionsPane = createOptions();
        var verification =
                group(
                        checkButton,
                        proveButton,
                        createMenu(checkSelected),
                        createOptionsButton(optionsPane));
        var cancelButton =
                Buttons.labelledButton(
                        Feather.SQUARE,
                        "Cancel",
                        "Stop the check or proof",
                        () -> {
                            model.cancel();
                            model.proof().cancel();
                        });
        cancelButton.setId("cancel-proof");
        cancelButton.disableProperty().bind(model.proof().isBusy().or(model.isBusy()).not());
        var exportButton =
                Buttons.labelledButton(
                        Feather.DOWNLOAD,
                        "Export page",
                        "Save the model, its results and the proof as one HTML page",
                        commands.exportPage());
        exportButton.setId("export-proof");
        getChildren()
                .addAll(
                        new FlowPane(20, 6, verification, group(cancelButton, exportButton)),
                        optionsPane);
    }

    /// The options unfold by themselves if a result depends on them, as a restored one may.
    private ToggleButton createOptionsButton(Node optionsPane) {
        var button = new ToggleButton("Options");
        button.setId("proof-options");
        button.selectedProperty().subscribe(it -> Panes.setShown(optionsPane, it));
        model.proof()
                .resultProperty()
                .subscribe(
                        _ -> button.setSelected(button.isSelected() || options.restrictProofs()));
        return button;
    }

    private Button createProveButton() {
        var method = ProofMethod.PROVE;
        var button =
                Buttons.labelledButton(
                        Feather.AWARD, method.label(), method.helpText(), () -> start(method));
        button.setId("prove-claims");
        button.getStyleClass().add(Styles.ACCENT);
        button.disableProperty().bind(cannotStart());
        return button;
    }

    private MenuButton createMenu(Command checkSelected) {
        var checkItem = checkSelected.createMenuItem();
        checkItem.setAccelerator(null); // The menu bar has installed the shortcut.
        checkItem.setText(
                "%s (%s)".formatted(checkSelected.name(), checkSelected.shortcuts().getFirst()));
        var menu = new MenuButton("More", null, checkItem);
        menu.setId("more-verification");
        menu.getItems()
                .addAll(
                        methodItem(ProofMethod.CHECK_INDUCTION, Feather.TRENDING_UP),
                        methodItem(ProofMethod.INFER_LEMMAS, Feather.ZAP),
                        new SeparatorMenuItem(),
                        methodItem(ProofMethod.INFER_AND_PROVE, Feather.ZAP));
        return menu;
    }

    private MenuItem methodItem(ProofMethod method, Feather icon) {
        var scope = method.isBounded() ? " within the bounds" : " for all bounds";
        var item = new MenuItem(method.label() + scope, Icons.of(icon));
        item.setOnAction(_ -> start(method));
        item.disableProperty().bind(cannotStart());
        return item;
    }

    private BooleanBinding cannotStart() {
        return model.proof().isBusy().or(Bindings.not(commands.canStart()));
    }

    private void start(ProofMethod method) {
        // Otherwise the focus would move to another command when this one is disabled.
        Panes.keepFocusWithin(this);
        commands.startProof().accept(method);
    }

    private FlowPane createOptions() {
        var assumeBox = new CheckBox("Assume the other invariants");
        assumeBox.setId("assume-lemmas");
        Buttons.setHelpText(
                assumeBox, "Attempt only the selected claims. The result is not a proof.");
        assumeBox.selectedProperty().bindBidirectional(options.assumesLemmasProperty());
        var searchBox = new CheckBox("Search for lemmas");
        searchBox.setId("search-lemmas");
        Buttons.setHelpText(searchBox, "Let Prove search for the lemmas that the model lacks");
        searchBox.selectedProperty().bindBidirectional(options.searchesLemmasProperty());
        var pane =
                new FlowPane(
                        20,
                        6,
                        textField(
                                "Time limit",
                                options.timeLimitProperty(),
                                "60s, 5m",
                                "proof-time-limit",
                                5),
                        textField(
                                "Fixed bounds",
                                options.fixedBoundsProperty(),
                                "none, or NAME=VALUE",
                                "proof-fixed-bounds",
                                13),
                        searchBox,
                        assumeBox);
        int fixedCount = pane.getChildren().size();
        model.allRowsProperty().subscribe(_ -> showMaximums(pane, fixedCount));
        model.inputsProperty().subscribe(_ -> showMaximums(pane, fixedCount));
        model.proof().resultProperty().subscribe(_ -> showMaximums(pane, fixedCount));
        return pane;
    }

    private void showMaximums(FlowPane pane, int firstIndex) {
        pane.getChildren().remove(firstIndex, pane.getChildren().size());
        var assumed = options.assumedMaximums();
        for (var bound :
                model.currentModel()
                        .map(it -> ProofAttempt.boundsWithMaximum(it.model()))
                        .orElse(List.of())) {
            var checkBox = new CheckBox("Assume " + bound.name() + " ≤ " + bound.max());
            checkBox.setMnemonicParsing(false);
            checkBox.setId("keep-maximum-" + bound.name());
            checkBox.setSelected(assumed.contains(bound.name()));
            checkBox.setOnAction(_ -> {
                if (checkBox.isSelected()) {
                    assumed.add(bound.name());
                } else {
                    assumed.remove(bound.name());
                }
            });
            pane.getChildren().add(checkBox);
        }
    }

    private static HBox textField(
            String name, StringProperty text, String prompt, String id, int columnCount) {
        var field = new TextField();
        field.setId(id);
        field.setPromptText(prompt);
        field.setPrefColumnCount(columnCount);
        field.textProperty().bindBidirectional(text);
        var label = new Label(name);
        label.setLabelFor(field);
        return group(label, field);
    }

    private static HBox group(Node... nodes) {
        var box = new HBox(6, nodes);
        box.setAlignment(Pos.CENTER_LEFT);
        return box;
    }
}
