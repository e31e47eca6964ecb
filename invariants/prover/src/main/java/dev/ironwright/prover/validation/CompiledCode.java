package dev.ironwright.prover.validation;

import com.google.common.base.Throwables;

import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.UsualCause;

import java.util.function.Supplier;

/// Runs code of the model that the explorer's tables do not guard.
final class CompiledCode {

    /// Distinguishes an exception of the model from an error of the prover.
    static final class FailedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        FailedException(String subject, Throwable cause) {
            super(subject + " threw " + cause, cause);
        }

        boolean isOverflow() {
            return Throwables.getCausalChain(this).stream()
                    .anyMatch(it ->
                            it instanceof MistakeException error
                                    ? UsualCause.isOverflow(error.mistake())
                                    : UsualCause.isOverflow(it));
        }
    }

    private CompiledCode() {}

    static <T> T run(String subject, Supplier<T> code) {
        try {
            return code.get();
        } catch (RuntimeException | AssertionError | StackOverflowError e) {
            throw new FailedException(subject, e);
        }
    }
}
