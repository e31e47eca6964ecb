package dev.ironwright.workbench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.internal.advice.Advice;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;

class ControlWordingTest {

    private static final Pattern LITERAL = Pattern.compile("\"(?:\\\\.|[^\"\\\\\\n])*+\"");
    private static final Pattern TERMINAL_ADVICE =
            Pattern.compile(
                    "--[a-z]|\\b([Rr]un|[Uu]se|[Tt]ry|with)"
                            + " (check|infer|induct|prove|liveness)\\b");

    @Test
    void noMessageOfTheProverOrOfInductionNamesAnOptionOrACommand() throws IOException {
        var operations = "operations/src/main/java/dev/ironwright/operations/";
        var messages = new ArrayList<String>();
        for (var folder :
                List.of(
                        "prover/src/main",
                        "induction/src/main",
                        operations + "prove",
                        operations + "induct",
                        operations + "status")) {
            try (var files =
                    Files.walk(Path.of(System.getProperty("tests.root"), "invariants", folder))) {
                for (var file : files.filter(it -> it.toString().endsWith(".java")).toList()) {
                    var joined = Files.readString(file).replaceAll("\"\\s*\\+\\s*\"", "");
                    LITERAL.matcher(joined)
                            .results()
                            .map(it -> it.group())
                            .filter(it -> it.contains(" "))
                            .forEach(messages::add);
                }
            }
        }
        assertTrue(messages.size() > 20, messages::toString);
        assertEquals(List.of(), messages.stream().filter(TERMINAL_ADVICE.asPredicate()).toList());
    }

    @Test
    void noAdviceInTheWindowNamesAnOptionOrACommand() {
        for (var advice : Advice.values()) {
            var text = ControlWording.during(() -> advice.text("hosts"));
            assertFalse(TERMINAL_ADVICE.matcher(text).find(), text);
            assertEquals(advice.text("hosts").contains("hosts"), text.contains("hosts"), text);
        }
    }

    @Test
    void argumentsAreNotRewritten() {
        assertEquals(
                "Select try --infer and click Prove",
                ControlWording.during(() -> Advice.CHECK_REFINEMENT.text("try --infer")));
    }

    @Test
    void wordingReachesTheThreadOfAnInductionCheckAndEndsWithItsTask() {
        var texts = new ArrayList<String>();
        var budget = new TimeBudget(InductionLimits.DEFAULT, new Control());
        Supplier<List<String>> check =
                () -> {
                    HangGuard.runWithWatchdog(
                            Duration.ofMinutes(1),
                            budget,
                            () -> texts.add(Advice.USE_INFERENCE.text()));
                    return texts;
                };
        assertEquals(List.of("Choose Infer lemmas under More"), ControlWording.during(check));
        assertEquals("Use infer", check.get().getLast());
    }
}
