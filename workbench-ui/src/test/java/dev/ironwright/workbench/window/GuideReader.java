package dev.ironwright.workbench.window;

import static dev.ironwright.workbench.window.ExploreWindowTest.settle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.ironwright.workbench.state.Page;

import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;

import org.fxmisc.richtext.CodeArea;
import org.jspecify.annotations.Nullable;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Does literally what the displayed guide says, finding each control by its label.
record GuideReader(OpenWindow window) {
    private static final Pattern COMMAND =
            Pattern.compile(
                    "(?i)(?<verb>click|press|change) (?:the )?\\*(?<target>[^*]+)\\*(?: on"
                        + " (?<host>\\w+)| to \\*(?<replacement>[^*]+)\\* in (?<action>\\w+))?");

    /// Follows all instructions before the closing remark, and returns the number of commands.
    int followAll() {
        awaitInstruction(1);
        int count = Integer.parseInt(window.text("#guide-position").replace("Guide 1/", ""));
        int commandCount = 0;
        for (int number = 1; number < count; number++) {
            commandCount += follow(number);
        }
        awaitInstruction(count);
        return commandCount;
    }

    void awaitInstruction(int number) {
        window.until(
                "instruction " + number,
                () ->
                        window.shows("#guide-position")
                                && ((Labeled) window.node("#guide-position"))
                                        .getText()
                                        .startsWith("Guide " + number + "/"));
    }

    /// Follows one instruction, which must stay visible until its last command.
    int follow(int number) {
        awaitInstruction(number);
        var text =
                Fx.call(() ->
                        ((TextFlow) window.node("#guide-instruction"))
                                .getChildren().stream()
                                        .map(it -> ((Text) it).getText())
                                        .collect(Collectors.joining("*")));
        assertFalse(COMMAND.matcher(text).replaceAll("").contains("*"), text);
        var commands = COMMAND.matcher(text).results().toList();
        for (var command : commands) {
            awaitInstruction(number);
            var target = command.group("target");
            switch (command.group("verb").toLowerCase(Locale.ROOT)) {
                case "click" -> click(target, command.group("host"));
                case "press" -> {
                    window.await(window.model().runDisabledReason(), String::isEmpty);
                    window.press(KeyCode.valueOf(target));
                }
                default -> change(target, command.group("replacement"), command.group("action"));
            }
        }
        return commands.size();
    }

    private void click(String label, @Nullable String host) {
        var scope = host == null ? "" : "#host-" + host + " ";
        if (label.equals("power icon")) {
            window.click(scope + ".host-stop");
        } else {
            window.until(label, () -> findButton(scope, label).isPresent());
            var button = Fx.call(() -> findButton(scope, label).orElseThrow());
            Fx.run(() -> button.getStyleClass().add("instructed"));
            window.click(".instructed");
            Fx.run(() -> button.getStyleClass().remove("instructed"));
        }
        if (Fx.call(window.model().pageProperty()::get) == Page.EXPLORE) {
            settle(window);
            assertEquals(
                    Fx.call(() -> window.all(".guide .standing")),
                    Fx.call(() -> window.all(".standing")),
                    "one bar");
        }
    }

    private Optional<Labeled> findButton(String scope, String label) {
        return Stream.of(".button", ".toggle-button")
                .flatMap(type -> window.all(scope + type).stream())
                .map(Labeled.class::cast)
                .filter(it -> label.equals(it.getText()))
                .findFirst();
    }

    private void change(String code, String replacement, String action) {
        window.awaitFocus(".source .code-area");
        Fx.run(() -> {
            var editor = (CodeArea) window.node(".source .code-area");
            int start =
                    editor.getText().indexOf(code, editor.getText().indexOf("record " + action));
            editor.replaceText(start, start + code.length(), replacement);
        });
    }
}
