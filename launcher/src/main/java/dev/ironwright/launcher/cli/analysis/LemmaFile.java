package dev.ironwright.launcher.cli.analysis;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.invariants.internal.advice.Advice;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.operations.files.SafeFileWriter;
import dev.ironwright.operations.induct.LemmaInserter;
import dev.ironwright.operations.prove.LemmaPolicy;
import dev.ironwright.operations.prove.LemmaSearchSection;
import dev.ironwright.operations.prove.ProofDocument;
import dev.ironwright.operations.prove.ProofInference;
import dev.ironwright.operations.prove.SavedLemmas;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.ModelPlace;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.protocols.loader.TextFile;
import dev.ironwright.reports.TextFormat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/// Implements `prove --save-lemmas`, which writes found lemmas into the protocol's source file.
final class LemmaFile {
    static final String OPTION = "--save-lemmas";

    private final Path path;
    private final byte[] originalBytes;

    /// Whether the model was loaded without its saved lemmas, because they do not compile.
    private final boolean wasStripped;

    private LemmaFile(Path path, byte[] originalBytes, boolean wasStripped) {
        this.path = path;
        this.originalBytes = originalBytes;
        this.wasStripped = wasStripped;
    }

    /// Compiles a model whose saved lemmas may name members that it no longer has.
    ///
    /// @param mayOmitLemmas whether to omit such lemmas instead of reporting their errors
    static Loaded compile(ModelChoice choice, boolean mayOmitLemmas) {
        try {
            return choice.compileModel();
        } catch (LoadException e) {
            var errors = e.diagnostics();
            if (errors.isEmpty() || !errors.getFirst().file().endsWith(".java")) {
                throw e;
            }
            var files = Loader.sources(choice.modelName()).files();
            var saved =
                    files.stream()
                            .flatMap(it -> SavedLemmas.locateIn(it).stream())
                            .filter(span -> errors.stream().allMatch(it -> isIn(span, it)))
                            .findFirst()
                            .orElseThrow(() -> e);
            // Loader.compile knows neither libraries nor variants.
            boolean canOmit = choice.classPath().isEmpty() && new File(choice.modelName()).exists();
            if (mayOmitLemmas && canOmit) {
                var others = Values.filter(files, it -> !it.equals(saved.file()));
                return Loader.compile(Values.prepend(SavedLemmas.remove(saved), others));
            }
            var last = errors.getLast();
            var advice =
                    "\nAll errors are in the saved lemmas. To replace them, "
                            + (canOmit
                                    ? Advice.REPLACE_LEMMAS.text()
                                    : "delete their interface, and use " + OPTION)
                            + ".";
            var advised =
                    new Diagnostic(
                            last.file(),
                            last.line(),
                            last.column(),
                            last.message() + advice,
                            last.sourceLine());
            throw new LoadException(
                    String.valueOf(e.getMessage()),
                    Values.append(errors.subList(0, errors.size() - 1), advised));
        }
    }

    private static boolean isIn(Span span, Diagnostic error) {
        return span.file().name().equals(error.file())
                && span.firstLine() <= error.line()
                && error.line() <= span.lastLine();
    }

    /// An administrator could write to a read-only file, so its permissions are read too.
    private static boolean isReadOnly(Path path) throws IOException {
        var view = Files.getFileAttributeView(path, PosixFileAttributeView.class);
        return !Files.isWritable(path)
                || (view != null
                        && !PosixFilePermissions.toString(view.readAttributes().permissions())
                                .contains("w"));
    }

    /// Validates the file before a long proof starts.
    static LemmaFile of(String modelName, Loaded model) throws IOException {
        if (ModelPlace.isBuiltIn(modelName)) {
            throw CommandFailure.usageError(
                    OPTION
                            + " cannot change the built-in model "
                            + modelName
                            + "; prove a copy of its source file");
        }
        if (model.variant().filter(it -> !it.isConfiguration()).isPresent()) {
            throw CommandFailure.usageError(
                    OPTION
                            + " cannot save the lemmas of a variant that edits the model; omit the"
                            + " variant");
        }
        var source =
                LemmaInserter.of(model)
                        .map(it -> it.protocolSpan().file())
                        .filter(it ->
                                !modelName.toLowerCase(Locale.ROOT).endsWith(".jar")
                                        && Files.isRegularFile(Path.of(it.name())))
                        .orElseThrow(() ->
                                CommandFailure.usageError(
                                        OPTION
                                                + " needs the model's source; specify a .java file"
                                                + " or a folder"));
        var path = Path.of(source.name());
        if (isReadOnly(path)) {
            throw CommandFailure.usageError(
                    path + " is read-only; make it writable, or omit " + OPTION);
        }
        var bytes = Files.readAllBytes(path);
        var onDisk = new SourceFile(source.name(), TextFile.decode(path, bytes));
        boolean differs = !onDisk.equals(source);
        if (differs
                && !SavedLemmas.locateIn(onDisk)
                        .map(SavedLemmas::remove)
                        .equals(Optional.of(source))) {
            throw changedFile(path);
        }
        return new LemmaFile(path, bytes, differs);
    }

    private static CommandFailure changedFile(Path path) {
        return CommandFailure.usageError(
                path + " changed during the proof, so no lemmas were saved; run the command again");
    }

    /// Saves the source that was proved, and returns a sentence for the user.
    String save(ProofDocument document) throws IOException {
        if (!document.provesSafety()) {
            return "No lemmas were saved, because the claims are not proved.";
        }
        boolean replaces =
                wasStripped
                        || document.inference().filter(ProofInference::replacesSaved).isPresent();
        if (!document.restsOnFoundLemmas() && !replaces) {
            return "The proof needs no further lemmas, so " + path + " is unchanged.";
        }
        var conflict = new LemmaSearchSection(document).reasonNotToSave();
        if (conflict.isPresent()) {
            throw CommandFailure.usageError(conflict.get());
        }
        var text =
                LemmaInserter.of(document.loadedModel()).orElseThrow().protocolSpan().file().text();
        var bytes =
                TextFile.encodingOf(originalBytes)
                        .map(it -> ("\uFEFF" + text).getBytes(it))
                        .orElseGet(() -> text.getBytes(UTF_8));
        if (!Arrays.equals(originalBytes, Files.readAllBytes(path))) {
            throw changedFile(path);
        }
        if (Arrays.equals(originalBytes, bytes)) {
            return path + " already has these lemmas.";
        }
        var note =
                replaces
                        ? " The version with the replaced lemmas is in "
                                + SavedLemmas.backUp(path)
                                + "."
                        : keptLemmasNote(document);
        SafeFileWriter.write(path, bytes);
        return "Saved %s in %s.%s"
                .formatted(
                        TextFormat.formatCount(document.inferredLemmas().size(), "lemma"),
                        path,
                        note);
    }

    private static String keptLemmasNote(ProofDocument document) {
        boolean hasOthers =
                SavedLemmas.namesIn(document.loadedModel().model()).size()
                        > document.inferredLemmas().size();
        return hasOthers && document.inference().orElseThrow().policy() == LemmaPolicy.INFER
                ? " The earlier lemmas stay, because your code or --property names one of them."
                : "";
    }
}
