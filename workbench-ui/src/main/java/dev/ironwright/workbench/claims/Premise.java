package dev.ironwright.workbench.claims;

import dev.ironwright.operations.prove.ContractsSection;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.prover.ContractUse;
import dev.ironwright.reports.AssumptionText;

/// An assumption or a contract on which a claim rests.
public record Premise(String name, Kind kind, String description) {

    /// The kinds of premise, by the evidence for them.
    public enum Kind {
        ASSUMPTION,
        TESTED_CONTRACT,
        PROVED_CONTRACT
    }

    static Premise ofAssumption(ClaimType assumption) {
        return new Premise(
                assumption.name(), Kind.ASSUMPTION, AssumptionText.wordsOf(assumption) + ".");
    }

    static Premise ofContract(ContractUse contract, Sources sources) {
        return new Premise(
                contract.name(),
                contract.isProved() ? Kind.PROVED_CONTRACT : Kind.TESTED_CONTRACT,
                ContractsSection.describe(contract, sources));
    }
}
