package dev.ironwright.operations.induct;

import dev.ironwright.invariants.induction.inference.InferenceOutcome;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.generator.internal.tokens.Tokens;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.protocols.loader.internal.source.TypeBody;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The source file of a protocol's class, into which lemmas are inserted.
public record LemmaInserter(Span protocolSpan) {

    public static final String INTERFACE_NAME = "InferredLemmas";
    private static final Pattern LINE_BREAK = Pattern.compile("\r\n|\r|\n");
    private static final List<Class<?>> API_TYPES =
            List.of(Invariant.class, At.class, Packet.class, Packets.class, HostId.class);

    /// Returns nothing if the protocol's source is unavailable.
    public static Optional<LemmaInserter> of(Loaded loadedModel) {
        return loadedModel.sources().locate(loadedModel.model().type()).map(LemmaInserter::new);
    }

    /// Returns whether the file imports a type and does not hide it, so that its simple name
    /// suffices.
    public boolean importsType(Class<?> type) {
        var importRegex =
                "\\bimport\\s+%s\\.(\\*|%s)\\s*;"
                        .formatted(Pattern.quote(type.getPackageName()), type.getSimpleName());
        var text = protocolSpan.file().text();
        return Pattern.compile(importRegex).matcher(Tokens.withoutComments(text)).find()
                && !declaresType(text, type.getSimpleName());
    }

    /// Compiles a copy of the model that also has the lemmas.
    public Loaded compileWithLemmas(
            Loaded loadedModel, List<InferenceOutcome.InferredLemma> lemmas) {
        return compileWith(loadedModel, sourceWithLemmas(lemmas));
    }

    /// Compiles a copy of the model in which one file is replaced.
    public static Loaded compileWith(Loaded loadedModel, SourceFile editedFile) {
        var files =
                loadedModel.sources().files().stream()
                        .map(file -> file.name().equals(editedFile.name()) ? editedFile : file)
                        .toList();
        Loaded copy;
        try {
            copy = Loader.recompile(loadedModel.model(), files);
        } catch (LoadException e) {
            if (!Loader.classPath(loadedModel.model()).isEmpty()) {
                throw e;
            }
            // A model that a test has loaded may use the test's libraries.
            copy = Loader.recompileInProcess(loadedModel.model(), files);
        }
        return new Loaded(
                loadedModel.name(),
                copy.model(),
                copy.sources(),
                loadedModel.variant(),
                loadedModel.warnings());
    }

    /// Returns the file with the lemmas in a `@ProofOnly` interface of the protocol's class. Lemmas
    /// that an earlier call inserted stay, and are not repeated.
    public SourceFile sourceWithProofOnlyLemmas(List<InferenceOutcome.InferredLemma> lemmas) {
        var text = protocolSpan.file().text();
        return sourceWithProof(Values.filter(lemmas, it -> !declares(text, it)));
    }

    /// Like [#sourceWithProofOnlyLemmas], but inserts all lemmas, because they name each other.
    public SourceFile sourceWithProof(List<InferenceOutcome.InferredLemma> lemmas) {
        if (lemmas.isEmpty()) {
            return protocolSpan.file();
        }
        var existing = TypeBody.at(protocolSpan).nested(INTERFACE_NAME);
        if (existing.isEmpty()) {
            return sourceWithMembers(List.of(proofOnlyInterface(lemmas)));
        }
        var text = protocolSpan.file().text();
        int bodyStart = existing.get().openingBrace() + 1;
        var restOfLine = Pattern.compile("\\h*\\R").matcher(text).region(bodyStart, text.length());
        var line = linePrefixAt(bodyStart);
        int indentation = line.length() - line.stripLeading().length();
        return inserting(
                recordsSource(lemmas, indentation + 4),
                restOfLine.lookingAt() ? restOfLine.end() : bodyStart);
    }

    private String linePrefixAt(int offset) {
        var text = protocolSpan.file().text();
        int lineEnd =
                Math.max(text.lastIndexOf('\n', offset - 1), text.lastIndexOf('\r', offset - 1));
        return text.substring(lineEnd + 1, offset);
    }

