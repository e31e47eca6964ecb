package dev.ironwright.protocols.loader;

import dev.ironwright.protocols.Values;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

import javax.tools.JavaFileObject;

/// The errors and warnings of javac, converted to [Diagnostic]s.
record CompilerMessages(List<Diagnostic> errors, List<Diagnostic> warnings) {

    /// `java.lang.` in `java.lang.String`, which the compiler leaves out on a terminal too.
    private static final Pattern PACKAGE_PREFIX = Pattern.compile("\\b(?:[a-z]\\w*\\.)+(?=[A-Z])");

    private static final Pattern OVERRIDE_OF_LOSES =
            Pattern.compile("@Override\\s+public\\s+boolean\\s+loses\\b");

    private static final Pattern PRIVATE_FIELD =
            Pattern.compile("(\\p{Ll}\\w*) has private access");
    private static final Pattern MEMBER_OF_WRAPPER =
            Pattern.compile("location: .* of type (At|Packet)<");

    /// Separates javac's diagnostics into errors and warnings.
    ///
    /// @param files the files in which the cause of an error may be
    static CompilerMessages of(
            List<javax.tools.Diagnostic<? extends JavaFileObject>> diagnostics,
            List<SourceFile> files) {
        var errors = new ArrayList<Diagnostic>();
        var warnings = new ArrayList<Diagnostic>();
        for (var javacDiagnostic : diagnostics) {
            switch (javacDiagnostic.getKind()) {
                case ERROR -> {
                    var cause =
                            MissingMessageInterface.causeOf(javacDiagnostic, files)
                                    .map(MissingMessageInterface::toDiagnostic);
                    if (cause.filter(errors::contains).isEmpty()) {
                        errors.add(cause.orElseGet(() -> toDiagnostic(javacDiagnostic)));
                    }
                }
                case WARNING, MANDATORY_WARNING -> {
                    // Warnings without a source file concern annotations that Guava's classes
                    // lack.
                    if (sourceFileOf(javacDiagnostic).isPresent()) {
                        warnings.add(toDiagnostic(javacDiagnostic));
                    }
                }
                case NOTE, OTHER -> {}
            }
        }
        return new CompilerMessages(errors, warnings);
    }

    static Optional<SourceFile> sourceFileOf(
            javax.tools.Diagnostic<? extends JavaFileObject> javacDiagnostic) {
        return Optional.<JavaFileObject>ofNullable(javacDiagnostic.getSource())
                .flatMap(MemoryCompiler::sourceFileOf);
    }

    private static Diagnostic toDiagnostic(
            javax.tools.Diagnostic<? extends JavaFileObject> javacDiagnostic) {
        var message =
                PACKAGE_PREFIX.matcher(javacDiagnostic.getMessage(Locale.ENGLISH)).replaceAll("");
        var source = sourceFileOf(javacDiagnostic);
        if (source.isEmpty()) {
            return Diagnostic.of("javac", message);
        }
        var file = source.get();
        var line = Math.toIntExact(Math.max(0, javacDiagnostic.getLineNumber()));
        var column = line == 0 ? 0 : columnOf(file.text(), javacDiagnostic.getPosition());
        return Diagnostic.of(file, line, column, message + hintFor(javacDiagnostic, file));
    }

    /// Returns a further line for an error that a forgotten interface, import or accessor explains,
    /// or an empty string.
    private static String hintFor(javax.tools.Diagnostic<?> error, SourceFile file) {
        if (isUnresolvedMethod(error)
                && error.getMessage(Locale.ENGLISH).contains("method with(")) {
            return "\n"
                    + "  hint: To call `with` on a record R, declare it with `implements"
                    + " Copyable<R>`.";
        }
        if ("compiler.err.method.does.not.override.superclass".equals(error.getCode())
                && OVERRIDE_OF_LOSES
                        .matcher(file.text().substring(Math.toIntExact(error.getStartPosition())))
                        .lookingAt()) {
            return "\n"
                    + "  hint: Timely no longer has `loses`. Delete it, and see the manual's"
                    + " page Upgrading.";
        }
        var message = PACKAGE_PREFIX.matcher(error.getMessage(Locale.ENGLISH)).replaceAll("");
        var privateField = PRIVATE_FIELD.matcher(message);
        if (privateField.lookingAt()) {
            return "\n  hint: To read a record's component here, call `%s()`."
                    .formatted(privateField.group(1));
        }
        var wrapper = MEMBER_OF_WRAPPER.matcher(message);
        if (wrapper.find()) {
            return wrapper.group(1).equals("At")
                    ? "\n  hint: To read the host's fields, call `state()` first."
                    : "\n  hint: To read the message's fields, call `message()` first.";
        }
        return isUnresolvedValuesMethod(error, file)
                ? "\n  hint: Add `import static %s.*;`.".formatted(Values.class.getName())
                : "";
    }

    /// Returns true if the error is an unqualified call of an operation of [Values].
    static boolean isUnresolvedValuesMethod(javax.tools.Diagnostic<?> error, SourceFile file) {
        if (!isUnresolvedMethod(error)
                || error.getStartPosition() < 0
                || error.getEndPosition() < error.getStartPosition()) {
            return false;
        }
        var name =
                file.text()
                        .substring(
                                Math.toIntExact(error.getStartPosition()),
                                Math.toIntExact(error.getEndPosition()));
        return Arrays.stream(Values.class.getMethods())
                .anyMatch(method -> method.getName().equals(name));
    }

    private static boolean isUnresolvedMethod(javax.tools.Diagnostic<?> error) {
        var code = error.getCode();
        return code != null
                && code.startsWith("compiler.err.cant.resolve")
                && code.contains(".args");
    }

    /// Returns the 1-based column of an offset. The column from javac is not used, because
    /// javac counts a tab as up to eight columns.
    static int columnOf(String text, long position) {
        var offset = Math.toIntExact(position);
        var precedingText = text.substring(0, offset);
        return offset - Math.max(precedingText.lastIndexOf('\n'), precedingText.lastIndexOf('\r'));
    }
}
