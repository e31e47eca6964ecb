package dev.ironwright.prover;

/// A proof request that the model cannot satisfy, such as one for claims that cannot share a proof.
/// The message tells the user what to request instead.
public final class ProofRequestException extends IllegalArgumentException {
    public ProofRequestException(String message) {
        super(message);
    }
}
