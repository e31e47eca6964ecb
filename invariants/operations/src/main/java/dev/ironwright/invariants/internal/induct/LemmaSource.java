package dev.ironwright.invariants.internal.induct;

import dev.ironwright.invariants.induction.inference.InferenceOutcome;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Span;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The source file of a protocol's class, into which lemmas are inserted.
public record LemmaSource(Span span) {

    /// Returns nothing if the protocol's source is unavailable.
    public static Optional<LemmaSource> of(Loaded model) {
        return model.sources().locate(model.model().type()).map(LemmaSource::new);
    }

    /// Returns whether the file imports a type, so that its simple name suffices.
    boolean imports(Class<?> type) {
        var pattern =
                "\\bimport\\s+%s\\.(\\*|%s)\\s*;"
                        .formatted(Pattern.quote(type.getPackageName()), type.getSimpleName());
        return Pattern.compile(pattern).matcher(span.file().text()).find();
    }

    /// Returns the file with records added at the end of the protocol's class.
    public SourceFile with(List<InferenceOutcome.InferredLemma> lemmas) {
        var text = span.file().text();
        var lineBreaks = Pattern.compile("\r\n|\r|\n").matcher(text).results().toList();
        int start = span.lastLine() == 1 ? 0 : lineBreaks.get(span.lastLine() - 2).end();
        int end =
                span.lastLine() > lineBreaks.size()
                        ? text.length()
                        : lineBreaks.get(span.lastLine() - 1).start();
        var line = text.substring(start, end).replaceFirst("}\\s*(//.*|/\\*[^}]*)$", "}");
        int closingBraceIndex = line.lastIndexOf('}');
        boolean braceOnOwnLine = line.substring(0, closingBraceIndex).isBlank();
        var records = new StringBuilder(braceOnOwnLine ? "" : "\n");
        lemmas.forEach(lemma ->
                records.append('\n')
                        .append(
                                lemma.source()
                                        .indent(4 + (braceOnOwnLine ? closingBraceIndex : 0))));
        var separator = lineBreaks.isEmpty() ? "\n" : lineBreaks.getFirst().group();
        int insertionPoint = braceOnOwnLine ? start : start + closingBraceIndex;
        return new SourceFile(
                span.file().name(),
                text.substring(0, insertionPoint)
                        + records.toString().replace("\n", separator)
                        + text.substring(insertionPoint));
    }
}
