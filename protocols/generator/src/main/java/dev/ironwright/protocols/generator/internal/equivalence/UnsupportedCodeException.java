package dev.ironwright.protocols.generator.internal.equivalence;

/// Reports code about which the checker can say nothing. Such code is never proved.
final class UnsupportedCodeException extends RuntimeException {

    private static final long serialVersionUID = 1;

    UnsupportedCodeException(String message) {
        super(message, null, false, false);
    }
}
