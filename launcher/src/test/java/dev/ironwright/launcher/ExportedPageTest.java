package dev.ironwright.launcher;

import static dev.ironwright.launcher.DoorModel.assertSucceeds;
import static dev.ironwright.launcher.DoorModel.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Tests the contents of exported HTML pages, and their behaviour in a browser.
@Tag("extended")
class ExportedPageTest {

    private static final String BROWSE =
            """
            const code = () => byId("step-code").innerText;
            const first = code();
            byId("next").click();
            const second = code();
            const line = all("#step-code .line").find(it => it.textContent.includes(".send("));
            const range = document.createRange();
            range.selectNodeContents(line);
            const start = line.querySelector(".keyword").getBoundingClientRect();
            const wrapped = [...range.getClientRects()].filter(it => it.top > start.bottom);
            dispatchEvent(new KeyboardEvent("keydown", {key: "End"}));
            return {
              first, second, last: code(), state: byId("states").innerText,
              claims: byId("claims").innerText, assumptions: byId("assumptions").innerText,
              source: all(".line", all(".file")[0]).map(it => it.textContent + "\\n").join(""),
              taken: [...executedCode].join(" "),
              keepsIndent: wrapped.length > 0 && wrapped.every(it => it.left > start.left),
              fits: document.documentElement.scrollWidth <= innerWidth,
              external: all("[src], [href]:not([href^='#'])").length,
              brokenLinks: all("a").filter(it => !byId(it.hash.slice(1))).length,
            };
            """;

    @TempDir private Path folder;

    private Path saveTrace(Path model) {
        var trace = folder.resolve("bug.itf.json");
        run("check", model, "--trace", trace);
        return trace;
    }

    private String export(String command, Path input, String fileName) throws IOException {
        assertSucceeds(command, input, "--save-as", folder.resolve(fileName));
        return Files.readString(folder.resolve(fileName));
    }

    private static void assertContains(String text, String... parts) {
        for (var part : parts) {
            assertTrue(text.contains(part), () -> part + " is missing from " + text);
        }
    }

    @Test
    void browserStepsThroughTheCodeAndShowsMarkupAsText() throws Exception {
        var browser = Browser.find();
        export("trace", saveTrace(DoorModel.writeTo(folder)), "bug.html");

        var seen = browser.evaluate(folder.resolve("bug.html"), BROWSE);

        assertContains(seen.get("first").getAsString(), "Setup setup");
        assertContains(
                seen.get("second").getAsString(), "bounds.guests is false", DoorModel.MARKUP);
        assertContains(seen.get("last").getAsString(), "count() < 2 is false");
        assertContains(seen.get("taken").getAsString(), "return to(new Room(self.count + 1))");
        assertContains(seen.get("second").getAsString(), "Step enter(");
        assertContains(seen.get("taken").getAsString(), "Step.taken()");
        assertFalse(seen.get("taken").getAsString().contains("is full"));
        assertContains(seen.get("state").getAsString(), "1 2", DoorModel.MARKUP);
        assertContains(
                seen.get("claims").getAsString(),
                "The count fits. " + DoorModel.MARKUP,
                "violated");
        assertContains(
                seen.get("assumptions").getAsString(),
                "guests=2",
                "unordered-duplicating",
                "Weakly fair: Enter");
        assertEquals(DoorModel.PROTOCOL, seen.get("source").getAsString());
        assertTrue(seen.get("keepsIndent").getAsBoolean());
        assertTrue(seen.get("fits").getAsBoolean());
        assertEquals(0, seen.get("external").getAsInt());
        assertEquals(0, seen.get("brokenLinks").getAsInt());
    }

