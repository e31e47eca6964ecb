package dev.ironwright.protocols.generator.internal.coverage;

import dev.ironwright.protocols.generator.GeneratedProject;
import dev.ironwright.protocols.generator.cells.Target;
import dev.ironwright.protocols.generator.compile.MemoryLoader;
import dev.ironwright.protocols.internal.bytecode.ClassFiles;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Loads a copy of a compiled project that counts how often each branch runs. It measures the
/// hosts, the model's types and the classes that they use, except for the support classes.
public final class BranchCoverage {
    private static final String SOURCE_ROOT = "src/main/java/";

    /// A source line with branches, some of which never ran.
    ///
    /// @param file the path within the project
    public record UnreachedLine(
            String file, int line, int unreached, int branches, String source) {}

    private record Location(String file, int line) {}

    private final GeneratedProject project;
    private final List<Location> branchLocations = new ArrayList<>();
    private final UnusedMethods unusedMethods;
    private final long[] counts;
    private final Target target;

    /// Instruments the project's classes, which are given by binary name and stay unchanged.
    public BranchCoverage(
            GeneratedProject project, Map<String, byte[]> classes, ClassLoader libraries) {
        this.project = project;
        unusedMethods =
                new UnusedMethods(classes.values().stream().map(ClassFile.of()::parse).toList());
        var originals = new MemoryLoader(classes, libraries);
        var hierarchy = ClassHierarchyResolver.ofClassLoading(originals).cached();
        var writer = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(hierarchy));
        var probed = new HashMap<>(classes);
        measuredClasses(classes, project.conformanceTarget(originals))
                .forEach((name, type) ->
                        withProbes(type, writer).ifPresent(it -> probed.put(name, it)));
        probed.put(BranchProbes.COUNTER_CLASS, BranchProbes.counterClass());
        var loader = new MemoryLoader(probed, libraries);
        counts = new long[branchLocations.size()];
        try {
            loader.loadClass(BranchProbes.COUNTER_CLASS)
                    .getField(BranchProbes.COUNTER_FIELD)
                    .set(null, counts);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot install the branch counters", e);
        }
        target = project.conformanceTarget(loader);
    }

    private static Map<String, ClassModel> measuredClasses(
            Map<String, byte[]> classes, Target target) {
        var measured = new TreeMap<String, ClassModel>();
        var pending = new ArrayDeque<>(target.hosts().values());
        pending.addAll(target.types().values());
        while (!pending.isEmpty()) {
            var name = pending.remove();
            var bytes = classes.get(name);
            boolean isSupport =
                    name.startsWith(target.runtime() + ".")
                            || name.startsWith("dev.ironwright.runtime.");
            if (bytes != null && !isSupport && !measured.containsKey(name)) {
                var type = ClassFile.of().parse(bytes);
                measured.put(name, type);
                ClassFiles.referencedClasses(type).forEach(it -> pending.add(it.replace('/', '.')));
            }
        }
        return measured;
    }

    /// Returns empty if a method becomes too large. The class's branches then count as unreached.
    private Optional<byte[]> withProbes(ClassModel type, ClassFile writer) {
        var className = type.thisClass().asInternalName();
        var file =
                SOURCE_ROOT
                        + className.substring(0, className.lastIndexOf('/') + 1)
                        + type.findAttribute(Attributes.sourceFile())
                                .orElseThrow()
                                .sourceFile()
                                .stringValue();
        var probesByMethod = new HashMap<MethodModel, BranchProbes>();
        for (var method : type.methods()) {
            method.code()
                    .filter(_ -> !unusedMethods.contains(method))
                    .map(MethodBranches::new)
                    .ifPresent(branches -> {
                        probesByMethod.put(
                                method, new BranchProbes(branches, branchLocations.size()));
                        branches.linesByEdge()
                                .values()
                                .forEach(line -> branchLocations.add(new Location(file, line)));
                    });
        }
        try {
            return Optional.of(
                    writer.transformClass(
                            type,
                            (builder, element) -> {
                                if (element instanceof MethodModel method
                                        && probesByMethod.containsKey(method)) {
                                    builder.transformMethod(
                                            method,
                                            MethodTransform.transformingCode(
                                                    probesByMethod.get(method)));
                                } else {
                                    builder.with(element);
                                }
                            }));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /// Returns the instrumented project.
    public Target target() {
        return target;
    }

    public int branchCount() {
        return counts.length;
    }

    /// Returns how often any branch has run, which is a repeatable measure of work.
    public long executionCount() {
        long sum = 0;
        for (long count : counts) {
            sum += count;
        }
        return sum;
    }

    /// Returns the lines with branches that have not run, in order, and the hosts' first.
    public List<UnreachedLine> unreachedLines() {
        var hostFiles =
                project.hosts().values().stream()
                        .map(it -> SOURCE_ROOT + it.replace('.', '/') + ".java")
                        .toList();
        var countsByLine =
                new TreeMap<Location, List<Long>>(
                        Comparator.comparing((Location it) -> !hostFiles.contains(it.file))
                                .thenComparing(Location::file)
                                .thenComparingInt(Location::line));
        for (int i = 0; i < counts.length; i++) {
            countsByLine
                    .computeIfAbsent(branchLocations.get(i), _ -> new ArrayList<>())
                    .add(counts[i]);
        }
        var lines = new ArrayList<UnreachedLine>();
        countsByLine.forEach((location, lineCounts) -> {
            int unreached = Collections.frequency(lineCounts, 0L);
            if (unreached > 0) {
                lines.add(
                        new UnreachedLine(
                                location.file,
                                location.line,
                                unreached,
                                lineCounts.size(),
                                sourceAt(location)));
            }
        });
        return List.copyOf(lines);
    }

    private String sourceAt(Location location) {
        return project.file(location.file)
                .flatMap(it -> it.text().lines().skip(location.line - 1L).findFirst())
                .orElse("")
                .strip();
    }
}
