package dev.ironwright.invariants.internal.generate;

import com.google.common.net.PercentEscaper;

import dev.ironwright.invariants.internal.prove.ProofAttempt;
import dev.ironwright.invariants.report.ExportableSources;
import dev.ironwright.protocols.generator.GeneratedFile;
import dev.ironwright.protocols.generator.GeneratedProject;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.protocols.loader.internal.source.SourceReader;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The copy of a model's sources in a generated project.
final class ModelSourceCopy {

    static final String FOLDER = SourceReader.MODEL_COPY_FOLDER + "/";

    private final Loaded model;
    private final Map<SourceFile, String> pathsByFile = new LinkedHashMap<>();

    ModelSourceCopy(Loaded model) {
        this.model = model;
        for (var file : ExportableSources.of(model)) {
            var path = ExportableSources.pathOf(file);
            // Files of one package may have the same name in different folders.
            var subfolder =
                    pathsByFile.containsValue(FOLDER + path) ? pathsByFile.size() + "/" : "";
            pathsByFile.put(file, FOLDER + subfolder + path);
        }
    }

    GeneratedProject addTo(GeneratedProject project) {
        var files = new ArrayList<>(project.files());
        pathsByFile.forEach((file, path) -> files.add(new GeneratedFile(path, file.text())));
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
