package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.prover.Prover;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Nothing in a protocol refers to its folder of lemmas, which belongs to the model nevertheless.
class LemmaFoldersTest {

    /// The solver's time depends on the order of the lemmas, which is that of their files.
    @ParameterizedTest
    @CsvSource({
        "iron-rsl,                IronRslLemmas",
        "raft,                    RaftLemmas",
        "viewstamped-replication, ViewLemmas"
    })
    void sourcesIncludeTheLemmasInTheOrderOfTheirNames(String sample, String lemmas) {
        var files = Loader.sources(sample).files();

        assertTrue(Values.map(files, SourceFile::name).contains("lemmas/" + lemmas + ".java"));
        var names = Values.map(Values.tail(files), SourceFile::simpleName);
        assertEquals(names.stream().sorted().distinct().toList(), names);
    }

    @Tag("integration")
    @Test
    void copyOfASampleHasItsLemmas(@TempDir Path folder) throws IOException {
        var sample = Loader.load("raft");
        Files.createDirectory(folder.resolve("lemmas"));
        for (var file : sample.sources().files()) {
            Files.writeString(folder.resolve(file.name()), file.text());
        }

        var copy = Loader.load(folder.resolve("Raft.java").toString());

        assertEquals(List.of(), copy.warnings());
        assertTrue(claimsOf(sample).contains("DeclaredIsFinal"));
        assertEquals(claimsOf(sample), claimsOf(copy));
    }

    private static List<String> claimsOf(Loaded model) {
        return Values.map(Prover.modelWithProofOnlyClaims(model).claims(), ClaimType::name);
    }
}
