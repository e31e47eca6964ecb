package dev.ironwright.operations.prove;

import dev.ironwright.operations.induct.LemmaInserter;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.protocols.loader.internal.source.ParsedFile;
import dev.ironwright.protocols.model.Model;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds and removes the interface in which a protocol's class stores found lemmas.
public final class SavedLemmas {
    private SavedLemmas() {}

    public static List<String> namesIn(Model model) {
        return interfaceOf(model).stream()
                .flatMap(it -> Stream.of(it.getDeclaredClasses()))
                .map(Class::getSimpleName)
                .toList();
    }

    private static Optional<Class<?>> interfaceOf(Model model) {
        return Stream.of(model.type().getDeclaredClasses())
                .filter(it -> it.getSimpleName().equals(LemmaInserter.INTERFACE_NAME))
                .findFirst();
    }

    /// Returns the lines of the interface, if a file has exactly one. The file need not compile.
    public static Optional<Span> locateIn(SourceFile file) {
        var types =
                Values.filter(
                        ParsedFile.of(file).declaredTypes(),
                        it -> it.binaryName().endsWith("$" + LemmaInserter.INTERFACE_NAME));
        return types.size() == 1 ? Optional.of(types.getFirst().lineSpan()) : Optional.empty();
    }

    /// Returns the file without the interface and the blank line before it. The file is unchanged
    /// if other code shares a line with the interface.
    public static SourceFile remove(Span span) {
        var lines =
                new ArrayList<>(List.of(span.file().text().split("(?<=\\n)|(?<=\\r)(?!\\n)", -1)));
        int start = span.firstLine() - 1;
        boolean hasOwnLines =
                lines.get(start).strip().matches("(/|@[\\w.]*ProofOnly|interface ).*")
                        && lines.get(span.lastLine() - 1).strip().matches("}\\s*(//.*)?");
        if (!hasOwnLines) {
            return span.file();
        }
        lines.subList(
                        start > 0 && lines.get(start - 1).isBlank() ? start - 1 : start,
                        span.lastLine())
                .clear();
        return new SourceFile(span.file().name(), String.join("", lines));
    }

    /// Copies a file before its lemmas are replaced, because the user may have edited them or
    /// need them for another claim. Returns the copy, which overwrites nothing.
    public static Path backUp(Path file) throws IOException {
        var backup = Path.of(file + ".bak");
        for (int i = 2; Files.exists(backup); i++) {
            backup = Path.of(file + "." + i + ".bak");
        }
        return Files.copy(file, backup);
    }

    /// Compiles the model without its saved lemmas, unless it has none or other code needs them.
    static Optional<Loaded> modelWithout(Loaded model) {
        try {
            return interfaceOf(model.model())
                    .flatMap(model.sources()::locate)
                    .map(SavedLemmas::remove)
                    .filter(file -> !model.sources().files().contains(file))
                    .map(file -> LemmaInserter.compileWith(model, file));
        } catch (LoadException _) {
            return Optional.empty();
        }
    }
}
