package dev.ironwright.protocols.generator.source;

/// Thrown when a model uses a construct that the generator does not support. The message is
/// shown to the user.
public final class Ungeneratable extends RuntimeException {

    private static final long serialVersionUID = 1;

    public Ungeneratable(String message) {
        super(message);
    }
}
