package dev.ironwright.reports.explain;

import com.google.common.collect.Sets;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;

import dev.ironwright.protocols.loader.SourceFile;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// A source file, with the text to insert into it.
final class ProbedFile {
    private static final int MAX_LABEL_LENGTH = 100;
    private static final int MAX_ARGUMENTS_LENGTH = 36;
    private static final Pattern LINE_COMMENT = Pattern.compile("//[^\"\\r\\n]*+(?=\\R)");
    private static final Pattern BREAK_IN_CALL =
            Pattern.compile("(?<=\\()\\s*\\R\\s*|\\s*\\R\\s*(?=\\.)");
    private static final Pattern LINE_BREAK = Pattern.compile("\\s*\\R\\s*");

    private final SourceFile file;
    private final CompilationUnitTree unit;
    private final SourcePositions positions;
    private final List<Site> sites;
    private final Map<Integer, String> prefixes = new HashMap<>();
    private final Map<Integer, String> suffixes = new HashMap<>();

    /// @param sites receives the file's sites, which the probes refer to by index
    ProbedFile(
            SourceFile file,
            CompilationUnitTree unit,
            SourcePositions positions,
            List<Site> sites) {
        this.file = file;
        this.unit = unit;
        this.positions = positions;
        this.sites = sites;
    }

    int start(Tree tree) {
        return (int) positions.getStartPosition(unit, tree);
    }

    /// Returns a negative number for code that the compiler has generated.
    int end(Tree tree) {
        return (int) positions.getEndPosition(unit, tree);
    }

    int addSite(Site.Kind kind, int start, int end, String label, List<String> variables) {
        sites.add(new Site(kind, file, start, end, label, variables));
        return sites.size() - 1;
    }

    int addSite(Site.Kind kind, Tree tree, String label) {
        return addSite(kind, start(tree), end(tree), label, List.of());
    }

    /// Surrounds a tree, inside of any earlier insertions. `#` precedes the name of a probe.
    void surround(Tree tree, String prefix, String suffix) {
        prefixes.merge(start(tree), prefix, String::concat);
        suffixes.merge(end(tree), suffix, (outer, inner) -> inner + outer);
    }

    /// Returns an expression on one line, without its lambdas and long argument lists.
    String label(Tree expression) {
        var omitted = new TreeMap<Integer, Integer>();
        new TreeScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void visitLambdaExpression(
                    LambdaExpressionTree lambda, @Nullable Void unused) {
                omitted.put(start(lambda), end(lambda));
                return null;
            }

            @Override
            public @Nullable Void visitMethodInvocation(
                    MethodInvocationTree call, @Nullable Void unused) {
                var arguments = call.getArguments();
                if (arguments.isEmpty()
                        || end(arguments.getLast()) - start(arguments.getFirst())
                                <= MAX_ARGUMENTS_LENGTH) {
                    return super.visitMethodInvocation(call, null);
                }
                omitted.put(start(arguments.getFirst()), end(arguments.getLast()));
                return scan(call.getMethodSelect(), null);
            }
        }.scan(expression, null);
        int offset = start(expression);
        var text = new StringBuilder(file.text().substring(offset, end(expression)));
        omitted.descendingMap()
                .forEach((from, to) -> text.replace(from - offset, to - offset, "…"));
        var withoutComments = LINE_COMMENT.matcher(text).replaceAll("");
        var line =
                LINE_BREAK
                        .matcher(BREAK_IN_CALL.matcher(withoutComments).replaceAll(""))
                        .replaceAll(" ");
        return Expressions.abbreviate(line, MAX_LABEL_LENGTH);
    }

    SourceFile withProbes() {
        var text = new StringBuilder();
        int copied = 0;
        for (int offset : new TreeSet<>(Sets.union(prefixes.keySet(), suffixes.keySet()))) {
            var inserted =
                    suffixes.getOrDefault(offset, "") + " " + prefixes.getOrDefault(offset, "");
            text.append(file.text(), copied, offset)
                    .append(inserted.replace("#", ExplanationProbes.class.getSimpleName() + "."));
            copied = offset;
        }
        text.append(file.text().substring(copied));
        // A qualified name would fail wherever a variable has the name of the top package.
        text.insert(
                unit.getPackage() == null ? 0 : end(unit.getPackage()),
                "import " + ExplanationProbes.class.getName() + ";");
        return new SourceFile(file.name(), text.toString());
    }
}
