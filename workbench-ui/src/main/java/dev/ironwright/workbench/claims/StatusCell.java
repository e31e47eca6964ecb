package dev.ironwright.workbench.claims;

import dev.ironwright.operations.status.ClaimVerdict;
import dev.ironwright.reports.Severity;
import dev.ironwright.workbench.claims.ClaimTree.ClaimEntry;
import dev.ironwright.workbench.claims.ClaimTree.Entry;
import dev.ironwright.workbench.claims.ClaimTree.PremiseEntry;
import dev.ironwright.workbench.claims.ClaimTree.SharedLemmas;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.theme.Icons;

import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressIndicator;
import javafx.scene.control.TreeTableCell;

import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.feather.Feather;

/// Shows the one status of a row. A violation or a proof outranks the outcome of the latest
/// attempt, which qualifies the result of a search.
final class StatusCell extends TreeTableCell<Entry, Entry> {

    private final ProofViewModel proof;

    StatusCell(ProofViewModel proof) {
        this.proof = proof;
    }

    @Override
    protected void updateItem(@Nullable Entry entry, boolean empty) {
        super.updateItem(entry, empty);
        setGraphic(
                switch (entry) {
                    case null -> null;
                    case SharedLemmas _ -> null;
                    case ClaimEntry it -> claimLabel(it.row());
                    case PremiseEntry it -> premiseLabel(it.premise());
                });
    }

    private Label claimLabel(ClaimRow row) {
        if (row.isBeingChecked()) {
            var spinner = new ProgressIndicator();
            spinner.setMaxSize(13, 13);
            return new Label("checking", spinner);
        }
        var verdict = row.status().verdict();
        boolean isDecided =
                verdict.isProved() || verdict.isFailure() || verdict == ClaimVerdict.VACUOUS;
        var outcome = proof.outcomeOf(row.name()).orElse(null);
        var result = proof.currentResult().orElse(null);
        if (isDecided || outcome == null || result == null) {
            return label(row.verdictText(), iconOf(verdict), row.status().summary());
        }
        var searchPrefix =
                verdict == ClaimVerdict.HOLDS ? row.verdictText() + " in the bounds; " : "";
        var text = searchPrefix + outcome.summary();
        var failurePrefix =
                result.method().isBounded() || row.kind().isLiveness() ? "" : "not proved: ";
        if (outcome.hasFailed()) {
            var colour = outcome.severity() == Severity.BAD ? "icon-bad" : "icon-caution";
            return label(
                    failurePrefix + outcome.summary(),
                    Icons.of(Feather.ALERT_TRIANGLE, colour),
                    text);
        }
        return switch (outcome.severity()) {
            case GOOD -> label(outcome.summary(), iconOf(ClaimVerdict.HOLDS), text);
            case CAUTION, BAD -> label(text, iconOf(ClaimVerdict.UNKNOWN), text);
            case NEUTRAL, WORKING, WAITING -> label(text, iconOf(verdict), text);
        };
    }

    private Label premiseLabel(Premise premise) {
        var help = premise.description();
        if (premise.kind() != Premise.Kind.ASSUMPTION && proof.currentProof().isEmpty()) {
            return label("outdated", iconOf(ClaimVerdict.NOT_CHECKED), help);
        }
        return switch (premise.kind()) {
            case ASSUMPTION -> label("assumed", Icons.of(Feather.ANCHOR, "icon-quiet"), help);
            case TESTED_CONTRACT -> label("only tested", iconOf(ClaimVerdict.UNKNOWN), help);
            case PROVED_CONTRACT ->
                    label("proved from the code", iconOf(ClaimVerdict.PROVED), help);
        };
    }

    private static Label label(String text, Node icon, String helpText) {
        var label = new Label(text, icon);
        Buttons.setHelpText(label, helpText);
        return label;
    }

    private static Node iconOf(ClaimVerdict verdict) {
        return switch (verdict) {
            case PROVED -> Icons.of(Feather.AWARD, "icon-good");
            case PROVED_ASSUMING_CONTRACTS -> Icons.of(Feather.AWARD, "icon-caution");
            case HOLDS, REACHED -> Icons.of(Feather.CHECK_CIRCLE, "icon-good");
            case VIOLATED, BROKEN_CHAIN, NOT_REACHED -> Icons.of(Feather.X_CIRCLE, "icon-bad");
            case VACUOUS, UNKNOWN -> Icons.of(Feather.ALERT_TRIANGLE, "icon-caution");
            case NOT_CHECKED -> Icons.of(Feather.CIRCLE, "icon-quiet");
        };
    }
}
