package dev.ironwright.protocols.loader;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

import javax.tools.JavaFileObject;

/// The errors and warnings of javac, converted to [Diagnostic]s.
record CompilerMessages(List<Diagnostic> errors, List<Diagnostic> warnings) {

    /// `java.lang.` in `java.lang.String`, which the compiler leaves out on a terminal too.
    private static final Pattern PACKAGE_OF_CLASS =
            Pattern.compile("\\b(?:[a-z]\\w*\\.)+(?=[A-Z])");

    /// Sorts what the compiler said.
    static CompilerMessages of(List<javax.tools.Diagnostic<? extends JavaFileObject>> said) {
        var errors = new ArrayList<Diagnostic>();
        var warnings = new ArrayList<Diagnostic>();
        for (var each : said) {
            switch (each.getKind()) {
                case ERROR -> errors.add(diagnostic(each));
                case WARNING, MANDATORY_WARNING -> {
                    // The others are about what Guava's own class files lack.
                    if (source(each).isPresent()) {
                        warnings.add(diagnostic(each));
                    }
                }
                case NOTE, OTHER -> {}
            }
        }
        return new CompilerMessages(errors, warnings);
    }

    private static Optional<SourceFile> source(
            javax.tools.Diagnostic<? extends JavaFileObject> said) {
        return Optional.<JavaFileObject>ofNullable(said.getSource())
                .flatMap(MemoryCompiler::source);
    }

    private static Diagnostic diagnostic(javax.tools.Diagnostic<? extends JavaFileObject> said) {
        var message = PACKAGE_OF_CLASS.matcher(said.getMessage(Locale.ENGLISH)).replaceAll("");
        var source = source(said);
        if (source.isEmpty()) {
            return Diagnostic.of("javac", message);
        }
        var file = source.get();
        var line = Math.toIntExact(Math.max(0, said.getLineNumber()));
        var column = line == 0 ? 0 : columnOf(file.text(), said.getPosition());
        return Diagnostic.of(file, line, column, message);
    }

    /// Counted here, because the compiler counts a tab as up to eight columns.
    private static int columnOf(String text, long position) {
        var at = Math.toIntExact(position);
        var before = text.substring(0, at);
        return at - Math.max(before.lastIndexOf('\n'), before.lastIndexOf('\r'));
    }
}
