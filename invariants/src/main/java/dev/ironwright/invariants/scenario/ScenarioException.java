package dev.ironwright.invariants.scenario;

/// Thrown when a scenario file has a syntax error.
public final class ScenarioException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final String file;
    private final int line;
    private final String rule;

    ScenarioException(String file, int line, String rule) {
        super("%s:%d: %s".formatted(file, line, rule));
        this.file = file;
        this.line = line;
        this.rule = rule;
    }

    /// Returns the file name, as it was given.
    public String file() {
        return file;
    }

    /// Returns the one-based line number.
    public int line() {
        return line;
    }

    /// Returns the problem and its remedy, without the location.
    public String rule() {
        return rule;
    }
}
