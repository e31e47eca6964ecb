package dev.ironwright.workbench.results.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.reports.TraceEvent;
import dev.ironwright.reports.ValueTree;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/// Pins the names in stored counterexamples, which later releases must read.
class RecordJsonTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    0 | BooleanValue   | {"value":true}
                    1 | WholeNumber    | {"value":7}
                    2 | Text           | {"value":"a"}
                    3 | RecordFields   | {"fields":{},"customText":["a"]}
                    4 | Variant        | {"tag":"A","value":["Text",{"value":"a"}]}
                    5 | Sequence       | {"elements":[]}
                    6 | Tuple          | {"elements":[]}
                    7 | ElementSet     | {"elements":[]}
                    8 | SortedMapValue | {"entries":[]}
                    9 | Opaque         | {"text":"a"}
                    """)
    void valuesOfBothVersionsAreRead(int index, String name, String fields) {
        assertReads(ValueTree.class, index, name, fields);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    1 | PacketDrop       | {"packet":["Text",{"value":"a"}],"queuePosition":1}
                    2 | EnvironmentEvent | {"eventKind":"heal","details":{}}
                    3 | UnrecordedStep   | {}
                    """)
    void eventsOfBothVersionsAreRead(int index, String name, String fields) {
        assertReads(TraceEvent.class, index, name, fields);
    }

    private static void assertReads(Class<?> type, int index, String name, String fields) {
        var named = "[\"%s\",%s]".formatted(name, fields);
        for (var stored : List.of(named, "[%s,%s]".formatted(index, fields))) {
            assertEquals(
                    named, RecordJson.GSON.toJson(RecordJson.GSON.fromJson(stored, type), type));
        }
    }
}
