package dev.ironwright.workbench.cluster;

import atlantafx.base.theme.Styles;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;

import javafx.beans.binding.Bindings;
import javafx.collections.FXCollections;
import javafx.geometry.Pos;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;

/// Controls for sending single requests or continuous load to the cluster, with responses and
/// latency.
final class ClientsView extends VBox {

    private static final List<Integer> CLIENTS = List.of(0, 1, 4, 16, 64, 256);

    ClientsView(ClusterViewModel model) {
        getStyleClass().add("clients");
        var request = new TextField();
        request.setId("request");
        request.setPromptText("Request");
        request.textProperty().bindBidirectional(model.requestProperty());
        request.setOnAction(_ -> model.ask());
        HBox.setHgrow(request, Priority.ALWAYS);
        var ask =
                Buttons.labelled(Feather.SEND, "Send", "Send the request once (Enter)", model::ask);
        ask.setId("ask");
        ask.getStyleClass().add(Styles.ACCENT);
        var asking = new HBox(8, request, ask);
        asking.setAlignment(Pos.CENTER_LEFT);
        var answers = new ListView<String>();
        answers.setId("answers");
        answers.getStyleClass().addAll(Styles.DENSE, "answers");
        answers.setPlaceholder(new Label("Responses appear here."));
        model.answersProperty().subscribe(lines -> answers.getItems().setAll(lines));
        VBox.setVgrow(answers, Priority.ALWAYS);
        getChildren().addAll(head(), asking, load(model), figures(model), answers);
        disableProperty().bind(model.askable().not());
    }

    private static HBox head() {
        var head = new HBox(Panes.heading("Clients"));
        head.setAlignment(Pos.CENTER_LEFT);
        return head;
    }

    private static HBox load(ClusterViewModel model) {
        var count = new ComboBox<Integer>(FXCollections.observableList(CLIENTS));
        count.setId("clients-count");
        count.setAccessibleText("Number of load-generating clients");
        count.valueProperty().bindBidirectional(model.clientsProperty().asObject());
        var row = new HBox(8, count, new Label("clients repeat this request"));
        row.setAlignment(Pos.CENTER_LEFT);
        return row;
    }

    private static Label figures(ClusterViewModel model) {
        var figures = new Label();
        figures.setId("traffic");
        figures.getStyleClass().add("traffic");
        figures.textProperty()
                .bind(
                        Bindings.createStringBinding(
                                () -> {
                                    var seen = model.trafficProperty().get();
                                    if (seen.requestsPerSecond() == 0) {
                                        return "No client load.";
                                    }
                                    return "%,d requests/s, p50 %.2f ms, p99 %.2f ms"
                                            .formatted(
                                                    seen.requestsPerSecond(),
                                                    seen.p50Millis(),
                                                    seen.p99Millis());
                                },
                                model.trafficProperty()));
        return figures;
    }
}
