package dev.ironwright.prover.contract;

/// Thrown for a contract that is false, or that cannot be tested or assumed.
public final class BrokenContractException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final Class<?> contract;
    private final String problem;
    private final String remedy;

    /// Creates an exception.
    ///
    /// @param problem continues a sentence that starts with the contract's name
    public BrokenContractException(Class<?> contract, String problem, String remedy) {
        super(contract.getSimpleName() + " " + problem);
        this.contract = contract;
        this.problem = problem;
        this.remedy = remedy;
    }

    public Class<?> contract() {
        return contract;
    }

    public String problem() {
        return problem;
    }

    public String remedy() {
        return remedy;
    }
}