    private SourceFile inserting(String lines, int offset) {
        var text = protocolSpan.file().text();
        var lineBreak = LINE_BREAK.matcher(text);
        var inserted = lines.replace("\n", lineBreak.find() ? lineBreak.group() : "\n");
        return new SourceFile(
                protocolSpan.file().name(),
                new StringBuilder(text).insert(offset, inserted).toString());
    }

    /// Returns whether the source has the lemma, under any name.
    public static boolean declares(String source, InferenceOutcome.InferredLemma lemma) {
        return normalized(source).contains(normalized(afterName(lemma)));
    }

    /// Returns the lemma with a name that the given source does not use, and with qualified
    /// names for the API types that this file does not import.
    public InferenceOutcome.InferredLemma adapt(
            InferenceOutcome.InferredLemma lemma, String modelSource) {
        var name = unusedTypeName(lemma.name(), modelSource);
        var source = lemma.javaSource().replace("record " + lemma.name(), "record " + name);
        for (var type : API_TYPES) {
            if (!importsType(type) && !declaresType(modelSource, type.getSimpleName())) {
                source =
                        source.replaceAll(
                                "(?<![\\w.])" + type.getSimpleName() + "\\b", type.getName());
            }
        }
        return new InferenceOutcome.InferredLemma(
                name, lemma.comment(), source, lemma.excludedCounterexample());
    }

    /// Returns the name, with a number if the source declares such a type already.
    public static String unusedTypeName(String preferredName, String modelSource) {
        var name = preferredName;
        for (int i = 2; declaresType(modelSource, name); i++) {
            name = preferredName + i;
        }
        return name;
    }

    private static boolean declaresType(String source, String name) {
        return Pattern.compile("\\b(record|class|interface|enum)\\s+" + Pattern.quote(name) + "\\b")
                .matcher(Tokens.withoutComments(source))
                .find();
    }

    /// Returns a lemma's components and body. Inference gives a known lemma a new name.
    private static String afterName(InferenceOutcome.InferredLemma lemma) {
        var start = "record " + lemma.name();
        return lemma.javaSource().substring(lemma.javaSource().indexOf(start) + start.length());
    }

    private static String normalized(String source) {
        return Tokens.withoutComments(source)
                .replaceAll("\\s", "")
                .replace(Invariant.class.getPackageName() + ".", "");
    }

    /// Returns the declaration of an interface that holds the lemmas.
    public String proofOnlyInterface(List<InferenceOutcome.InferredLemma> lemmas) {
        var annotation = importsType(ProofOnly.class) ? "ProofOnly" : ProofOnly.class.getName();
        return "@%s\ninterface %s {\n%s}"
                .formatted(annotation, INTERFACE_NAME, recordsSource(lemmas, 4));
    }

    private static String recordsSource(
            List<InferenceOutcome.InferredLemma> lemmas, int indentation) {
        return lemmas.stream()
                .map(it -> "\n" + it.javaSource().indent(indentation))
                .collect(Collectors.joining());
    }

    /// Returns the file with records added at the end of the protocol's class.
    public SourceFile sourceWithLemmas(List<InferenceOutcome.InferredLemma> lemmas) {
        return sourceWithMembers(Values.map(lemmas, InferenceOutcome.InferredLemma::javaSource));
    }

    /// Returns the file with declarations added at the end of the protocol's class.
    public SourceFile sourceWithMembers(List<String> members) {
        int closingBrace = TypeBody.at(protocolSpan).closingBrace();
        var beforeBrace = linePrefixAt(closingBrace);
        boolean braceOnOwnLine = beforeBrace.isBlank();
        var recordsSource = new StringBuilder(braceOnOwnLine ? "" : "\n");
        for (var member : members) {
            var indented = member.indent(4 + (braceOnOwnLine ? beforeBrace.length() : 0));
            recordsSource.append('\n').append(indented.replaceAll("(?m)^ +$", ""));
        }
        return inserting(
                recordsSource.toString(),
                braceOnOwnLine ? closingBrace - beforeBrace.length() : closingBrace);
    }
}