    @Test
    void pageOfAScenarioHasItsStripAndBranchesAndReplays() throws Exception {
        var browser = Browser.find();
        var scenario =
                Files.writeString(
                        folder.resolve("stop.scenario"),
                        """
                        Stop </pre> &lt;

                        model: viewstamped-replication

                        replica0: ReceiveRequest <- client0 Request
                        #@ stopped replica0
                        replica1: SuspectPrimary
                        lift bounds
                        replica1: SuspectPrimary
                        #@ branch 2
                        #> replica2: SuspectPrimary
                        #> note: Another </script> suspect
                        """);
        var page = export("scenario", scenario, "stop.html");
        assertContains(page, "Beyond the checked bounds: </b>from state 4 on");
        assertFalse(page.contains("may be unreachable"));

        var seen =
                browser.evaluate(
                        folder.resolve("stop.html"),
                        """
                        const slider = byId("strip").firstElementChild;
                        const clientX = slider.getBoundingClientRect().right - 20;
                        slider.dispatchEvent(new PointerEvent("pointerdown", {clientX}));
                        const position = byId("position").textContent;
                        byId("branch").selectedIndex = 1;
                        byId("branch").dispatchEvent(new Event("change"));
                        const notes = byId("notes").innerText;
                        byId("previous").click();
                        return {
                          position, notes, hash: location.hash, strip: byId("strip").textContent,
                          steps: byId("steps").innerText, text: byId("scenario-text").textContent,
                          verdicts: byId("verdicts").innerText,
                        };
                        """);
        assertEquals("State 4 of 4", seen.get("position").getAsString());
        assertEquals("#2,1", seen.get("hash").getAsString());
        assertContains(seen.get("notes").getAsString(), "Another </script> suspect");
        assertContains(seen.get("strip").getAsString(), "PRIMARY view 0", "stopped", "view 1");
        assertContains(seen.get("steps").getAsString(), "replica2 SuspectPrimary");
        assertFalse(seen.get("verdicts").getAsString().contains("Beyond"));
        assertEquals(Files.readString(scenario), seen.get("text").getAsString());

        var copy = folder.resolve("copy.scenario");
        assertSucceeds("scenario", folder.resolve("stop.html"), "--scenario", copy);
        assertTrue(Files.readString(copy).startsWith(Files.readString(scenario)));
        var other = Files.writeString(folder.resolve("other.html"), "<p>Hello</p>");
        assertContains(run("scenario", other).unwrappedErr(), "the page contains no scenario");
    }

    @Test
    void exportsOmitLocalPaths() throws IOException {
        var model = DoorModel.writeTo(folder.resolve("R&D's secret"));
        Files.writeString(
                model.resolve("Fits.java"),
                DoorModel.CLAIMS + "// See " + model.resolve("notes.txt"));
        var scenario =
                Files.writeString(
                        folder.resolve("old.scenario"),
                        """
                        Old
                        Found by ./ironwright check '/my secret/Door.java' --class-path /secret/a.jar

                        model: %s

                        room0: Enter
                        """
                                .formatted(model));

        for (var extension : List.of("html", "svg", "mmd", "puml")) {
            var text = export("scenario", scenario, "old." + extension);
            assertFalse(text.contains("secret") || text.contains(folder.toString()), text);
        }
    }

    @Test
    void recordedViolationIsNotAttributedToALaterVersion() throws IOException {
        var trace = saveTrace(DoorModel.writeTo(folder));
        DoorModel.weakenClaim(folder);

        assertContains(
                export("trace", trace, "bug.html"),
                ">not checked<",
                "satisfies it in this version");
    }

    @Test
    void onlyASuccessfulProofIsCalledProved() throws IOException {
        run("prove", DoorModel.writeTo(folder), "--save-as", folder.resolve("failed.html"));
        var failed = Files.readString(folder.resolve("failed.html"));
        assertContains(failed, ">violated<");
        assertFalse(failed.contains(">proved<"));

        DoorModel.weakenClaim(folder);
        assertContains(
                export("prove", folder, "proof.html"),
                ">proved<",
                "Trusted",
                "record Fits",
                "Step enter(");
        assertContains(
                run("prove", folder, "--save-as", "a.svg").unwrappedErr(), "ends with .html");
    }

    @Test
    void hiddenFilesAndSolutionsOfALabAreOmitted() throws IOException {
        var handout = DoorModel.writeTo(folder.resolve("handout"));
        Files.move(
                handout.resolve("Fits.java"),
                Files.createDirectory(folder.resolve("hidden")).resolve("Fits.java"));
        Files.writeString(folder.resolve("lab.json"), "{}");
        var trace = saveTrace(folder);

        var page = export("trace", trace, "bug.html");
        assertContains(page, "record Enter", "hidden files", "generated code is omitted");
        assertFalse(page.contains("Step enter("), page);
        assertFalse(page.contains("fits.") || page.contains("count()"), page);

        Files.writeString(
                handout.resolve("Door.java"), "// gap: all\n" + DoorModel.PROTOCOL + "// end\n");
        assertFalse(export("trace", trace, "bug.html").contains("bounds.guests"));
    }

    @Test
    void variantIsMarkedAndCorrectedExceptInALab() throws IOException {
        Files.writeString(
                DoorModel.writeTo(folder).resolve("Door.open.variant"),
                """
                set: guests=1

                - if (self.count >= bounds.guests) return skip("is full");
                """);
        var trace = folder.resolve("bug.itf.json");
        run("check", folder.resolve("Door.java") + ":open", "--trace", trace);
        assertContains(
                export("trace", trace, "bug.html"),
                "rejects the step to state 3: Enter is disabled (is full).",
                "skip(\"is full\");</del>",
                "skipped(\"is full\");</del>");

        Files.writeString(folder.resolve("lab.json"), "{}");
        assertFalse(export("trace", trace, "lab.html").contains("is full"));
    }
}
