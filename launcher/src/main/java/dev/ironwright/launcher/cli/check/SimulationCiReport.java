package dev.ironwright.launcher.cli.check;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.launcher.ci.CheckSubject;
import dev.ironwright.launcher.ci.CiFinding;
import dev.ironwright.launcher.ci.CiFinding.Outcome;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.operations.simulate.SimulationDocument;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.reports.ExpectedVerdict;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Prints a simulation as a JUnit XML or SARIF report. The entry `search` passes if the walks did
/// their work without a finding. A claim never passes, because walks cannot show that it holds.
public record SimulationCiReport(LoadedModel loadedModel, SimulationDocument document) {
    /// Prints the report, and the verdict to standard error.
    public void print(ParsedOptions options, Console console) {
        var entries = new CiFindings(loadedModel, document.result().stalls());
        var sentence = document.verdictSentence().toString();
        var findings = new ArrayList<>(List.of(searchFinding(entries, sentence)));
        entries.claims().forEach(it -> findings.add(claimFinding(entries, it, sentence)));
        console.printErr(sentence);
        CiReportOutput.printReport(
                options.outputFormat(),
                new CheckSubject(loadedModel.modelName(), options.commandLine()),
                findings,
                document.walkReport().elapsed(),
                console);
    }

    private CiFinding searchFinding(CiFindings entries, String sentence) {
        var verdict = document.walkReport().verdict();
        if (verdict instanceof Verdict.Violated || verdict instanceof Verdict.NotLive) {
            return CiFinding.of(
                    CiFindings.SEARCH_NAME,
                    Outcome.UNDECIDED,
                    "The search stopped at a violation.");
        }
        if (verdict instanceof Verdict.HoldsWithin stop
                && (stop.limit() == Verdict.Limit.DEPTH || stop.limit() == Verdict.Limit.TIME)) {
            return CiFinding.of(
                    CiFindings.SEARCH_NAME,
                    document.checkedClaimNames().isEmpty() ? Outcome.UNDECIDED : Outcome.HOLDS,
                    withSeed(sentence));
        }
        return entries.failedSearch(verdict, withSeed(sentence));
    }

    private CiFinding claimFinding(CiFindings entries, ClaimType claim, String sentence) {
        var verdict = document.walkReport().verdict();
        if (new ExpectedVerdict(verdict.label(), Optional.of(claim.name())).isMetBy(verdict)) {
            return entries.failedClaim(claim, verdict, withSeed(sentence));
        }
        if (document.walkReport().reach().goals().contains(claim.name())) {
            return entries.claim(claim, Outcome.HOLDS, "");
        }
        var reason =
                document.result()
                        .stalls()
                        .skippedClaims()
                        .getOrDefault(claim.name(), "random walks cover only some executions");
        return entries.claim(claim, Outcome.UNDECIDED, "Not decided: " + reason + ".");
    }

    private String withSeed(String sentence) {
        return sentence + " The seed was " + document.walkReport().plan().seed() + ".";
    }
}
