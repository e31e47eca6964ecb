package dev.ironwright.operations.code;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Iterables;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.generator.ActionMethod;
import dev.ironwright.protocols.generator.GeneratedProject;
import dev.ironwright.protocols.generator.GenerationException;
import dev.ironwright.protocols.generator.Generator;
import dev.ironwright.protocols.generator.cells.Comparison;
import dev.ironwright.protocols.generator.cells.Target;
import dev.ironwright.protocols.generator.compile.Classpath;
import dev.ironwright.protocols.generator.compile.InMemory;
import dev.ironwright.protocols.generator.compile.MemoryLoader;
import dev.ironwright.protocols.generator.internal.equivalence.CodeProof;
import dev.ironwright.protocols.generator.parts.ExportNames;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.protocols.model.Cell;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.reports.explain.ChangedLines;
import dev.ironwright.reports.explain.Explanation;
import dev.ironwright.reports.explain.ProbedCode;
import dev.ironwright.reports.explain.StepInputs;
import dev.ironwright.reports.explain.TimedRequests;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// A model's generated code, for display next to a trace. This class is thread-safe.
public final class GeneratedImplementation {
    /// The same project is often shown again, for example after a check of other bounds.
    private static final Cache<GeneratedProject, ProbedCode> PROBED =
            CacheBuilder.newBuilder().maximumSize(8).softValues().build();

    private final Loaded model;
    private final GeneratedProject project;
    private final List<SourceFile> files;
    private final TimedRequests<ProbedCode> requests;
    private @Nullable Target probedTarget;
    private Optional<CodeProof> proof = Optional.empty();

    /// Wraps the project of a model.
    ///
    /// @param failureListener receives each exception that prevents a path from being shown
    public GeneratedImplementation(
            Loaded model, GeneratedProject project, Consumer<Throwable> failureListener) {
        this.model = model;
        this.project = project;
        files = translatedFiles(model, project);
        requests =
                new TimedRequests<>(
                        () -> PROBED.get(project, this::compileWithProbes), failureListener);
    }

    /// Generates a model's implementation.
    ///
    /// @throws GenerationException if the model cannot be exported
    public static GeneratedImplementation generate(Loaded model) {
        var generated = Generator.generateWithProof(model, ExportNames.DEFAULT);
        var implementation = new GeneratedImplementation(model, generated.project(), _ -> {});
        implementation.proof = Optional.of(generated.proof());
        return implementation;
    }

    /// Whether a method is proved equal to its action, with a sentence that explains it.
    public record MethodStatus(boolean isProved, String explanation) {
        public String label() {
            return isProved ? "proved equal" : "not proved";
        }
    }

    /// Returns the status of an action's method, if it has one.
    public Optional<MethodStatus> statusOf(String actionName) {
        return proof.filter(_ -> project.actions().containsKey(actionName))
                .map(it ->
                        it.obstacleOf(actionName)
                                .map(obstacle ->
                                        new MethodStatus(
                                                false,
                                                "Not proved equal to the model. "
                                                        + obstacle.describeGap()
                                                        + "."))
                                .orElse(
                                        new MethodStatus(
                                                true,
                                                "This method is proved to do what the model's"
                                                        + " action does, for all states and"
                                                        + " packets.")));
    }

    /// Returns one line on why [#generate] has failed.
    public static String describeFailure(Throwable failure) {
        var message = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        return "No code was generated: " + message.lines().findFirst().orElse("");
    }

    private static List<SourceFile> translatedFiles(Loaded model, GeneratedProject project) {
        var classNames = new HashSet<>(project.types().values());
        for (var host : project.hosts().values()) {
            classNames.add(host);
            // The protocol's own class has the helpers that several hosts share.
            classNames.add(
                    host.substring(0, host.lastIndexOf('.') + 1)
                            + model.model().type().getSimpleName());
        }
        var paths =
                classNames.stream()
                        .map(it ->
                                "src/main/java/"
                                        + it.replaceFirst("\\$.*", "").replace('.', '/')
                                        + ".java")
                        .collect(Collectors.toCollection(HashSet::new));
        project.actions().values().forEach(it -> paths.add(it.path()));
        return project.files().stream()
                .filter(it -> paths.contains(it.path()))
                .map(it -> new SourceFile(it.path(), it.text()))
                .toList();
    }

    /// Returns the files with the model's hosts, types and helpers, but not the server around them.
    public List<SourceFile> files() {
        return files;
    }

    /// Returns the method that implements an action, without its doc comment.
    public Optional<Span> methodSpanOf(String actionName) {
        return Optional.ofNullable(project.actions().get(actionName)).map(this::spanOf);
    }

    private Span spanOf(ActionMethod method) {
        var file = Iterables.find(files, it -> it.name().equals(method.path()));
        long commentLines =
                file.text()
                        .lines()
                        .skip(method.firstLine() - 1L)
                        .takeWhile(it -> it.strip().startsWith("///"))
                        .count();
        return new Span(file, method.firstLine() + (int) commentLines, method.lastLine());
    }

    /// Generates the model without its variant, and returns the differences. There are none if
    /// only the variant can be exported.
    public ChangedLines findChanges() {
        try {
            return ChangedLines.between(generate(Correction.withoutVariant(model)).files, files);
        } catch (GenerationException
                | LoadException
                | MistakeException
                | IllegalArgumentException _) {
            return ChangedLines.NONE;
        }
    }

    /// Runs a step in a probed copy of the generated code, and returns its path if it has the
    /// same outcome as in the model. The first call compiles that copy.
    public Optional<Explanation> followStep(
            Instance instance,
            GlobalState before,
            Trace.Transition transition,
            ChangedLines changes) {
        return requests.attempt(() -> {
            var cell = StepInputs.cellOf(instance, before, transition);
            return cell.isEmpty() ? Optional.empty() : follow(instance, cell.get(), changes);
        });
    }

    private synchronized Optional<Explanation> follow(
            Instance instance, Cell step, ChangedLines changes)
            throws ExecutionException, InterruptedException {
        var code = requests.compiled();
        if (probedTarget == null) {
            probedTarget =
                    project.conformanceTarget(
                            new MemoryLoader(
                                    code.classes(), model.model().type().getClassLoader()));
        }
        var comparison = new Comparison(probedTarget, instance);
        // Class initializers run now, and so are not part of the path.
        comparison.indexOfMatchingCall(step, Supplier::get);
        var paths = new ArrayList<Supplier<Explanation>>();
        int index =
                comparison.indexOfMatchingCall(
                        step, call -> code.follow(call, changes, paths::add));
        return index < 0 ? Optional.empty() : Optional.of(paths.get(index).get());
    }

    private ProbedCode compileWithProbes() {
        return new ProbedCode(
                files, List.of(Classpath.runtime()), InMemory.compile(project.sources()).classes());
    }
}
