package dev.ironwright.launcher.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Tests that a rebuild without Maven agrees with the POMs of the modules that it updates.
class PlainModulesTest {

    private static final Path ROOT = Path.of(System.getProperty("tests.root"));
    private static final Pattern BUILD_STEP =
            Pattern.compile("exec-maven-plugin|(?<=<directory>)[^<]*|<filtering>|<compilerArgs");

    /// A further step needs support in [SourceFile], or else its module is no longer plain.
    @Test
    void onlyTheWindowCopiesOtherFilesAndNoModuleRewritesAny() throws IOException {
        var steps = new ArrayList<String>();
        for (var module : PatchPlanner.PLAIN_MODULES) {
            var pom = Files.readString(ROOT.resolve(module).resolve("pom.xml"));
            BUILD_STEP.matcher(pom).results().map(MatchResult::group).forEach(steps::add);
        }
        assertEquals(List.of("src/main/resources", "../docs", "../samples/tutorial"), steps);
    }

    @Test
    void everyResourceHasTheNameThatMavenGivesIt() throws IOException {
        var resources =
                SourceFile.list(ROOT).stream()
                        .filter(it -> PatchPlanner.PLAIN_MODULES.contains(it.module()))
                        .filter(SourceFile::isResource)
                        .toList();
        assertTrue(resources.contains(new SourceFile("docs/README.md")));
        for (var file : resources) {
            assertNotNull(ClassLoader.getSystemResource(file.name()), file.path());
        }
    }
}
