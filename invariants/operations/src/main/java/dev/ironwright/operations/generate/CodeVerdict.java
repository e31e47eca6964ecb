package dev.ironwright.operations.generate;

import dev.ironwright.explorer.Control;
import dev.ironwright.invariants.prover.solver.BitVectorSolver;
import dev.ironwright.invariants.report.Severity;
import dev.ironwright.invariants.report.TextFormat;
import dev.ironwright.invariants.report.document.DocumentBuilder;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.generator.GeneratedProject;
import dev.ironwright.protocols.generator.HandWritten;
import dev.ironwright.protocols.generator.ProvedProject;
import dev.ironwright.protocols.generator.compile.InMemory;
import dev.ironwright.protocols.generator.internal.equivalence.CodeProof;
import dev.ironwright.protocols.generator.internal.equivalence.CodeProof.Kind;
import dev.ironwright.protocols.generator.internal.equivalence.CodeProof.Obligation;
import dev.ironwright.protocols.generator.internal.equivalence.Solver;
import dev.ironwright.protocols.model.Model;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// What is proved about an export's code, with the user's edits.
///
/// @param isEdited whether the proof covers edited sources
/// @param testedEdits the edited sources that the proof does not cover, such as an adapter
public record CodeVerdict(CodeProof proof, boolean isEdited, List<String> testedEdits) {

    private static final int MAX_PRINTED_LINES = 5;

    /// The support classes that no host or codec uses.
    private static final Pattern SERVER_SUPPORT =
            Pattern.compile(
                    "(Host)?(AbstractHost|ConversationSession|ModelSchema|Parameters|Refactorings|SeededChoice)\\.java");

    private static final Pattern LIBRARY_FOLDER =
            Pattern.compile("src/main/java/(com/google|org/pcollections)/.*");

    /// Returns the verdict of a project without edits.
    public static CodeVerdict of(CodeProof proof) {
        return new CodeVerdict(proof, false, List.of());
    }

    /// Proves a project again if any of its main sources were edited.
    ///
    /// @param project the generated project as it will be written, without the edits
    static CodeVerdict of(
            Model model,
            ProvedProject generated,
            GeneratedProject project,
            HandWritten edits,
            Control control) {
        var paths = Values.filter(edits.paths(), it -> it.startsWith("src/main/"));
        if (paths.isEmpty()) {
            return of(generated.proof());
        }
        var edited = edits.in(project);
        var covered = coveredPaths(model, project);
        var tested =
                Values.filter(paths, it -> !covered.contains(it) && !edits.added().containsKey(it));
        var supportFolder =
                pathOf(project.conformanceTarget(CodeVerdict.class.getClassLoader()).runtime())
                        .replace(".java", "/");
        for (var path : paths) {
            boolean isSupport =
                    path.startsWith(supportFolder)
                            && !SERVER_SUPPORT
                                    .matcher(path.substring(supportFolder.length()))
                                    .matches();
            if (isSupport || LIBRARY_FOLDER.matcher(path).matches()) {
                return new CodeVerdict(
                        CodeProof.failed("the proof trusts %s, which was edited".formatted(path)),
                        true,
                        tested);
            }
        }
        var compilation = InMemory.compile(edited.sources());
        var proof =
                compilation.errors().isEmpty()
                        ? ProvedProject.proverOf(model, project, compilation.classes())
                                .prove(Optional.of(it -> solve(it, control)))
                        : CodeProof.failed("it does not compile");
        var codec =
                project.conformanceTarget(CodeVerdict.class.getClassLoader())
                        .codec()
                        .map(CodeVerdict::pathOf);
        var unprovedCodec =
                codec.filter(it -> paths.contains(it) && !proof.provesCodec()).stream().toList();
        return new CodeVerdict(
                proof,
                paths.stream().anyMatch(covered::contains),
                Values.concat(tested, unprovedCodec));
    }

    /// Returns the sources of the hosts, the model's types and helpers, and the codec.
    private static Set<String> coveredPaths(Model model, GeneratedProject project) {
        var target = project.conformanceTarget(CodeVerdict.class.getClassLoader());
        var classes = new ArrayList<>(project.hosts().values());
        classes.addAll(project.types().values());
        classes.add(target.runtime().replaceFirst("runtime$", model.type().getSimpleName()));
        target.codec().ifPresent(classes::add);
        // Only clients run a conversation.
        return classes.stream()
                .map(CodeVerdict::pathOf)
                .filter(path ->
                        project.file(path)
                                        .filter(it -> !it.text().contains("Conversation<"))
                                        .isPresent()
                                || project.actions().values().stream()
                                        .anyMatch(it -> it.path().equals(path)))
                .collect(Collectors.toSet());
    }

    private static String pathOf(String className) {
        return "src/main/java/" + className.replaceFirst("\\$.*", "").replace('.', '/') + ".java";
    }

