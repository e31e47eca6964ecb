package dev.ironwright.operations.generate;

import static dev.ironwright.reports.TextFormat.formatCount;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.generator.KeptEdits;
import dev.ironwright.protocols.generator.internal.export.MissingMethod;

import java.util.List;

/// Reports the kept code that lacks a change of the generated code. The comparison with the model
/// may never reach the difference.
record OutdatedEdits(KeptEdits edits) {

    List<String> warnings() {
        return Values.map(
                edits.missingMethods(),
                method ->
                        ("your version of %s lacks the generated method %s. Export to another"
                                        + " folder, and merge the new version into yours.")
                                .formatted(method.className(), method.signature()));
    }

    /// Returns the reasons why no requirement is met.
    List<String> shortfalls() {
        return Values.map(
                missingBehaviour(),
                method ->
                        "%s lacks %s. Add it, or move the file away to have it regenerated."
                                .formatted(method.className(), method.signature()));
    }

    List<Doubt> doubts() {
        if (missingBehaviour().isEmpty()) {
            return List.of();
        }
        var text =
                "Servers may behave differently, because the edited code lacks %s. Merge it with a new export."
                        .formatted(formatCount(missingBehaviour().size(), "generated method"));
        return List.of(new Doubt(Doubt.Kind.TESTED_CODE, text));
    }

    /// Returns the warnings for the README, which describes the generated code.
    List<String> readmeParagraphs() {
        return Values.map(warnings(), "**Warning:** "::concat);
    }

    private List<MissingMethod> missingBehaviour() {
        return Values.filter(edits.missingMethods(), MissingMethod::changesBehaviour);
    }
}
