package dev.ironwright.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

import java.util.ArrayList;
import java.util.List;

class TestPartsTest {
    private static final List<Integer> EXECUTED = new ArrayList<>();

    /// Surefire does not run nested classes.
    static class Numbers {
        @Test
        void plain() {
            EXECUTED.add(0);
        }

        @ParameterizedTest
        @ValueSource(ints = {1, 2, 3, 4, 5})
        void parameterized(int number) {
            EXECUTED.add(number);
        }
    }

    @Test
    void partsAreBalancedAndTogetherRunEachTestOnce() {
        for (int part = 1; part <= 3; part++) {
            var request =
                    LauncherDiscoveryRequestBuilder.request()
                            .selectors(selectClass(Numbers.class))
                            .configurationParameter(TestParts.PART_PROPERTY, part + "/3");
            LauncherFactory.create().execute(request.build());
            assertEquals(2 * part, EXECUTED.size());
        }
        assertEquals(List.of(0, 1, 2, 3, 4, 5), EXECUTED.stream().sorted().toList());
    }
}
