package dev.ironwright.prover;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.SourceFile;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/// Supplies the source of [dev.ironwright.protocols.SessionTable], so that contracts can unfold it.
final class LibrarySources {
    private static final String NAME = "SessionTable";
    private static final String FOLDER = "dev/ironwright/protocols/";

    private LibrarySources() {}

    /// Returns a model's files, and the library's if the model may have a contract about it.
    static List<SourceFile> addTo(List<SourceFile> files) {
        Predicate<String> isMentioned =
                name -> files.stream().anyMatch(it -> it.text().contains(name));
        if (!isMentioned.test(NAME) || !isMentioned.test(Contract.class.getSimpleName())) {
            return files;
        }
        var path = FOLDER + NAME + ".java";
        try (var source =
                Contract.class.getResourceAsStream("/META-INF/ironwright/sources/" + path)) {
            var text = new String(Objects.requireNonNull(source, path).readAllBytes(), UTF_8);
            return Values.append(files, new SourceFile(path, text));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
