package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.claims.ProofResult;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Takes a protocol from an empty file to an exported proof, with only keys and clicks.
@Tag("integration")
class AuthoringWindowTest {
    private static final String EDITOR = ".source .styled-text-area";

    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;

            public final class Mirror implements Protocol<Mirror.Bounds> {
                record Bounds(@Default("2") int writes) {}
                record Primary(int version, int acked) {}
                record Backup(int version) {}
                record Copy(int version) implements Message {}
                record Ack(int version) implements Message {}

                public Setup setup(Bounds bounds) {
                    return new Setup()
                            .mayStop()
                            .hosts(Primary.class, 1, _ -> Outcome.to(new Primary(0, 0)))
                            .hosts(Backup.class, 1, _ -> Outcome.to(new Backup(0)));
                }

                record Write(Bounds bounds) implements HostAction<Primary> {
                    public Outcome<Primary> step(Primary self, Local at) {
                        if (self.version >= bounds.writes()) return skip("is done");
                        var next = new Primary(self.version + 1, self.acked);
                        return to(next).send(at.host(Backup.class), new Copy(next.version));
                    }
                }

                record Store() implements Receive<Backup, Copy> {
                    public Outcome<Backup> step(Backup self, Packet<Copy> in, Local at) {
                        int version = in.message().version();
                        return to(new Backup(version)).send(at.host(Primary.class), new Ack(version));
                    }
                }

                record Confirm() implements Receive<Primary, Ack> {
                    public Outcome<Primary> step(Primary self, Packet<Ack> in, Local at) {
                        return to(new Primary(self.version, in.message().version()));
                    }
                }
            }
            """;

    private static final String CLAIM =
            """
            /// The backup has every acknowledged write.
            record Durable(At<Mirror.Primary> primary, At<Mirror.Backup> backup) implements Invariant {
                public boolean holds() {
                    return primary.state().acked() <= backup.state().version();
                }
            }
            """;

    @TempDir private Path folder;
    private final OpenWindow window = new OpenWindow(Theme.LIGHT, 1366, 768);

    @AfterEach
    void closeWindow() {
        window.close();
    }

    @Test
    void typedModelIsCheckedFixedProvedAndExported() throws IOException {
        typeBothFiles();
        findBug();
        fixBug();
        completeProof();
        exportPage();
    }

    private void typeBothFiles() {
        window.chooseFiles(folder.resolve("mirror"));
        window.press(KeyCode.CONTROL, KeyCode.N);
        window.click("#answer-4");
        window.awaitFocus(EDITOR);
        window.press(KeyCode.CONTROL, KeyCode.A);
        window.press(KeyCode.DELETE);
        window.typeKeys(MODEL.replaceAll("(?m)^ +", ""));
        window.press(KeyCode.CONTROL, KeyCode.SHIFT, KeyCode.N);
        window.typeKeys("Claims\n");
        window.until("the new file", () -> !window.text().contains("class Mirror"));
        window.awaitFocus(EDITOR);
        window.typeKeys(CLAIM);
    }

    private void findBug() throws IOException {
        window.press(KeyCode.F5);
        awaitLabel(".banner-headline", "Durable");
        WindowTest.awaitValues(window);
        window.screenshot("authoring-bug");
        assertEquals(MODEL, Files.readString(folder.resolve("mirror/Mirror.java")));
        assertTrue(Files.readString(folder.resolve("mirror/Claims.java")).endsWith(CLAIM));

        window.press(KeyCode.CONTROL, KeyCode.DIGIT1);
        window.typeKeys("// A comment fixes nothing.\n");
        window.press(KeyCode.CONTROL, KeyCode.S);
        awaitLabel(".counterexample-status", "still violates Durable");
    }

    private void fixBug() {
        window.press(KeyCode.CONTROL, KeyCode.PAGE_DOWN);
        window.press(KeyCode.CONTROL, KeyCode.G);
        window.typeKeys(MODEL.substring(0, MODEL.indexOf("int version =")).lines().count() + "\n");
        window.press(KeyCode.END);
        window.typeKeys("\nif (version < self.version) return skip(\"is stale\");");
        window.press(KeyCode.CONTROL, KeyCode.S);
        awaitLabel(".counterexample-status", ": is stale");
        assertFalse(Fx.call(() -> window.shows(".banner-good")));

        window.press(KeyCode.F5);
        window.until("the verdict", () -> window.shows(".banner-good"));
        assertTrue(Fx.call(() -> window.holdsFocus(EDITOR)));
        window.screenshot("authoring-fixed");
    }

    private void completeProof() throws IOException {
        window.press(KeyCode.CONTROL, KeyCode.DIGIT5);
        ProofWindowTest.awaitLemmas(window);
        ProofWindowTest.disableLemmaSearch(window);
        assertFalse(prove().isProved());
        awaitLabel(".claims-table .label", "broken by Confirm");
        window.screenshot("authoring-failed-proof");
        assertFalse(Fx.call(() -> window.shows(".banner-good")));

        window.click(".insert-lemma");
        window.until("the insertion", () -> window.shows(".inserted-lemma"));
        assertTrue(prove().isProved());
        assertTrue(Files.readString(folder.resolve("mirror/Mirror.java")).contains("@ProofOnly"));
        window.screenshot("authoring-proved");
    }

    private ProofResult prove() {
        var earlier = Fx.call(window.model().claims().proof().resultProperty()::get);
        window.await(window.model().claimActions().canCheck(), it -> it);
        window.click("#prove-claims");
        return ProofWindowTest.awaitResult(window, it -> !earlier.equals(Optional.of(it)));
    }

    private void exportPage() throws IOException {
        var file = folder.resolve("mirror.html");
        window.chooseFiles(file);
        window.click("#export-proof");
        window.until("the page", () -> Files.exists(file));
        var page = Files.readString(file);
        for (var text : List.of(">proved<", "id=\"proof\"", "is stale", "acknowledged write")) {
            assertTrue(page.contains(text), text);
        }
        assertFalse(page.contains(folder.toString()));
    }

    private void awaitLabel(String selector, String text) {
        window.until(
                text,
                () ->
                        window.all(selector).stream()
                                .anyMatch(label -> ((Labeled) label).getText().contains(text)));
    }
}
