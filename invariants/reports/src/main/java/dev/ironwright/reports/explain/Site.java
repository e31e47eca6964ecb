package dev.ironwright.reports.explain;

import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Span;

import java.util.List;

/// A range of characters in a source file that has a probe.
///
/// @param label an expression's text, a method's name, or that of the method taking a lambda
/// @param variables the parameters or loop variables whose values the probe receives

record Site(Kind kind, SourceFile file, int start, int end, String label, List<String> variables) {

    enum Kind {
        METHOD,
        LAMBDA,
        ITERATION,
        /// A branch, or a statement of neither of the next two kinds.
        BRANCH,
        /// An assignment, or a call whose result is unused.
        EFFECT,
        /// A `return`, `break` or `throw`.
        EXIT,
        /// A boolean expression without `!`, `&&` or `||` at its top.
        CONDITION,
        OPERAND,
        /// A local variable, or the selector of a switch.
        VALUE,
        /// An expression that creates a part of a conjunction.
        PART
    }

    boolean isCondition() {
        return kind == Kind.CONDITION;
    }

    /// Returns true for code that has its own variables each time that it runs.
    boolean isFrame() {
        return kind == Kind.METHOD || kind == Kind.LAMBDA || kind == Kind.ITERATION;
    }

    /// Returns true for code that may be off the path although the code around it runs.
    boolean isOptional() {
        return kind != Kind.METHOD && kind != Kind.OPERAND && kind != Kind.VALUE;
    }

    /// Identifies this site among those of a model.
    String key() {
        return file.name() + ":" + start + ":" + kind;
    }

    Span lineSpan() {
        return new Span(file, lineAt(start), lineAt(end - 1));
    }

    private int lineAt(int offset) {
        return (int) file.text().substring(0, offset + 1).lines().count();
    }

    boolean contains(Site other) {
        return start <= other.start && other.end <= end && file.equals(other.file);
    }
}
