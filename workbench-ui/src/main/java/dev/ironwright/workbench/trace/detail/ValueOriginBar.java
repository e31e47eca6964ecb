package dev.ironwright.workbench.trace.detail;

import com.google.common.collect.Iterables;

import dev.ironwright.protocols.Values;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.FollowValueEvent;
import dev.ironwright.workbench.controls.Panes;

import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.HBox;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;

import java.util.List;
import java.util.Optional;

/// Says where the followed value was written, and links to the values behind it.
public final class ValueOriginBar extends HBox {
    /// The other values are in a menu.
    private static final int MAX_LINKS = 3;

    private final ValueOriginViewModel viewModel;
    private final Node page;
    private final TextFlow text = new TextFlow();
    private final ContextMenu choices = new ContextMenu();

    /// Creates a bar that is visible once a value has been followed.
    ///
    /// @param page the node in which values can be clicked
    public ValueOriginBar(ValueOriginViewModel viewModel, Node page) {
        super(8);
        this.viewModel = viewModel;
        this.page = page;
        setId("value-origin");
        choices.setId("value-choices");
        setMinSize(0, USE_PREF_SIZE);
        var backButton = Buttons.linkButton("Back", viewModel::goBack);
        backButton.setId("value-back");
        backButton.setMinWidth(USE_PREF_SIZE);
        Buttons.setHelpText(backButton, "Return to the step at which you clicked the value");
        text.setMinWidth(0);
        text.setPrefWidth(Short.MAX_VALUE);
        getChildren().addAll(backButton, text);
        viewModel.canGoBackProperty().subscribe(canGoBack -> Panes.setShown(this, canGoBack));
        viewModel.originProperty().subscribe(this::show);
        page.addEventHandler(FollowValueEvent.TYPE, this::follow);
    }

    private void follow(FollowValueEvent event) {
        choices.hide();
        viewModel.follow(event.origins(), writers -> offer(writers, event.screenPosition()));
    }

    private void offer(List<ValueOriginViewModel.Written> writers, Point2D position) {
        choices.getItems().setAll(Values.map(writers, this::menuItem));
        choices.show(getScene().getWindow(), position.getX(), position.getY());
    }

    private MenuItem menuItem(ValueOriginViewModel.Written writer) {
        var item = new MenuItem(writer.text());
        item.setMnemonicParsing(false);
        item.setOnAction(_ -> viewModel.follow(writer));
        return item;
    }

    private void show(Optional<ValueOriginViewModel.Origin> origin) {
        // The page's keys must still work when the focused link has gone.
        if (isFocusWithin()) {
            page.requestFocus();
        }
        text.getChildren().clear();
        if (origin.isEmpty()) {
            addText("to the step at which you clicked a value.");
        }
        origin.ifPresent(it -> {
            addText(it.sentence());
            addLinks("\nFrom ", it.origins());
            addLinks("\nDecided by ", it.conditions());
        });
    }

    private void addText(String content) {
        var node = new Text(content);
        node.getStyleClass().add("origin-text");
        text.getChildren().add(node);
    }

    private void addLinks(String heading, List<ValueOriginViewModel.Written> writers) {
        var separator = heading;
        for (var writer : Iterables.limit(writers, MAX_LINKS)) {
            addText(separator);
            separator = ", ";
            var link = new Hyperlink(writer.text());
            link.setMnemonicParsing(false);
            link.maxWidthProperty().bind(text.widthProperty());
            link.setOnAction(_ -> viewModel.follow(writer));
            text.getChildren().add(link);
        }
        if (writers.size() > MAX_LINKS) {
            var others = writers.subList(MAX_LINKS, writers.size());
            var more = new Hyperlink(others.size() + " more");
            more.setOnAction(_ -> offer(others, more.localToScreen(0, more.getHeight())));
            addText(" and ");
            text.getChildren().add(more);
        }
    }
}
