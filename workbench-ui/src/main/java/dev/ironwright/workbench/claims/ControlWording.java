package dev.ironwright.workbench.claims;

import java.util.List;
import java.util.regex.Pattern;

/// Rewrites the advice in reports for the window, where controls replace the terminal's commands
/// and options. `ControlWordingTest` fails for a message that has no rule here.
final class ControlWording {

    private record Rule(Pattern pattern, String replacement) {}

    private static final List<Rule> RULES =
            List.of(
                    rule("try --infer", "click Infer and prove"),
                    rule("Increase --max-time", "Increase Time limit"),
                    rule("prove it with --property", "select it and click Prove"),
                    rule("name (it|one) with --property", "select $1 in the table"),
                    rule("use --liveness", "select a liveness claim"),
                    rule("assume it with --keep-maximum ([^\\s.]+)", "select the option Assume $1"),
                    rule(
                            "run prove without --assume-lemmas",
                            "clear Assume the other invariants, and click Prove"),
                    rule("--assume-lemmas needs --property, which names", "Select"),
                    rule(
                            "use --property NAME --assume-lemmas. --format json has all of them",
                            "select it in the table"),
                    rule("Add --property (\\S+) to induct", "Select $1 and click Prove"),
                    rule(", so another --seed will not help| try another --seed,", ""),
                    rule(
                            "try liveness with --set NAME=VALUE",
                            "set them on the Model page, and click Check the claim"),
                    rule(
                            " with --set NAME=VALUE",
                            ": set them on the Model page, and click Check all claims"),
                    rule("(selects? it) with --set", "$1 in Fixed bounds"),
                    rule(
                            "Run check with --network",
                            "Click Check all claims with the Model page's Network set to"),
                    rule("use --symmetry off", "set Symmetry to off on the Model page"),
                    rule("(Run|Use) infer to", "Click Infer lemmas to"),
                    rule("(erify (it|the claim)) with check\\b", "$1 with Check the claim"),
                    rule("\\binduct (confirms|did not confirm|refutes)", "Check induction $1"),
                    rule("lemmas with induct\\b", "lemmas by induction"),
                    rule("\\bprove does not support", "the prover does not support"));

    private ControlWording() {}

    private static Rule rule(String regex, String replacement) {
        return new Rule(Pattern.compile(regex), replacement);
    }

    static String of(String message) {
        var text = message;
        for (var rule : RULES) {
            text = rule.pattern.matcher(text).replaceAll(rule.replacement);
        }
        return text;
    }

    /// Rewrites a line, unless it is code, a state or a command.
    static ReportLine of(ReportLine line) {
        return line.style() == ReportLine.Style.CODE
                ? line
                : new ReportLine(line.style(), of(line.text()), line.trace(), line.figure());
    }
}
