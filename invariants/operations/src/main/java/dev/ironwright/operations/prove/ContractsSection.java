package dev.ironwright.operations.prove;

import static dev.ironwright.reports.TextFormat.formatCount;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.prover.ContractUse;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.document.DocumentBuilder;

import java.util.List;

/// The part of a proof's report that lists its contracts.
public record ContractsSection(List<ContractUse> contracts, Sources sources) {
    public static final String RISK =
            "A tested contract is assumed for all values, so a bug that its tests miss may break"
                    + " the claims that rest on it.";

    /// Returns the words that follow "proved", such as `, assuming 2 tested contracts`.
    public static String qualifier(int testedCount) {
        return testedCount == 0 ? "" : ", assuming " + formatCount(testedCount, "tested contract");
    }

    /// Returns a contract's comment, and the evidence for it.
    public static String describe(ContractUse contract, Sources sources) {
        var evidence =
                contract.whyNotProved()
                        .map(it ->
                                "Passed %s. Not proved, because %s."
                                        .formatted(
                                                formatCount(contract.testCount(), "different test"),
                                                it))
                        .orElse("Proved from the code.");
        return contract.name()
                + ": "
                + (ProvedSection.commentOf(contract.type(), sources) + " " + evidence).strip();
    }

    static String describe(ProofOutcome.UnprovedContract outcome) {
        return "the contract %s is not proved, because %s."
                        .formatted(outcome.contract().getSimpleName(), outcome.reason())
                + " Look for a rare bug, or else add an invariant or a lemma.";
    }

    void addTo(DocumentBuilder out, boolean isBrief) {
        var tested = Values.filter(contracts, it -> !it.isProved());
        var proved = Values.filter(contracts, ContractUse::isProved);
        if (!proved.isEmpty() && !isBrief) {
            out.addHeading("Contracts proved from the code");
            out.addItems("", Values.map(proved, ContractUse::name));
        }
        if (!tested.isEmpty()) {
            out.addHeading("Contracts that are only tested, and therefore assumed");
            if (isBrief) {
                out.addItems("", Values.map(tested, ContractUse::name));
            } else {
                tested.forEach(it -> out.addText(describe(it, sources)));
                out.addText(Severity.CAUTION, 1, RISK);
            }
        }
    }
}
