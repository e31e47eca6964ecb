package dev.ironwright.protocols.generator;

import dev.ironwright.protocols.generator.internal.equivalence.CodeProof;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.runtime.internal.host.ReleasedDigest;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Proves a project, and copies verbatim the actions whose translation is not proved.
///
/// @param generator generates the project in which at least the given actions are verbatim
record VerbatimFallback(
        Model model, Function<Set<String>, GeneratedProject> generator, List<String> warnings) {

    private static final String METHOD = "compatibleCodeDigests() {";

    ProvedProject generate() {
        var translated = prove(Set.of());
        var differing = differingActions(translated);
        if (differing.isEmpty()) {
            return translated;
        }
        var copied = prove(differing);
        // If the copy differs too, the translation is not at fault, and keeps its code digest.
        var repaired = new HashSet<>(differing);
        repaired.removeAll(differingActions(copied));
        if (repaired.isEmpty()) {
            return translated;
        }
        var result = repaired.equals(differing) ? copied : prove(repaired);
        return new ProvedProject(
                acceptingDataOf(translated.project(), result.project()), warnings, result.proof());
    }

    private ProvedProject prove(Set<String> verbatimActions) {
        var project = generator.apply(verbatimActions);
        return new ProvedProject(
                project, warnings, ProvedProject.proverOf(model, project).prove(Optional.empty()));
    }

    private Set<String> differingActions(ProvedProject proved) {
        return proved.proof().obligationsOf(CodeProof.Kind.ACTION).stream()
                        .allMatch(CodeProof.Obligation::isProved)
                ? Set.of()
                : ProvedProject.proverOf(model, proved.project()).differingActions();
    }

    /// Earlier releases exported the translation, which may be correct, so the servers accept its
    /// journals and backups. A replay still verifies the journal's output.
    private static GeneratedProject acceptingDataOf(
            GeneratedProject translated, GeneratedProject project) {
        if (project.server().isEmpty()) {
            return project;
        }
        var earlier = '"' + EarlierExport.codeDigestOf(translated, ReleasedDigest::of) + '"';
        var current = '"' + EarlierExport.codeDigestOf(project, ReleasedDigest::of) + '"';
        var entry = "Map.entry(%s, %s)".formatted(earlier, current);
        var path = "src/main/java/" + project.server().get().replace('.', '/') + ".java";
        return project.withText(
                path,
                text ->
                        text.contains(METHOD)
                                ? text.replace(earlier + ")", current + ")")
                                        .replaceFirst(
                                                "(?s)(compatibleCodeDigests\\(\\) \\{\\s*return"
                                                        + " Map.ofEntries\\()(?=\\s*Map)",
                                                "$1" + entry + ", ")
                                : text.substring(0, text.lastIndexOf('}'))
                                        + methodCode(entry)
                                        + "}\n");
    }

    private static String methodCode(String entry) {
        return """

            /// Accepts the data of the same model in which no action was copied verbatim.
            @Override
            public Map<String, String> %s
                return Map.ofEntries(
                        %s);
            }
        """
                .formatted(METHOD, entry);
    }
}
