package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// Tests the overview of a trace in the terminal and in the exported page.
class OverviewTest {

    private static final Pattern ROW = Pattern.compile("(?m)^  [|!] {0,2}(\\d+)  ");

    private static final String BROWSE =
            """
            byId("show-overview").click();
            const keys = all("#overview > .step").map(it => parseInt(it.innerText)).join(" ");
            all("#overview .loss").at(-1).click();
            const code = byId("step-code").innerText;
            const folded = all("#overview details").at(-1);
            // The page opened it to show the initial state.
            folded.open = false;
            all("#steps li")[parseInt(folded.innerText) - 1].click();
            const hidesSequence = byId("diagram").offsetHeight === 0;
            byId("show-sequence").click();
            return {
              keys, code, expands: folded.open,
              switches: hidesSequence && byId("diagram").offsetHeight > 0,
            };
            """;

    @TempDir private Path folder;

    private static List<String> keyStepsOf(Run run) {
        return ROW.matcher(run.out()).results().map(it -> it.group(1)).toList();
    }

    private String traceFile() {
        return folder.resolve("bug.itf.json").toString();
    }

    private Run findLostLog() {
        return Run.of("check", "raft:truncates-always", "--trace", traceFile());
    }

    @Test
    void storedTraceHasTheRowsOfItsCheck() {
        var check = findLostLog();
        assertTrue(check.out().contains("\n  term 1\n"), check::out);
        assertTrue(
                check.out().lines().anyMatch(it -> it.matches("  !.*CopyEntry +log \\[.*")),
                check::out);
        assertEquals(keyStepsOf(check), keyStepsOf(Run.of("trace", traceFile())));
        assertTrue(
                Run.of("trace", traceFile(), "--group-by", "commitIndex")
                        .out()
                        .contains("\n  commitIndex 0\n"));
        assertTrue(
                Run.of("trace", traceFile(), "--group-by", "trem")
                        .unwrappedErr()
                        .contains("one of term, "));
    }

    @Tag("extended")
    @Test
    void pageHasTheRowsOfTheTerminal() throws Exception {
        var browser = Browser.find();
        var check = findLostLog();
        var page = folder.resolve("bug.html");
        assertEquals(0, Run.of("trace", traceFile(), "--save-as", page.toString()).exit());
        var seen = browser.evaluate(page, BROWSE);
        assertEquals(String.join(" ", keyStepsOf(check)), seen.get("keys").getAsString());
        assertTrue(seen.get("code").getAsString().contains("CopyEntry"));
        assertTrue(seen.get("expands").getAsBoolean());
        assertTrue(seen.get("switches").getAsBoolean());
    }

    @Tag("extended")
    @Test
    void sharedVariablesHaveAnOverview() {
        var run = Run.of("check", "missionaries");
        assertTrue(run.out().contains("Overview (11 steps):"), run::out);
        assertEquals("12", keyStepsOf(run).getLast());
    }
}