    /// Exports must work where Z3 cannot be loaded.
    private static Solver.Answer solve(String script, Control control) {
        try {
            return BitVectorSolver.solve(script, control::stopped)
                    .map(it -> new Solver.Answer(it.isUnsatisfiable(), it.values()))
                    .orElse(Solver.Answer.UNKNOWN);
        } catch (RuntimeException | LinkageError _) {
            return Solver.Answer.UNKNOWN;
        }
    }

    /// Returns true if the hosts are proved, and no other part of the servers was edited.
    public boolean isComplete() {
        return proof.provesHosts() && testedEdits.isEmpty();
    }

    /// Returns the clause of the [ExportSummary] about the hosts.
    String clause() {
        var hosts = isEdited ? "the edited hosts" : "the exported hosts";
        var text =
                hosts
                        + (proof.provesHosts()
                                ? " are proved equal to the model"
                                : " are only tested against the model");
        return testedEdits.isEmpty()
                ? text
                : text + ", but the edits of %s are only tested".formatted(testedFileNames());
    }

    private String testedFileNames() {
        return TextFormat.joinWithAnd(
                Values.map(testedEdits, it -> it.substring(it.lastIndexOf('/') + 1)));
    }

    /// Returns the reasons why the verdict is not complete.
    public List<String> shortfalls() {
        var gaps =
                Values.filter(
                        proof.unproved(), it -> it.kind() != Kind.CODEC || !testedEdits.isEmpty());
        var reasons = Values.map(gaps, it -> "Only tested: " + it.describeGap() + ".");
        return testedEdits.isEmpty()
                ? reasons
                : Values.append(
                        reasons,
                        "The proof does not cover the edits of " + testedFileNames() + ".");
    }

    private List<String> provedCounts() {
        var nouns = new LinkedHashMap<Kind, String>();
        nouns.put(Kind.ACTION, "action");
        nouns.put(Kind.INITIAL_STATE, "initial state");
        nouns.put(Kind.ROLLBACK, "rollback");
        nouns.put(Kind.TYPE, "type");
        nouns.put(Kind.CODEC, "codec method");
        var counts = new ArrayList<String>();
        nouns.forEach((kind, noun) -> {
            var all = proof.obligationsOf(kind);
            long proved = all.stream().filter(Obligation::isProved).count();
            if (proved > 0) {
                counts.add(
                        (proved < all.size() ? proved + " of " : "")
                                + TextFormat.formatCount(all.size(), noun));
            }
        });
        return counts;
    }

    void addTo(DocumentBuilder out) {
        out.addItems("code proved", provedCounts());
        var unproved = proof.unproved();
        unproved.stream()
                .limit(MAX_PRINTED_LINES)
                .forEach(it ->
                        out.addText(Severity.CAUTION, 1, "Only tested: " + it.describeGap() + "."));
        if (unproved.size() > MAX_PRINTED_LINES) {
            out.addDetail("and %s more".formatted(unproved.size() - MAX_PRINTED_LINES));
        }
        out.addItems("may wrap around", proof.wrappingOperations());
    }

    /// Returns the parts of the export for which there are tests, but no proofs.
    List<String> testedParts() {
        var parts = new ArrayList<String>();
        if (!proof.provesHosts()) {
            parts.add("the host classes, against the model");
        }
        if (!proof.provesCodec() || proof.obligationsOf(Kind.ACTION).isEmpty()) {
            parts.add("the codec");
        }
        testedEdits.forEach(it -> parts.add("the edits of " + it));
        parts.add(
                "the adapters that call the hosts, and the runtime (event loop, journal, transport"
                        + " and timers), by Ironwright's tests with injected faults");
        return parts;
    }

    /// Returns the README's section on the proof.
    String markdown() {
        var blocks = new ArrayList<>(List.of("## Proof of the code"));
        if (!provedCounts().isEmpty()) {
            blocks.add(
                    "The bytecode was compared with the model's, for all states, packets and parameters.\nProved: %s."
                            .formatted(String.join(", ", provedCounts())));
        }
        if (!proof.unproved().isEmpty()) {
            blocks.add("**Only tested:**");
            blocks.add(
                    VerificationReadme.list(Values.map(proof.unproved(), Obligation::describeGap)));
        }
        if (!proof.wrappingOperations().isEmpty()) {
            blocks.add(
                    "Arithmetic that overflows throws, and a server undoes its step. Only these"
                            + " operations may wrap around instead:");
            blocks.add(VerificationReadme.list(proof.wrappingOperations()));
        } else if (proof.provesHosts()) {
            blocks.add(
                    "No operation of the hosts wraps around: an overflow throws, and a server"
                            + " undoes its step.");
        }
        if (!proof.assumptions().isEmpty()) {
            blocks.add("This proof assumes:");
            blocks.add(VerificationReadme.list(proof.assumptions()));
        }
        return String.join("\n\n", blocks);
    }
}
