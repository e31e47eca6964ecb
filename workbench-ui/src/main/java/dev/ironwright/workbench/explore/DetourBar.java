package dev.ironwright.workbench.explore;

import atlantafx.base.theme.Styles;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;

import javafx.geometry.Pos;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.layout.HBox;

/// The buttons beside a caption, which continue a lecture, leave it, or return to it.
final class DetourBar extends HBox {
    private final ExploreViewModel explore;
    private final PresentationViewModel presentation;
    private final ContextMenu variantsMenu = new ContextMenu();

    private final Button whatIfButton;
    private final Button nextButton;
    private final Button returnButton;

    DetourBar(ExploreViewModel explore) {
        super(6);
        this.explore = explore;
        presentation = explore.presentation();
        setAlignment(Pos.BOTTOM_RIGHT);
        setMinWidth(USE_PREF_SIZE);
        getStyleClass().add("detour-bar");

        whatIfButton =
                addButton(
                        "what-if",
                        "What if…",
                        "Replay these steps under a variant of the model (W in a presentation)",
                        () -> showVariants(this));
        nextButton =
                addButton(
                        "next-slide",
                        "Next",
                        "Show the next step or question (Page Down)",
                        presentation::turnPage);
        nextButton.getStyleClass().add(Styles.ACCENT);
        returnButton =
                addButton(
                        "end-detour",
                        "",
                        "Return to the state where the detour began",
                        presentation::turnPage);
    }

    private Button addButton(String id, String text, String help, Runnable action) {
        var button = new Button(text);
        button.setId(id);
        button.setMnemonicParsing(false);
        button.getStyleClass().add(Styles.SMALL);
        button.setOnAction(_ -> action.run());
        Buttons.setHelpText(button, help);
        getChildren().add(button);
        return button;
    }

    void update() {
        boolean isPresenting = explore.presentationModeProperty().get();
        boolean isOnDetour = presentation.isOnDetour();

        Panes.setShown(whatIfButton, presentation.whatIf().isOffered());
        Panes.setShown(nextButton, !isPresenting && !isOnDetour && presentation.hasNextSlide());
        Panes.setShown(returnButton, isOnDetour);
        returnButton.setText(
                presentation.whatIf().variantName().isPresent()
                        ? "Variant: Page Down returns"
                        : "Detour: Page Down returns");
    }

    void showVariants(Node anchor) {
        var whatIf = presentation.whatIf();
        if (whatIf.isOffered()) {
            variantsMenu
                    .getItems()
                    .setAll(
                            whatIf.alternativesProperty().get().stream()
                                    .map(it ->
                                            MenuItems.of(
                                                    it.summary(), () -> whatIf.replayUnder(it)))
                                    .toList());
            variantsMenu.show(anchor, Side.TOP, 0, 0);
        }
    }
}
