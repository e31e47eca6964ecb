package dev.ironwright.workbench.bounds;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

import java.util.Map;

class ParameterDocsTest {

    @Test
    void multilineParamDescriptionsAreJoinedIntoOneLine() {
        assertEquals(
                Map.of("hosts", "how many there are, at least one", "last", "the end"),
                ParameterDocs.descriptionsByName(
                        """
                        How far to explore.

                        @param hosts how many there are,
                            at least one
                        @param last the end
                        """));
    }
}
