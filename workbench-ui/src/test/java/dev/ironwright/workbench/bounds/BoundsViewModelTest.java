package dev.ironwright.workbench.bounds;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.protocols.model.Model;
import dev.ironwright.workbench.bounds.BoundField.InputControl;
import dev.ironwright.workbench.fixtures.Relay;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;

class BoundsViewModelTest {

    private final BoundsViewModel form = new BoundsViewModel();

    @BeforeEach
    void openARelay() {
        show(Map.of(), Map.of());
    }

    @Test
    void eachBoundGetsAnInputControlForItsType() {
        assertEquals(
                List.of(
                        InputControl.NUMBER,
                        InputControl.NUMBER,
                        InputControl.CHECK,
                        InputControl.CHOICE,
                        InputControl.TEXT),
                form.fieldsProperty().get().stream().map(BoundField::inputControl).toList());
        assertEquals("1..9", field("runners").allowedValuesHint());
        assertEquals("a list of 0..9", field("order").allowedValuesHint());
        assertEquals(List.of("UP", "DOWN"), field("way").enumConstantNames());
    }

    @ParameterizedTest(name = "{0}={1} is refused with: {2}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    runners | 10    | runners: must be an integer from 1 to 9
                    runners | three | runners: must be an integer from 1 to 9
                    runners | ''    | runners: needs a value
                    honest  | maybe | honest: must be true or false
                    way     | LEFT  | way: must be one of UP, DOWN
                    order   | 3,x   | order: a list of 0..9
                    runners | 9     | ''
                    order   | ''    | ''
                    """)
    void invalidValueIsReportedWhileTyping(String name, String text, String problem) {
        field(name).textProperty().set(text);
        assertEquals(problem, form.validationErrorProperty().get());
    }

    @Test
    void settingsContainOnlyChangedBounds() {
        assertEquals(Map.of(), form.nonDefaultSettingsProperty().get());
        field("runners").textProperty().set("4");
        field("order").textProperty().set("1,2");
        assertEquals(
                Map.of("runners", "4", "order", "1,2"), form.nonDefaultSettingsProperty().get());
        form.reset();
        assertEquals(Map.of(), form.nonDefaultSettingsProperty().get());
    }

    @Test
    void boundFieldsStartWithAndResetToTheModelVariantsValues() {
        show(Map.of("laps", "5"), Map.of());
        assertEquals(Map.of("laps", "5"), form.nonDefaultSettingsProperty().get());
        assertEquals(
                Map.of(), form.commandLineSettingsProperty().get(), "the command brings it along");
        field("laps").textProperty().set("3");
        assertEquals(Map.of(), form.nonDefaultSettingsProperty().get());
        assertEquals(Map.of("laps", "3"), form.commandLineSettingsProperty().get());
        form.reset();
        assertEquals(Map.of("laps", "5"), form.nonDefaultSettingsProperty().get());
    }

    @Test
    void enteredValuesSurviveAnEditOfTheModel() {
        field("runners").textProperty().set("5");
        show(Map.of(), form.textsByBound());
        assertEquals("5", field("runners").textProperty().get());
    }

    @Test
    void incrementAndDecrementStayWithinTheAllowedRange() {
        field("runners").increment(-1);
        field("runners").increment(-1);
        assertEquals("1", field("runners").textProperty().get());
        field("runners").textProperty().set("nonsense");
        field("runners").increment(1);
        assertEquals("3", field("runners").textProperty().get());
    }

    private void show(Map<String, String> initial, Map<String, String> previousValues) {
        form.showBounds(
                Model.of(Relay.class).bounds(),
                initial,
                previousValues,
                Map.of("laps", "How far."));
    }

    private BoundField field(String name) {
        return form.fieldsProperty().get().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
