package dev.ironwright.workbench.claims;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

class ControlWordingTest {

    private static final Pattern LITERAL = Pattern.compile("\"(?:\\\\.|[^\"\\\\\\n])*+\"");
    private static final Pattern TERMINAL_ADVICE =
            Pattern.compile(
                    "--[a-z]|\\b([Rr]un|[Uu]se|[Tt]ry|with)"
                            + " (check|infer|induct|prove|liveness)\\b");

    @Test
    void noMessageOfTheProverOrOfInductionNamesAnOptionOrACommand() throws IOException {
        var operations = "operations/src/main/java/dev/ironwright/invariants/internal/";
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
                            .filter(TERMINAL_ADVICE.asPredicate())
                            .forEach(messages::add);
                }
            }
        }
        assertTrue(messages.size() > 20, messages::toString);
        assertEquals(
                List.of(),
                messages.stream()
                        .map(ControlWording::of)
                        .filter(TERMINAL_ADVICE.asPredicate())
                        .toList());
    }

    @Test
    void codeAndStatesAreNotRewritten() {
        var state = ReportLine.of(ReportLine.Style.CODE, "hint=\"try --infer\"");
        assertEquals(state, ControlWording.of(state));
        assertEquals("click Infer and prove", ControlWording.of("try --infer"));
    }
}
