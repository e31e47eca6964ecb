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
/// @param enclosingType the enclosing class, which provides the expression's scope
/// @param sources all source files of the model
/// @param extraClassPath additional class path entries
record ExpressionCompiler(
        DeclaredType enclosingType, List<SourceFile> sources, List<Path> extraClassPath) {

    private static final String WRAPPER_NAME = "Expression__";

    private static final List<String> OPTIONS = List.of("-proc:none", "-nowarn");

    private static final Pattern LINE_END = Pattern.compile("\r\n|\r|\n");

    /// The javac error code for access to a private member.
    private static final String PRIVATE_ACCESS_ERROR = "compiler.err.report.access";

    /// The class file of a `Function<List<?>, ?>`.
    byte[] compile(String expression, Map<String, String> variables) {
        var text = enclosingType.in().file().text();
        int end = closingBraceOffset(text);
        var head = text.substring(0, end) + wrapperPrefix(variables);
        var tail = "\n; } }" + text.substring(end);
        var rewrittenExpression = expression;
        while (true) {
            var file =
                    new SourceFile(
                            enclosingType.in().file().name(), head + rewrittenExpression + tail);
            var result = compile(file);
            if (result.succeeded()) {
                rejectImpureCalls(file, head.length());
                return expressionClass(result.classes());
            }
            var error = firstError(result.messages());
            int errorEnd = Math.toIntExact(error.getEndPosition()) - head.length();
            if (!error.getCode().equals(PRIVATE_ACCESS_ERROR)
                    || errorEnd <= 0
                    || errorEnd > rewrittenExpression.length()) {
                throw new LoadException(messageOf(error));
            }
            // Only the file that declares a record reads its fields by name; others call the
            // accessor.
            rewrittenExpression =
                    rewrittenExpression.substring(0, errorEnd)
                            + "()"
                            + rewrittenExpression.substring(errorEnd);
        }
    }

    private String wrapperPrefix(Map<String, String> variables) {
        var head = new StringBuilder();
        head.append("static final class ").append(WRAPPER_NAME);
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

    private MemoryCompiler.Result compile(SourceFile editedFile) {
        var allSources = new ArrayList<SourceFile>();
        allSources.add(editedFile);
        sources.stream()
                .filter(file -> !file.equals(enclosingType.in().file()))
                .forEach(allSources::add);
        var classPath = new ArrayList<>(ClassPath.ofModels());
        classPath.addAll(extraClassPath);
        return new MemoryCompiler(OPTIONS, classPath, MemoryCompiler.Names.ANY).compile(allSources);
    }

    /// Throws a [LoadException] if the expression uses a clock, randomness, threads or I/O.
    private void rejectImpureCalls(SourceFile editedFile, int expressionOffset) {
        var precedingLines =
                LINE_END.matcher(editedFile.text().substring(0, expressionOffset))
                        .results()
                        .count();
        var parsedFile = ParsedFile.of(editedFile);
        ImpureCalls.in(parsedFile, new TypeNames(parsedFile, MemoryCompiler.class.getClassLoader()))
                .stream()
                .filter(error -> error.site().line() > precedingLines)
                .findFirst()
                .ifPresent(error -> {
                    throw new LoadException(error.what());
                });
    }

    private static byte[] expressionClass(Map<String, byte[]> classes) {
        var wrapperClasses =
                classes.entrySet().stream()
                        .filter(each -> each.getKey().contains("$" + WRAPPER_NAME))
                        .map(Map.Entry::getValue)
                        .toList();
        if (wrapperClasses.size() != 1) {
            throw new LoadException("An expression cannot declare a class.");
        }
        return wrapperClasses.getFirst();
    }

    private static Diagnostic<? extends JavaFileObject> firstError(
            List<Diagnostic<? extends JavaFileObject>> messages) {
        return messages.stream()
                .filter(each -> each.getKind() == Diagnostic.Kind.ERROR)
                .findFirst()
                .orElseThrow();
    }

    /// Returns the compiler's message, without the line that names the generated wrapper
    /// class.
    private static String messageOf(Diagnostic<? extends JavaFileObject> error) {
        var lines = error.getMessage(Locale.ENGLISH).lines().map(String::strip);
        return String.join(
                "\n",
                lines.filter(line -> !line.startsWith("location:") || !line.contains(WRAPPER_NAME))
                        .map(line -> line.replaceAll("\\s+", " "))
                        .toList());
    }

    /// Returns the offset of the closing brace of the enclosing class.
    private int closingBraceOffset(String text) {
        var brace = enclosingType.tree().getEnd().orElseThrow();
        var lines = LINE_END.matcher(text);
        int start = 0;
        for (int line = 1; line < brace.line && lines.find(); line++) {
            start = lines.end();
        }
        return start + brace.column - 1;
    }
}
