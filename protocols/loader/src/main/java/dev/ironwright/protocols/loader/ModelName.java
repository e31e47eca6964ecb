package dev.ironwright.protocols.loader;

import dev.ironwright.protocols.internal.ClosestName;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// A parsed model argument: a built-in name, Java file, folder or jar, with an optional
/// variant.
sealed interface ModelName {

    /// Describes the accepted kinds of model, for error messages.
    String KINDS = "a built-in name, a .java file, a folder of sources or a jar";

    /// Matches text with a folder or a file extension, which cannot be a built-in name.
    Pattern PATH_LIKE = Pattern.compile(".*([/\\\\]|\\.\\w+$).*");

    /// Matches the `:variant` suffix.
    Pattern VARIANT = Pattern.compile(":[^:/\\\\]*$");

    record BuiltIn(Library.Entry entry, Optional<String> variant) implements ModelName {}

    record JavaFile(Path path, Optional<String> variant) implements ModelName {}

    record Folder(Path path, Optional<String> variant) implements ModelName {}

    record JarFile(Path path) implements ModelName {}

    /// Parses a model argument. A built-in name takes precedence over a file of the same name,
    /// which can be written as `./lock`.
    ///
    /// @throws LoadException if there is no such model
    static ModelName of(String text, Library library) {
        if (VARIANT.matcher(text).replaceFirst("").isBlank()) {
            throw new LoadException(
                    ("the model name \"%s\" is empty; specify %s (`.` for the current"
                                            + " folder). In a")
                                    .formatted(text, KINDS)
                            + " script, check for a variable that is not set");
        }
        var colon = text.lastIndexOf(':');
        return resolve(text, Optional.empty(), library)
                .or(() ->
                        colon < 0
                                ? Optional.empty()
                                : resolve(
                                        text.substring(0, colon),
                                        Optional.of(text.substring(colon + 1)),
                                        library))
                .orElseThrow(() -> unknownModel(text, library));
    }

    private static Optional<ModelName> resolve(
            String text, Optional<String> variant, Library library) {
        return library.entry(text)
                .<ModelName>map(entry -> new BuiltIn(entry, variant))
                .or(() -> pathOf(text).filter(Files::exists).map(path -> fromPath(path, variant)));
    }

    private static ModelName fromPath(Path path, Optional<String> variant) {
        var name = path.toString().toLowerCase(Locale.ROOT);
        if (name.endsWith(".java") && Files.isRegularFile(path)) {
            return new JavaFile(path, variant);
        }
        if (Files.isDirectory(path)) {
            return new Folder(path, variant);
        }
        if (variant.isPresent()) {
            throw new LoadException(
                    ("the file %s cannot have variants; remove \":%s\", or specify a"
                                    + " .java file or folder")
                            .formatted(path, variant.get()));
        }
        if (name.endsWith(".jar")) {
            return new JarFile(path);
        }
        throw new LoadException("the file %s is not a model; specify %s".formatted(path, KINDS));
    }

    private static Optional<Path> pathOf(String text) {
        try {
            return Optional.of(Path.of(text));
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }

    private static LoadException unknownModel(String text, Library library) {
        var name = VARIANT.matcher(text).replaceFirst("");
        if (PATH_LIKE.matcher(name).matches()) {
            return new LoadException("no such file: %s; specify %s".formatted(name, KINDS));
        }
        return new LoadException(
                "no such model: %s%s"
                        .formatted(name, ClosestName.suggestion(name, library.names())));
    }
}
