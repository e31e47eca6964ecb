package dev.ironwright.protocols.loader;

import dev.ironwright.protocols.internal.ClosestName;
import dev.ironwright.protocols.internal.ModelArgument;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// The model that a [ModelArgument] names: a built-in one, a Java file, a folder or a jar.
sealed interface ModelName {

    /// Describes the accepted kinds of model, for error messages.
    String ACCEPTED_MODEL_KINDS = "a built-in name, a .java file, a folder of sources or a jar";

    /// Matches text with a folder or a file extension, which cannot be a built-in name.
    Pattern PATH_LIKE_NAME = Pattern.compile(".*([/\\\\]|\\.\\w+$).*");

    record BuiltIn(Library.Entry libraryEntry, Optional<String> variantName) implements ModelName {}

    record JavaFile(Path path, Optional<String> variantName) implements ModelName {}

    record Folder(Path path, Optional<String> variantName) implements ModelName {}

    record JarFile(Path path) implements ModelName {}

    /// Parses a model argument. A built-in name takes precedence over a file of the same name,
    /// which can be written as `./lock`.
    ///
    /// @throws LoadException if there is no such model
    static ModelName parse(String text) {
        var argument = ModelArgument.parse(text);
        if (argument.location().isBlank()) {
            throw new LoadException(
                    ("the model name \"%s\" is empty; specify %s (`.` for the current"
                                            + " folder). In a")
                                    .formatted(text, ACCEPTED_MODEL_KINDS)
                            + " script, check for a variable that is not set");
        }
        var variantName = argument.variantName();
        return findBuiltIn(argument.location())
                .<ModelName>map(libraryEntry -> new BuiltIn(libraryEntry, variantName))
                .or(() ->
                        argument.path()
                                .filter(Files::exists)
                                .map(path -> fromPath(path, variantName)))
                .orElseThrow(() -> unknownModelError(argument.location()));
    }

    /// Listing the built-in protocols opens every jar, which a model in a file need not wait for.
    private static Optional<Library.Entry> findBuiltIn(String name) {
        return PATH_LIKE_NAME.matcher(name).matches()
                ? Optional.empty()
                : Library.builtIn().entry(name);
    }

    private static ModelName fromPath(Path path, Optional<String> variantName) {
        var lowerCasePath = path.toString().toLowerCase(Locale.ROOT);
        if (lowerCasePath.endsWith(".java") && Files.isRegularFile(path)) {
            return new JavaFile(path, variantName);
        }
        if (Files.isDirectory(path)) {
            return new Folder(path, variantName);
        }
        if (variantName.isPresent()) {
            throw new LoadException(
                    ("the file %s cannot have variants; remove \":%s\", or specify a"
                                    + " .java file or folder")
                            .formatted(path, variantName.get()));
        }
        if (lowerCasePath.endsWith(".jar")) {
            return new JarFile(path);
        }
        throw new LoadException(
                "the file %s is not a model; specify %s".formatted(path, ACCEPTED_MODEL_KINDS));
    }

    private static LoadException unknownModelError(String name) {
        if (PATH_LIKE_NAME.matcher(name).matches()) {
            return new LoadException(
                    "no such file: %s; specify %s".formatted(name, ACCEPTED_MODEL_KINDS));
        }
        return LoadException.ofUnknownName(
                "no such model: %s%s"
                        .formatted(
                                name,
                                ClosestName.suggestionText(
                                        name, Library.builtIn().protocolNames())));
    }
}
