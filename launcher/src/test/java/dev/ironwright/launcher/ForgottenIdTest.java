package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

@Tag("extended")
class ForgottenIdTest {
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            import java.util.Set;
            public class Club implements Protocol<Club.Bounds> {
                record Bounds(@Default("2") int members) {}
                record Member(Set<HostId> known) {}
                public Setup setup(Bounds bounds) {
                    return new Setup().mayStop()
                            .hosts(Member.class, bounds.members, _ -> Outcome.to(new Member(Set.of())));
                }
                record Enrol() implements HostAction<Member> {
                    public Outcome<Member> step(Member self, Local at) {
                        return to(new Member(Values.plus(self.known, at.self())));
                    }
                }
                record Unknown(At<Member> member) implements Invariant {
                    public boolean holds() { return !member.state().known.contains(member); }
                }
            }
            """;

    @TempDir private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"check", "prove", "simulate"})
    void mismatchInAClaimPutsTheVerdictInDoubt(String command) throws IOException {
        var run = Run.of(command, write(MODEL));
        var text = (run.out() + run.err()).replaceAll("\\s+", " ");
        assertEquals(78, run.exit(), text);
        assertTrue(text.contains("Club.java:16") && text.contains("Add .id() to the host"), text);
    }

    @Test
    void mismatchInAnActionPutsAnExportInDoubt() throws IOException {
        var model =
                MODEL.replace("contains(member)", "contains(member.id())")
                        .replace("return to(", "return !at.self().equals(at) ? to(self) : to(");
        var run = Run.of("generate", write(model), "--out", folder + "/out");
        assertEquals(78, run.exit(), run.out() + run.err());
    }

    @Test
    void storedScenarioOfTheModelStillReplays() throws IOException {
        var _ = write(MODEL);
        var scenario =
                Files.writeString(
                        folder.resolve("a.scenario"),
                        "enrol\n\nmodel: Club.java\n\nmember0: Enrol\n");
        var run = Run.of("scenario", scenario.toString());
        assertEquals(0, run.exit(), run.out() + run.err());
    }

    private String write(String model) throws IOException {
        return Files.writeString(folder.resolve("Club.java"), model).toString();
    }
}
