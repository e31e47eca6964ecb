package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;

import java.util.List;
import java.util.regex.Pattern;

/// Compiles a sample with edits.
final class EditedSamples {
    private EditedSamples() {}

    /// Applies pairs of a text and its replacement, in which `$0` stands for the text. Each text
    /// must occur once, and its spaces match any white space.
    static Loaded load(String name, String... edits) {
        var original = Loader.load(name);
        var files = original.sources().files();
        for (int i = 0; i < edits.length; i += 2) {
            var pattern = Pattern.compile(Pattern.quote(edits[i]).replace(" ", "\\E\\s*\\Q"));
            var replacement = edits[i + 1];
            assertEquals(
                    1,
                    files.stream().flatMap(it -> pattern.matcher(it.text()).results()).count(),
                    edits[i]);
            files =
                    Values.map(
                            files,
                            it ->
                                    new SourceFile(
                                            it.name(),
                                            pattern.matcher(it.text()).replaceAll(replacement)));
        }
        var edited = Loader.recompile(original.model(), files);
        return new Loaded(name, edited.model(), edited.sources(), original.variant(), List.of());
    }
}
