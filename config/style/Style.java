import com.google.googlejavaformat.java.Formatter;
import com.google.googlejavaformat.java.FormatterException;
import com.google.googlejavaformat.java.JavaFormatterOptions;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;

import javax.tools.ToolProvider;

/// The style gate: `check ROOT PATHS FOLDERS` prints what is wrong in new code and exits 1, `rewrite
/// ROOT PATHS FOLDERS` formats. PATHS are files and folders below ROOT, with commas between them, and
/// FOLDERS say what has passed; see [PassedFiles].
///
/// One process for all files, started from source by `java Style.java`; see `pom.xml` beside it.
final class Style {
    /// The formatter breaks a doc line over 100 columns this way, and half a sentence is lost.
    private static final Pattern CUT_DOC_COMMENT = Pattern.compile("///[^\n]*\n[ \t]*// ");

    private static final Pattern HAS_TESTS =
            Pattern.compile("^\\s*@(Test|ParameterizedTest|ArchTest)\\b", Pattern.MULTILINE);

    /// What Surefire looks for; a test class with another name would silently not run.
    private static final Pattern TEST_NAME =
            Pattern.compile("(Test.*|.*(Test|Tests|TestCase))\\.java");

    /// Blank lines and comments do not count toward the length of a file.
    private static final Pattern NOT_CODE = Pattern.compile("\\s*(//.*)?");

    private static final int LONGEST_FILE = 400;
    private static final int LONGEST_METHOD = 60;
    private static final int MOST_PARAMETERS = 6;

    /// These have constructors that were released.
    private static final Pattern MANY_PARAMETERS =
            Pattern.compile(".*/(parts/Readme|runtime/ClusterConfiguration)\\.java");

    private static final Pattern PRINTS =
            Pattern.compile("^(?!\\s*(//|\\*)).*\\bSystem\\.out\\b", Pattern.MULTILINE);

    /// Mains of processes, and tests.
    private static final Pattern MAY_PRINT =
            Pattern.compile(
                    "(.*/)?((launcher|benchmarks)/src/.*|src/test/.*|runtime/(Server|Benchmark)\\.java)");

    private final Path root;
    private final boolean rewrite;
    private final Queue<String> complaints = new ConcurrentLinkedQueue<>();
    private final Formatter formatter =
            new Formatter(
                    JavaFormatterOptions.builder()
                            .style(JavaFormatterOptions.Style.AOSP)
                            .formatJavadoc(false)
                            .build());

    private Style(Path root, boolean rewrite) {
        this.root = root;
        this.rewrite = rewrite;
    }

    static void main(String[] args) throws IOException {
        var root = Path.of(args[1]).toRealPath();
        var style = new Style(root, args[0].equals("rewrite"));
        var files = new ArrayList<Path>();
        for (var path : args[2].split(",")) {
            files.addAll(JavaFiles.below(root.resolve(path).normalize()));
        }
        if (style.rewrite) {
            files.parallelStream().forEach(style::format);
        } else {
            var folders = Arrays.stream(args).skip(3).map(Path::of).toList();
            style.check(files, new PassedFiles("style", folders));
        }
        style.complaints.stream().sorted().forEach(System.err::println);
        if (!style.complaints.isEmpty()) {
            System.err.println(style.complaints.size() + " style problems in " + root);
            System.exit(1);
        }
    }

    private void check(List<Path> files, PassedFiles passed) throws IOException {
        var hashes = PassedFiles.hashes(root, files, Files.readString(Path.of("Style.java")));
        var changed = files.stream().filter(it -> !passed.contains(hashes.get(it))).toList();
        if (!changed.isEmpty()) {
            changed.parallelStream().forEach(this::format);
            changed.parallelStream().forEach(this::inspect);
            measure(changed);
        }
        if (complaints.isEmpty()) {
            passed.write(hashes.values());
        }
    }

