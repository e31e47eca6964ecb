package dev.ironwright.workbench.explore.hosts;

import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A host's card and the packets below it.
///
/// @param name the name on the card
record HostColumn(String name, HostCard card, PacketStack packetStack) {

    /// Returns the card and all buttons, from top to bottom.
    List<Node> controls() {
        return Stream.<Node>concat(
                        Stream.of(card), Stream.concat(buttonsIn(card), buttonsIn(packetStack)))
                .toList();
    }

    Optional<Button> findButton(String styleClass) {
        return buttonsIn(card).filter(it -> it.getStyleClass().contains(styleClass)).findFirst();
    }

    private static Stream<Button> buttonsIn(Node node) {
        return switch (node) {
            case Node hidden when !hidden.isVisible() -> Stream.empty();
            case Button button -> Stream.of(button).filter(it -> !it.isDisabled());
            case Parent parent ->
                    parent.getChildrenUnmodifiable().stream().flatMap(HostColumn::buttonsIn);
            default -> Stream.empty();
        };
    }
}
