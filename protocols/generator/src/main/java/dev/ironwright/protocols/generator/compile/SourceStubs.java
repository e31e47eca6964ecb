package dev.ironwright.protocols.generator.compile;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.Trees;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Removes the bodies of methods, so that javac need not analyze code that is only referenced.
/// For internal use; this class is not public API.
public final class SourceStubs {

    private SourceStubs() {}

    /// Returns files with the same declarations, by path.
    public static Map<String, String> of(Map<String, String> sources) {
        return InMemory.withCompilationTask(
                sources, Classpath.options(), task -> stubs(sources, (JavacTask) task));
    }

    private static Map<String, String> stubs(Map<String, String> sources, JavacTask task) {
        var stubs = new LinkedHashMap<>(sources);
        var positions = Trees.instance(task).getSourcePositions();
        try {
            for (var unit : task.parse()) {
                var path = unit.getSourceFile().getName();
                var text = new StringBuilder(sources.getOrDefault(path, ""));
                for (var body : bodies(unit.getTypeDecls()).reversed()) {
                    text.replace(
                            (int) positions.getStartPosition(unit, body),
                            (int) positions.getEndPosition(unit, body),
                            "{ throw null; }");
                }
                stubs.put(path, text.toString());
            }
            return stubs;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// A constructor keeps its body, because it may have to call another.
    private static List<Tree> bodies(List<? extends Tree> members) {
        var bodies = new ArrayList<Tree>();
        for (var member : members) {
            if (member instanceof ClassTree type) {
                bodies.addAll(bodies(type.getMembers()));
            } else if (member instanceof MethodTree method
                    && method.getReturnType() != null
                    && method.getBody() != null) {
                bodies.add(method.getBody());
            }
        }
        return bodies;
    }
}
