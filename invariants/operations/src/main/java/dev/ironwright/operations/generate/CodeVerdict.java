package dev.ironwright.operations.generate;

import dev.ironwright.explorer.Control;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.generator.GeneratedProject;
import dev.ironwright.protocols.generator.HandWritten;
import dev.ironwright.protocols.generator.ProvedProject;
import dev.ironwright.protocols.generator.compile.InMemory;
import dev.ironwright.protocols.generator.internal.equivalence.CodeProof;
import dev.ironwright.protocols.generator.internal.equivalence.CodeProof.Kind;
import dev.ironwright.protocols.generator.internal.equivalence.CodeProof.Obligation;
import dev.ironwright.protocols.generator.internal.equivalence.CodeProver.Names;
import dev.ironwright.protocols.generator.internal.equivalence.Solver;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.prover.solver.BitVectorSolver;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.document.DocumentBuilder;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.regex.Pattern;

/// What is proved about an export's code, with the user's edits.
///
/// @param isEdited whether the proof covers edited sources
/// @param testedEdits the sources with an edit that the proof does not cover, such as an adapter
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
        var trusted = paths.stream().filter(it -> isTrusted(project, it)).findFirst();
        if (trusted.isPresent()) {
            var reason = "the proof trusts %s, which was edited".formatted(trusted.get());
            return new CodeVerdict(CodeProof.failed(reason), true, List.of(trusted.get()));
        }
        var sources = edits.in(project).sources();
        var compilation = InMemory.compile(sources);
        var prover = ProvedProject.proverOf(model, project, compilation.classes());
        var proof =
                compilation.errors().isEmpty()
                        ? prover.proveEdits(
                                InMemory.compile(project.sources()).classes(),
                                it -> solve(it, control))
                        : CodeProof.failed("it does not compile");
        // The server runtime and the resources are not compiled here.
        var tested = new LinkedHashSet<>(Values.filter(paths, it -> !sources.containsKey(it)));
        proof.uncomparedEdits().forEach(it -> tested.add(pathOf(it.className())));
        boolean isEdited =
                prover.names().modelClasses(model).stream()
                        .map(CodeVerdict::pathOf)
                        .anyMatch(paths::contains);
        return new CodeVerdict(proof, isEdited, List.copyOf(tested));
    }

    /// Returns true for a source of a class whose behaviour the proof assumes.
    private static boolean isTrusted(GeneratedProject project, String path) {
        var supportFolder =
                pathOf(project.conformanceTarget(CodeVerdict.class.getClassLoader()).runtime())
                        .replace(".java", "/");
        return path.startsWith(supportFolder)
                ? !SERVER_SUPPORT.matcher(path.substring(supportFolder.length())).matches()
                : LIBRARY_FOLDER.matcher(path).matches();
    }

    private static String pathOf(String className) {
        return "src/main/java/" + Names.topLevelClass(className).replace('.', '/') + ".java";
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
        return testedEdits.isEmpty() ? reasons : Values.append(reasons, uncoveredSentence());
    }

    private String uncoveredSentence() {
        var sentence = "The proof does not cover the edits of " + testedFileNames();
        var members =
                proof.uncomparedEdits().stream()
                        .map(CodeProof.Edit::description)
                        .distinct()
                        .limit(MAX_PRINTED_LINES)
                        .toList();
        return members.isEmpty()
                ? sentence + "."
                : "%s: it does not compare %s with the model."
                        .formatted(sentence, TextFormat.joinWithAnd(members));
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
