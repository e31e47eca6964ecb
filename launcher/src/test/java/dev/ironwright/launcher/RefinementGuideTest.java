package dev.ironwright.launcher;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Follows the refinement in `docs/stronger-claims.md`.
class RefinementGuideTest {
    @TempDir private Path folder;

    @Tag("extended")
    @Test
    void guideLeadsFromAWrongMappingToAProof() throws IOException {
        var section = ManualPages.section("stronger-claims", "Checking a refinement");
        var code = ManualPages.codeBlocksIn(section, "java");
        var outputs = ManualPages.codeBlocksIn(section, "text");
        Files.writeString(folder.resolve("CounterSpec.java"), code.get(0));
        var firstAttempt = withMember(code.get(1), code.get(2));
        var corrected = firstAttempt.replace(".filter(Host::owns)", "");
        var faulty = corrected.replace("in.message().count", "self.count");
        var invariant = code.get(3);

        ManualPages.assertPrints(outputs.get(0), run("check", firstAttempt));
        ManualPages.assertPrints(outputs.get(1), run("check", corrected));
        ManualPages.assertPrints(outputs.get(2), run("check", faulty));
        ManualPages.assertPrints(outputs.get(3), run("check", withMember(faulty, invariant)));
        ManualPages.assertPrints(outputs.get(4), run("prove", withMember(corrected, invariant)));
    }

    private static String withMember(String source, String member) {
        return source.substring(0, source.lastIndexOf('}')) + member + "}";
    }

    private Run run(String command, String source) throws IOException {
        var file = Files.writeString(folder.resolve("MovingCounter.java"), source);
        return Run.of(command, file.toString());
    }
}
