package dev.ironwright.launcher.agreement;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Sets;

import dev.ironwright.explorer.Feature;
import dev.ironwright.explorer.SearchShortcut;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/// Tests every feature of the language against every shortcut, on random models.
class MixedProtocolsTest {

    private static final int MAX_STATES = 4_000;
    private static final int BATCH_SIZE = 200;

    @ParameterizedTest
    @EnumSource
    void batchOfModelsHasEveryFeatureThatAShortcutSupports(SearchShortcut shortcut) {
        var produced = EnumSet.noneOf(Feature.class);
        IntStream.range(0, BATCH_SIZE)
                .mapToObj(MixedProtocols::instance)
                .filter(shortcut::supports)
                .forEach(it -> produced.addAll(Feature.in(it)));

        assertEquals(Set.of(), Sets.filter(EnumSet.complementOf(produced), shortcut::supports));
    }

    @Tag("integration")
    @Test
    void searchesAgreeOnAFewModels() {
        assertAgreement(IntStream.range(0, 12).mapToLong(it -> it).boxed().toList());
    }

    static IntStream batches() {
        return Seeds.share(0, 20);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("batches")
    void searchesAgreeOnManyModels(int batch) {
        assertAgreement(
                IntStream.range(BATCH_SIZE * batch, BATCH_SIZE * (batch + 1))
                        .mapToObj(Seeds::of)
                        .toList());
    }

    private static void assertAgreement(List<Long> seeds) {
        var verdicts = HashMultiset.<String>create();
        assertAll(
                seeds.stream()
                        .map(seed ->
                                () ->
                                        assertDoesNotThrow(
                                                        () ->
                                                                EverySearch.assertAgreement(
                                                                        MixedProtocols.instance(
                                                                                seed),
                                                                        seed % 3 == 0,
                                                                        MAX_STATES),
                                                        "seed=" + seed)
                                                .ifPresent(
                                                        it -> verdicts.add(it.verdict().label()))));

        assertTrue(verdicts.size() > seeds.size() / 2, verdicts::toString);
        assertTrue(verdicts.containsAll(List.of("holds", "violated")), verdicts::toString);
    }
}
