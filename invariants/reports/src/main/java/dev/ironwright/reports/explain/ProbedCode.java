package dev.ironwright.reports.explain;

import com.google.common.collect.Lists;
import com.sun.source.util.TreePath;

import dev.ironwright.protocols.loader.MemoryCompiler;
import dev.ironwright.protocols.loader.ResolvedSources;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.protocols.loader.internal.source.ClassPath;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Classes that were compiled with probes. Records their calls, and describes them in the sources.
public final class ProbedCode {
    private static final int MAX_EXCERPTS = 10;

    /// The result of probed code, and the calls that explain it.
    record Run(Object result, List<Evaluation> calls) {}

    private final List<Site> sites;
    private final Map<String, byte[]> classes;

    /// Compiles files with probes.
    ///
    /// @param otherClasses classes without probes that the files use, by binary name
    public ProbedCode(
            List<SourceFile> files, List<Path> libraries, Map<String, byte[]> otherClasses) {
        this(files, libraries, otherClasses, List.of());
    }

    private ProbedCode(
            List<SourceFile> files,
            List<Path> libraries,
            Map<String, byte[]> otherClasses,
            List<Site> otherSites) {
        sites = new ArrayList<>(otherSites);
        classes = new HashMap<>(otherClasses);
        if (files.isEmpty()) {
            return;
        }
        var classPath = new ArrayList<>(ClassPath.modelLibraries());
        classPath.addAll(libraries);
        ClassPath.codeLocationOf(ExplanationProbes.class).ifPresent(classPath::add);
        var compiler =
                new MemoryCompiler(
                        List.of("-proc:none", "-g", "-nowarn"),
                        classPath,
                        MemoryCompiler.Names.ANY);
        var probedFiles =
                ResolvedSources.read(
                        files, compiler, otherClasses, resolved -> insertProbes(resolved, sites));
        var result = compiler.compile(probedFiles, otherClasses);
        if (!result.succeeded()) {
            throw new IllegalStateException(
                    "the code does not compile with probes: "
                            + result.messages()
                            + result.output());
        }
        classes.putAll(result.classes());
    }

    /// Returns this code with further files, whose classes replace those of the same name.
    ProbedCode with(List<SourceFile> files, List<Path> libraries) {
        return new ProbedCode(files, libraries, classes, sites);
    }

    private static List<SourceFile> insertProbes(ResolvedSources resolved, List<Site> sites) {
        var expressions = new Expressions(resolved.trees(), resolved.task().getElements());
        var probedFiles = new ArrayList<SourceFile>();
        resolved.syntaxTreesByFile()
                .forEach((source, unit) -> {
                    var file =
                            new ProbedFile(
                                    source, unit, resolved.trees().getSourcePositions(), sites);
                    new ProbeInserter(file, expressions).scan(new TreePath(unit), null);
                    probedFiles.add(file.withProbes());
                });
        return probedFiles;
    }

    /// Returns the bytecode of all classes, by binary name.
    public Map<String, byte[]> classes() {
        return Collections.unmodifiableMap(classes);
    }

    /// Runs code once, and returns its result. Its classes must be initialized.
    ///
    /// @param onPath receives a function that describes the path, without values
    public Object follow(
            Supplier<Object> code, ChangedLines changes, Consumer<Supplier<Explanation>> onPath) {
        var run =
                record(
                        code,
                        _ -> false,
                        changes,
                        LoopChoice.NONE,
                        it -> makesDecision(it) || hasEffect(it));
        onPath.accept(() ->
                new Explanation(
                        run.calls().stream()
                                .map(call -> new ExcerptBuilder(call, sites).buildWithoutNotes())
                                .distinct()
                                .toList()));
        return run.result();
    }

    /// Runs code of the copy and discards the recording, which only limits its length.
    void rehearse(Supplier<Object> code) {
        var recording = new Recording(sites, _ -> false);
        var _ = ScopedValue.where(ExplanationProbes.RECORDING, recording).call(code::get);
    }

    /// Runs code of the copy twice: to find the evaluations that decide the result, and to format
    /// only their values. Its classes must be initialized; see [#rehearse].
    Run run(Supplier<Object> code, ChangedLines changes, LoopChoice choice) {
        Function<Set<Integer>, Run> recorder =
                ids -> record(code, ids::contains, changes, choice, ProbedCode::makesDecision);
        if (!choice.origins().isEmpty()) {
            // That choice depends on the values of every iteration.
            return record(code, _ -> true, changes, choice, ProbedCode::makesDecision);
        }
        var decidingIds = idsOf(recorder.apply(Set.of()));
        var run = recorder.apply(decidingIds);
        if (!idsOf(run).equals(decidingIds)) {
            throw new IllegalStateException("the code takes a different path each time");
        }
        return run;
    }

    private static Set<Integer> idsOf(Run run) {
        return run.calls().stream()
                .flatMap(it -> it.withinMethod().stream())
                .map(it -> it.id)
                .collect(Collectors.toSet());
    }

    private Run record(
            Supplier<Object> code,
            IntPredicate isFormatted,
            ChangedLines changes,
            LoopChoice choice,
            Predicate<Evaluation> isRelevant) {
        var recording = new Recording(sites, isFormatted);
        var result = ScopedValue.where(ExplanationProbes.RECORDING, recording).call(code::get);
        new DecidingPath(result, choice).prune(recording.root());
        var calls = selectCalls(recording.root(), isRelevant);
        if (!changes.isEmpty()) {
            addChangedMethods(recording.root(), changes, calls);
        }
        calls.sort(Comparator.comparingInt(it -> it.id));
        return new Run(result, calls);
    }

    private static void addChangedMethods(
            Evaluation root, ChangedLines changes, List<Evaluation> calls) {
        var seen = new HashSet<>(Lists.transform(calls, it -> it.site));
        for (var call : root.subtree(_ -> true)) {
            if (call.site.kind() == Site.Kind.METHOD
                    && seen.add(call.site)
                    && changes.affect(call.site.lineSpan())) {
                calls.add(call);
            }
        }
    }

    /// Returns the outermost calls and their relevant helpers. If there are too
    /// many, it prefers shallow calls, and then late ones.
    private static List<Evaluation> selectCalls(Evaluation root, Predicate<Evaluation> isRelevant) {
        var calls = new ArrayList<>(root.children);
        for (int i = 0; i < calls.size(); i++) {
            calls.get(i).withinMethod().stream()
                    .flatMap(it -> it.children.stream())
                    .filter(it -> it.site.kind() == Site.Kind.METHOD && isRelevant.test(it))
                    .sorted(Comparator.comparingInt(it -> -it.id))
                    .limit(Math.max(0, MAX_EXCERPTS - calls.size()))
                    .forEach(calls::add);
        }
        return calls;
    }

    private static boolean hasEffect(Evaluation call) {
        return call.subtree(_ -> true).stream().anyMatch(it -> it.site.kind() == Site.Kind.EFFECT);
    }

    private static boolean makesDecision(Evaluation call) {
        return call.subtree(_ -> true).stream()
                .anyMatch(it -> it.site.isCondition() || it.site.kind() == Site.Kind.VALUE);
    }

    /// @param declaration of the action or claim that was run
    Explanation describe(Run run, String name, Span declaration) {
        var excerpts = new LinkedHashSet<Explanation.Excerpt>();
        for (var call : run.calls()) {
            var builder = new ExcerptBuilder(call, sites);
            excerpts.add(
                    excerpts.isEmpty() ? builder.buildWithin(name, declaration) : builder.build());
        }
        return new Explanation(List.copyOf(excerpts));
    }
}
