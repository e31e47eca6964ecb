package dev.ironwright.protocols.loader;

import dev.ironwright.protocols.loader.internal.lint.ImpureCalls;
import dev.ironwright.protocols.loader.internal.source.ClassPath;
import dev.ironwright.protocols.loader.internal.source.DeclaredType;
import dev.ironwright.protocols.loader.internal.source.ParsedFile;
import dev.ironwright.protocols.loader.internal.source.TypeNames;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

import javax.tools.Diagnostic;
import javax.tools.JavaFileObject;

/// Compiles a Java expression into a function class nested in the protocol class.
///
/// @param home the enclosing class, which provides the expression's scope
/// @param sources all source files of the model
/// @param besides additional class path entries
record ExpressionCompiler(DeclaredType home, List<SourceFile> sources, List<Path> besides) {

    private static final String NAME = "Expression__";

    private static final List<String> OPTIONS = List.of("-proc:none", "-nowarn");

    private static final Pattern LINE_END = Pattern.compile("\r\n|\r|\n");

    /// What the compiler says of a private component that belongs to another file.
    private static final String PRIVATE = "compiler.err.report.access";

    /// The class file of a `Function<List<?>, ?>`.
    byte[] compile(String expression, Map<String, String> variables) {
        var text = home.in().file().text();
        int end = end(text);
        var head = text.substring(0, end) + head(variables);
        var tail = "\n; } }" + text.substring(end);
        var written = expression;
        while (true) {
            var file = new SourceFile(home.in().file().name(), head + written + tail);
            var result = compile(file);
            if (result.succeeded()) {
                check(file, head.length());
                return only(result.classes());
            }
            var error = first(result.messages());
            int place = Math.toIntExact(error.getEndPosition()) - head.length();
            if (!error.getCode().equals(PRIVATE) || place <= 0 || place > written.length()) {
                throw new LoadException(words(error));
            }
            // Only the file that declares a record reads its fields by name; others call the
            // accessor.
            written = written.substring(0, place) + "()" + written.substring(place);
        }
    }

    private String head(Map<String, String> variables) {
        var head = new StringBuilder();
        head.append("static final class ").append(NAME);
        head.append(" implements java.util.function.Function<java.util.List<?>, Object> {");
        head.append(" @Override @SuppressWarnings(\"unchecked\")");
        head.append(" public Object apply(java.util.List<?> values__) {");
        int index = 0;
        for (var variable : variables.entrySet()) {
            head.append(" final ").append(variable.getValue()).append(' ');
            head.append(variable.getKey()).append(" = (").append(variable.getValue());
            head.append(") values__.get(").append(index++).append(");");
        }
        return head.append(" return\n").toString();
    }

    private MemoryCompiler.Result compile(SourceFile changed) {
        var all = new ArrayList<SourceFile>();
        all.add(changed);
        sources.stream().filter(file -> !file.equals(home.in().file())).forEach(all::add);
        var classPath = new ArrayList<>(ClassPath.ofModels());
        classPath.addAll(besides);
        return new MemoryCompiler(OPTIONS, classPath, MemoryCompiler.Names.ANY).compile(all);
    }

    /// Refuses what a step must not use either.
    private void check(SourceFile changed, int from) {
        var before = LINE_END.matcher(changed.text().substring(0, from)).results().count();
        var parsed = ParsedFile.of(changed);
        ImpureCalls.in(parsed, new TypeNames(parsed, MemoryCompiler.class.getClassLoader()))
                .stream()
                .filter(mistake -> mistake.site().line() > before)
                .findFirst()
                .ifPresent(mistake -> {
                    throw new LoadException(mistake.what());
                });
    }

    private static byte[] only(Map<String, byte[]> classes) {
        var own =
                classes.entrySet().stream()
                        .filter(each -> each.getKey().contains("$" + NAME))
                        .map(Map.Entry::getValue)
                        .toList();
        if (own.size() != 1) {
            throw new LoadException("An expression cannot declare a class.");
        }
        return own.getFirst();
    }

    private static Diagnostic<? extends JavaFileObject> first(
            List<Diagnostic<? extends JavaFileObject>> messages) {
        return messages.stream()
                .filter(each -> each.getKind() == Diagnostic.Kind.ERROR)
                .findFirst()
                .orElseThrow();
    }

    /// The compiler's message without the line about the class around the expression.
    private static String words(Diagnostic<? extends JavaFileObject> error) {
        var lines = error.getMessage(Locale.ENGLISH).lines().map(String::strip);
        return String.join(
                "\n",
                lines.filter(line -> !line.startsWith("location:") || !line.contains(NAME))
                        .map(line -> line.replaceAll("\\s+", " "))
                        .toList());
    }

    /// Where the brace stands that closes the class.
    private int end(String text) {
        var brace = home.tree().getEnd().orElseThrow();
        var lines = LINE_END.matcher(text);
        int start = 0;
        for (int line = 1; line < brace.line && lines.find(); line++) {
            start = lines.end();
        }
        return start + brace.column - 1;
    }
}
