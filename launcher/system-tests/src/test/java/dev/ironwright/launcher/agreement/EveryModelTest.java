package dev.ironwright.launcher.agreement;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.util.ArrayList;
import java.util.stream.IntStream;

/// Tests every shortcut on every small model of the project, so that the test of a new feature also
/// tests the older shortcuts with it.
class EveryModelTest {

    private static final int MAX_STATES = 2_000;
    private static final int PARTS = 10;

    @Tag("extended")
    @Test
    void searchesAgreeOnSomeModels() throws IOException {
        assertAgreement(0, 10 * PARTS, 2);
    }

    static IntStream parts() {
        return IntStream.range(0, PARTS);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("parts")
    void searchesAgreeOnAllModels(int part) throws IOException {
        assertAgreement(part, PARTS, 20);
    }

    private static void assertAgreement(int part, int parts, int minCompared) throws IOException {
        var models = ProjectModels.all();
        var compared = new ArrayList<String>();
        assertAll(
                IntStream.iterate(part, i -> i < models.size(), i -> i + parts)
                        .mapToObj(models::get)
                        .map(model ->
                                () ->
                                        assertDoesNotThrow(
                                                        () ->
                                                                model.load()
                                                                        .flatMap(it ->
                                                                                EverySearch
                                                                                        .assertAgreement(
                                                                                                it,
                                                                                                !it.setup()
                                                                                                        .allowsStopping(),
                                                                                                MAX_STATES)),
                                                        model.name())
                                                .ifPresent(_ -> compared.add(model.name()))));

        assertTrue(compared.size() >= minCompared, compared::toString);
    }
}
