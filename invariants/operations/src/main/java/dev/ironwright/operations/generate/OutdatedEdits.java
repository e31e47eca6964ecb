package dev.ironwright.operations.generate;

import static dev.ironwright.reports.TextFormat.formatCount;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.generator.KeptEdits;
import dev.ironwright.protocols.generator.internal.merge.MissingMethod;

import java.util.ArrayList;
import java.util.List;

/// Reports the kept code that lacks a change of the generated code. The comparison with the model
/// may never reach the difference.
record OutdatedEdits(KeptEdits edits) {

    List<String> warnings() {
        var warnings = new ArrayList<String>();
        for (var name : edits.conflicts()) {
            warnings.add(
                    "your version of "
                            + name
                            + " conflicts with an upgrade, so it may lack a correction. Export to"
                            + " another folder, and merge the new version into yours.");
        }
        for (var method : edits.missingMethods()) {
            warnings.add(
                    ("your version of %s lacks the generated method %s. Export to another"
                                    + " folder, and merge the new version into yours.")
                            .formatted(method.className(), method.signature()));
        }
        return warnings;
    }

    /// Returns the reasons why no requirement is met.
    List<String> shortfalls() {
        var shortfalls = new ArrayList<String>();
        if (!edits.conflicts().isEmpty()) {
            shortfalls.add(
                    "An upgrade conflict is unresolved. Run once without --require, merge"
                            + " the new version, and delete the \"Upgrade conflict\" comment.");
        }
        for (var method : missingBehaviour()) {
            shortfalls.add(
                    "%s lacks %s. Add it, or move the file away to have it regenerated."
                            .formatted(method.className(), method.signature()));
        }
        return shortfalls;
    }

    List<Doubt> doubts() {
        var texts = new ArrayList<String>();
        if (!edits.conflicts().isEmpty()) {
            texts.add(
                    "Steps that were not compared may differ, because of %s. After merging, delete each \"Upgrade conflict\" comment."
                            .formatted(formatCount(edits.conflicts().size(), "upgrade conflict")));
        }
        if (!missingBehaviour().isEmpty()) {
            texts.add(
                    "Servers may behave differently, because the edited code lacks %s. Merge it with a new export."
                            .formatted(formatCount(missingBehaviour().size(), "generated method")));
        }
        return Values.map(texts, it -> new Doubt(Doubt.Kind.TESTED_CODE, it));
    }

    /// Returns the warnings for the README, which describes the generated code.
    List<String> readmeParagraphs() {
        return Values.map(warnings(), "**Warning:** "::concat);
    }

    private List<MissingMethod> missingBehaviour() {
        return Values.filter(edits.missingMethods(), MissingMethod::changesBehaviour);
    }
}
