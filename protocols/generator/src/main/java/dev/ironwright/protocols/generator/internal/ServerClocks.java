package dev.ironwright.protocols.generator.internal;

import com.github.javaparser.TokenMgrException;

import dev.ironwright.protocols.generator.GeneratedFile;
import dev.ironwright.protocols.generator.GeneratedProject;
import dev.ironwright.protocols.generator.HandWritten;
import dev.ironwright.protocols.generator.internal.tokens.Tokens;
import dev.ironwright.runtime.internal.host.TickRange;

import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Inspects the clocks of an export, which the comparison with the model does not run.
public final class ServerClocks {

    private static final String SKEW_METHOD = "limitsClockSkew(){returntrue;}";

    /// Matches the generated code that selects or reads a clock, without its whitespace.
    private static final Pattern CLOCK_CODE =
            Pattern.compile(
                    "(limitsClockSkew|clockEpoch)\\(\\)\\{[^}]*}|\\bticks(Since)?\\(\\w*\\)");

    private static final Pattern RUNTIME_CLOCK_FILE =
            Pattern.compile(
                    ".*/runtime/(.*/)?(HostLoop|ClockGuard|TickRange|\\w*AbstractHost)\\.java");

    private ServerClocks() {}

    /// Returns the largest error of a system clock that keeps the ticks within a skew.
    public static long maxErrorMillis(int skewTicks) {
        return skewTicks * TickRange.ERROR_MILLIS_PER_TICK;
    }

    /// Returns whether the generated servers use the clock that preserves a skew.
    public static boolean preserveSkew(GeneratedProject project) {
        return ServerParameters.serverFile(project)
                .filter(file -> clockCodeIn(file.text()).contains(SKEW_METHOD))
                .isPresent();
    }

    /// Returns the name of the first edited file that may give the servers another clock.
    public static Optional<String> firstEditedFile(GeneratedProject project, HandWritten edits) {
        return edits.changed().entrySet().stream()
                .filter(edit -> mayChangeClock(project, edit.getKey(), edit.getValue()))
                .map(edit -> edit.getKey().substring(edit.getKey().lastIndexOf('/') + 1))
                .findFirst();
    }

    private static boolean mayChangeClock(GeneratedProject project, String path, String text) {
        if (RUNTIME_CLOCK_FILE.matcher(path).matches()) {
            return true;
        }
        var generated =
                project.file(path)
                        .filter(_ -> path.endsWith(".java"))
                        .map(GeneratedFile::text)
                        .map(ServerClocks::clockCodeIn)
                        .orElse(Set.of());
        return !generated.isEmpty() && !generated.equals(clockCodeIn(text));
    }

    private static Set<String> clockCodeIn(String source) {
        try {
            var code =
                    Tokens.significant(source).stream()
                            .map(Tokens.Token::text)
                            .collect(Collectors.joining());
            return CLOCK_CODE
                    .matcher(code)
                    .results()
                    .map(MatchResult::group)
                    .collect(Collectors.toSet());
        } catch (TokenMgrException _) {
            return Set.of(); // The compiler reports the error in the edited file.
        }
    }
}
