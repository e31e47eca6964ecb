package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.assertProved;
import static dev.ironwright.prover.TestModels.prove;

import com.google.common.io.Resources;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/// Tests a proof whose lemmas combine quorums with prefixes of the logs in packets.
@Tag("extended")
class PacketListProofsTest {
    @Test
    void viewChangeKeepsCommittedEntries() throws IOException {
        var model = Resources.getResource(PacketListProofsTest.class, "ViewChange.txt");
        var source = Resources.toString(model, StandardCharsets.UTF_8);

        assertProved(prove(source, ProofRequest.DEFAULT.withCounterexampleSearch(false)));
    }
}
