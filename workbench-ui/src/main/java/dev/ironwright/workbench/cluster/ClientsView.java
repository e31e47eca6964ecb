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

    private static final List<Integer> CLIENT_COUNTS = List.of(0, 1, 4, 16, 64, 256);

    ClientsView(ClusterViewModel model) {
        getStyleClass().add("clients");
        var request = new TextField();
        request.setId("request");
        request.setPromptText("Request");
        request.textProperty().bindBidirectional(model.requestProperty());
        request.setOnAction(_ -> model.sendRequest());
        HBox.setHgrow(request, Priority.ALWAYS);
        var sendButton =
                Buttons.labelled(
                        Feather.SEND, "Send", "Send the request once (Enter)", model::sendRequest);
        sendButton.setId("ask");
        sendButton.getStyleClass().add(Styles.ACCENT);
        var requestRow = new HBox(8, request, sendButton);
        requestRow.setAlignment(Pos.CENTER_LEFT);
        var responses = new ListView<String>();
        responses.setId("answers");
        responses.getStyleClass().addAll(Styles.DENSE, "answers");
        responses.setPlaceholder(new Label("Responses appear here."));
        model.responsesProperty().subscribe(lines -> responses.getItems().setAll(lines));
        VBox.setVgrow(responses, Priority.ALWAYS);
        getChildren()
                .addAll(header(), requestRow, loadControls(model), trafficLabel(model), responses);
        disableProperty().bind(model.acceptsRequests().not());
    }

    private static HBox header() {
        var header = new HBox(Panes.heading("Clients"));
        header.setAlignment(Pos.CENTER_LEFT);
        return header;
    }

    private static HBox loadControls(ClusterViewModel model) {
        var count = new ComboBox<Integer>(FXCollections.observableList(CLIENT_COUNTS));
        count.setId("clients-count");
        count.setAccessibleText("Number of load-generating clients");
        count.valueProperty().bindBidirectional(model.clientsProperty().asObject());
        var row = new HBox(8, count, new Label("clients repeat this request"));
        row.setAlignment(Pos.CENTER_LEFT);
        return row;
    }

    private static Label trafficLabel(ClusterViewModel model) {
        var trafficLabel = new Label();
        trafficLabel.setId("traffic");
        trafficLabel.getStyleClass().add("traffic");
        trafficLabel
                .textProperty()
                .bind(
                        Bindings.createStringBinding(
                                () -> {
                                    var traffic = model.trafficProperty().get();
                                    if (traffic.requestsPerSecond() == 0) {
                                        return "No client load.";
                                    }
                                    return "%,d requests/s, p50 %.2f ms, p99 %.2f ms"
                                            .formatted(
                                                    traffic.requestsPerSecond(),
                                                    traffic.p50Millis(),
                                                    traffic.p99Millis());
                                },
                                model.trafficProperty()));
        return trafficLabel;
    }
}