    private void format(Path file) {
        var source = read(file);
        try {
            var formatted = formatter.formatSourceAndFixImports(source);
            if (formatted.equals(source)) {
                return;
            }
            if (rewrite) {
                Files.writeString(file, formatted);
            } else {
                complain(
                        file,
                        firstDifference(source, formatted),
                        "not formatted: run config/format");
            }
        } catch (FormatterException e) {
            complain(file, 1, "does not parse: " + e.getMessage());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void inspect(Path file) {
        var source = read(file);
        var cut = CUT_DOC_COMMENT.matcher(source);
        while (cut.find()) {
            var message = "doc comment cut in two (/// goes on as //): shorten it to 95 columns";
            complain(file, lineAt(source, cut.start()), message);
        }
        var name = nameOf(file);
        if (name.matches("(.*/)?src/test/.*")
                && HAS_TESTS.matcher(source).find()
                && !TEST_NAME.matcher(file.getFileName().toString()).matches()) {
            complain(file, 1, "tests that never run: name the class ...Test");
        }
        var lines = source.lines().filter(NOT_CODE.asMatchPredicate().negate()).count();
        if (lines > LONGEST_FILE) {
            complain(file, 1, "%d lines, of %d at most".formatted(lines, LONGEST_FILE));
        }
        var prints = PRINTS.matcher(source);
        while (!MAY_PRINT.matcher(name).matches() && prints.find()) {
            var message = "only a process's main prints: report through an event or return value";
            complain(file, lineAt(source, prints.start()), message);
        }
    }

    /// Asks the compiler's own parser how long each method is, and how many parameters it has.
    private void measure(List<Path> files) throws IOException {
        var compiler = ToolProvider.getSystemJavaCompiler();
        try (var manager = compiler.getStandardFileManager(null, null, null)) {
            var sources = manager.getJavaFileObjectsFromPaths(files);
            var options = List.of("-proc:none");
            var task = (JavacTask) compiler.getTask(null, manager, _ -> {}, options, null, sources);
            var positions = Trees.instance(task).getSourcePositions();
            for (var unit : task.parse()) {
                unit.accept(new Methods(unit, positions), null);
            }
        }
    }

    private void complain(Path file, int line, String message) {
        complaints.add(nameOf(file) + ":" + line + ": " + message);
    }

    /// As it is written on Linux.
    private String nameOf(Path file) {
        return root.relativize(file).toString().replace('\\', '/');
    }

    private static int firstDifference(String before, String after) {
        var common = 0;
        var end = Math.min(before.length(), after.length());
        while (common < end && before.charAt(common) == after.charAt(common)) {
            common++;
        }
        return lineAt(before, common);
    }

    private static int lineAt(String text, int offset) {
        return 1 + (int) text.substring(0, offset).chars().filter(c -> c == '\n').count();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private final class Methods extends TreeScanner<Void, Void> {
        private final CompilationUnitTree unit;
        private final SourcePositions positions;

        Methods(CompilationUnitTree unit, SourcePositions positions) {
            this.unit = unit;
            this.positions = positions;
        }

        @Override
        public Void visitMethod(MethodTree method, Void nothing) {
            var file = Path.of(unit.getSourceFile().toUri());
            var isConstructor = method.getReturnType() == null;
            var name = isConstructor ? "a constructor" : method.getName();
            var lines = method.getBody() == null ? 0 : linesOf(method.getBody());
            if (lines > LONGEST_METHOD) {
                var message = "%s has %d lines, of %d at most";
                complain(file, lineOf(method), message.formatted(name, lines, LONGEST_METHOD));
            }
            var parameters = parametersOf(method);
            if (parameters > MOST_PARAMETERS
                    && !isOverride(method)
                    && !MANY_PARAMETERS.matcher(nameOf(file)).matches()) {
                var message = "%s has %d parameters, of %d at most";
                complain(
                        file, lineOf(method), message.formatted(name, parameters, MOST_PARAMETERS));
            }
            return super.visitMethod(method, nothing);
        }

        /// The parameters of a compact constructor stand in the record's header, which has no limit.
        private long parametersOf(MethodTree method) {
            var start = positions.getStartPosition(unit, method);
            return method.getParameters().stream()
                    .filter(it -> positions.getStartPosition(unit, it) > start)
                    .count();
        }

        private boolean isOverride(MethodTree method) {
            return method.getModifiers().getAnnotations().stream()
                    .anyMatch(it -> it.getAnnotationType().toString().equals("Override"));
        }

        private long linesOf(BlockTree body) {
            var lines = unit.getLineMap();
            return lines.getLineNumber(positions.getEndPosition(unit, body))
                    - lines.getLineNumber(positions.getStartPosition(unit, body))
                    + 1;
        }

        private int lineOf(MethodTree method) {
            return (int) unit.getLineMap().getLineNumber(positions.getStartPosition(unit, method));
        }
    }
}
