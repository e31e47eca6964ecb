package dev.ironwright.protocols.model;

import java.util.Optional;

/// An error in a user's model, with its location and a suggested fix.
///
/// @param what a description of the problem
/// @param usualCause the likely cause and its remedy
public record Mistake(Kind kind, Site site, String what, String usualCause) {

    /// The categories of modelling error.
    public enum Kind {
        /// The declarations do not form a valid protocol.
        MALFORMED,
        /// A `where` condition, a constraint or an empty role excludes all initial states.
        NO_INITIAL_STATE,
        /// A state or message is mutable.
        MUTABLE_STATE,
        /// A static field that can change.
        STATIC_MUTABLE,
        /// A clock, randomness, a thread or input and output in a step.
        IMPURE,
        /// A step returns different results for the same arguments.
        UNSTABLE,
        /// `equals` that does not compare values.
        IDENTITY_EQUALS,
        STEP_THREW,
        STEP_HANGS,
        CLAIM_THREW,
        NO_SUCH_HOST,
        BAD_BOUNDS,
        /// A declared symmetry does not hold.
        NOT_SYMMETRIC,
        NO_DOMAIN
    }

    /// The source location of a modelling error, and the step that triggered it, if any.
    ///
    /// @param type the binary name of the class
    /// @param member the method, field or record component, or empty
    /// @param line the line number, or 0 if unknown
    /// @param action the action and its parameters
    /// @param state the acting host and its state
    public record Site(
            String type, String member, int line, Optional<String> action, Optional<String> state) {

        public static Site of(Class<?> declaringClass) {
            return of(declaringClass, "");
        }

        public static Site of(Class<?> declaringClass, String memberName) {
            return new Site(
                    declaringClass.getName(), memberName, 0, Optional.empty(), Optional.empty());
        }
    }

    /// Wraps this error in an exception.
    public MistakeException asException() {
        return new MistakeException(this);
    }

    /// Returns an exception for an invalid declaration in `declaringClass`.
    public static MistakeException malformed(
            Class<?> declaringClass, String problem, String usualCause) {
        return new Mistake(Kind.MALFORMED, Site.of(declaringClass), problem, usualCause)
                .asException();
    }
}
