package dev.ironwright.operations.generate;

import com.google.common.net.PercentEscaper;

import dev.ironwright.operations.induct.LemmaInserter;
import dev.ironwright.operations.prove.ProofAttempt;
import dev.ironwright.operations.prove.ProofDocument;
import dev.ironwright.operations.prove.SavedLemmas;
import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.generator.GeneratedFile;
import dev.ironwright.protocols.generator.GeneratedProject;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.protocols.loader.internal.source.SourceReader;
import dev.ironwright.reports.ExportableSources;
import dev.ironwright.reports.TextFormat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The copy of a model's sources in a generated project, with the lemmas that proofs found.
final class ModelSourceCopy {

    static final String FOLDER = SourceReader.MODEL_COPY_FOLDER + "/";

    private final Loaded model;
    private final Map<SourceFile, String> pathsByFile = new LinkedHashMap<>();

    /// The proofs with found lemmas. The copy has those of the first, which proves most claims.
    private final List<ProofDocument> searches;

    ModelSourceCopy(Loaded original, ClaimEvidence evidence) {
        var exportable = Values.map(ExportableSources.of(original), SourceFile::name);
        searches =
                new TreeMap<>(evidence.proofs())
                        .entrySet().stream()
                                .flatMap(entry ->
                                        entry
                                                .getValue()
                                                .search()
                                                .filter(it -> claimsOf(it).contains(entry.getKey()))
                                                .stream())
                                .filter(it -> exportable.contains(fileOf(it).name()))
                                .distinct()
                                .sorted(Comparator.comparingInt(it -> -claimsOf(it).size()))
                                .toList();
        model = searches.isEmpty() ? original : searches.getFirst().loadedModel();
        for (var file : ExportableSources.of(model)) {
            var path = ExportableSources.pathOf(file);
            // Files of one package may have the same name in different folders.
            var subfolder =
                    pathsByFile.containsValue(FOLDER + path) ? pathsByFile.size() + "/" : "";
            pathsByFile.put(file, FOLDER + subfolder + path);
        }
    }

    private static List<String> claimsOf(ProofDocument search) {
        var report = search.proofReport();
        var lemmas = SavedLemmas.namesIn(search.loadedModel().model());
        return Values.filter(
                report.findings().safetyProof().orElse(report).provedClaims(),
                it -> !lemmas.contains(it));
    }

    private static SourceFile fileOf(ProofDocument search) {
        return LemmaInserter.of(search.loadedModel()).orElseThrow().protocolSpan().file();
    }

    /// Separate searches may reuse names, so each later one gets its own version of the file.
    private String pathOfSearch(int index) {
        return pathsByFile.get(fileOf(searches.getFirst()))
                + (index == 0 ? "" : ".proof" + (index + 1));
    }

    /// Returns a Markdown paragraph for each proof with found lemmas.
    List<String> lemmaNotes() {
        var notes = new ArrayList<String>();
        for (int i = 0; i < searches.size(); i++) {
            var search = searches.get(i);
            notes.add(
                    "The proof of %s uses %s that a search found and the prover checked. `%s` has them in `%s`, so `ironwright prove` repeats the proof without a search%s."
                            .formatted(
                                    TextFormat.joinWithAnd(
                                            Values.map(claimsOf(search), it -> "`" + it + "`")),
                                    TextFormat.formatCount(search.inferredLemmas().size(), "lemma"),
                                    pathOfSearch(i),
                                    LemmaInserter.INTERFACE_NAME,
                                    i == 0 ? "" : " if that file replaces the model's"));
        }
        return notes;
    }

    GeneratedProject addTo(GeneratedProject project) {
        var files = new ArrayList<>(project.files());
        pathsByFile.forEach((file, path) -> files.add(new GeneratedFile(path, file.text())));
        for (int i = 1; i < searches.size(); i++) {
            files.add(new GeneratedFile(pathOfSearch(i), fileOf(searches.get(i)).text()));
        }
        return new GeneratedProject(
                project.name(), files, project.actions(), project.hosts(), project.types());
    }

    /// Returns a Markdown link to the definition of each of these claims that the copy contains.
    Map<String, String> linksTo(List<String> claimNames) {
        boolean hasAll = claimNames.stream().allMatch(it -> model.model().claim(it).isPresent());
        var completeModel = hasAll ? model : ProofAttempt.withProofOnlyClaims(model);
        var links = new HashMap<String, String>();
        for (var claim : completeModel.model().claims()) {
            model.sources()
                    .locate(claim.record())
                    .flatMap(this::linkTo)
                    .ifPresent(link -> links.put(claim.name(), link));
        }
        return links;
    }

    private Optional<String> linkTo(Span span) {
        var label = span.file().simpleName().replaceAll("[\\p{Punct}&&[^.]]", "\\\\$0");
        return Optional.ofNullable(pathsByFile.get(span.file()))
                .map(new PercentEscaper("/.-_", false)::escape)
                .map(url -> "[%s:%s](%s#L%2$s)".formatted(label, span.firstLine(), url));
    }
}
