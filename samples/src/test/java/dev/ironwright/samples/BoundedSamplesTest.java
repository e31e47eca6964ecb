package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.invariants.estimate.UnboundedFieldDetector;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;

@Tag("integration")
class BoundedSamplesTest {

    static List<?> samples() {
        return ServiceLoader.load(Protocol.class).stream()
                .map(ServiceLoader.Provider::type)
                .toList();
    }

    @ParameterizedTest
    @MethodSource("samples")
    void noFieldIsReportedAsUnbounded(Class<? extends Protocol<?>> sample) {
        var instance = Model.of(sample).within(Map.of(), Optional.empty());
        assertEquals(List.of(), UnboundedFieldDetector.find(instance));
    }
}
