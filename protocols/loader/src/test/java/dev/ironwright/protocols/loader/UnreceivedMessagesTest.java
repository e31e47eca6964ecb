package dev.ironwright.protocols.loader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/// Tests the warning for messages that are sent but never received.
class UnreceivedMessagesTest {

    private static final String CALL =
            """
            public sealed interface Word extends Message {}
            public record Hello(int n) implements Word {}
            public record Call() implements HostAction<Host> {
                public Outcome<Host> step(Host self, Local at) {
                    return to(self).send(at.next(), new Hello(self.n()));
                }
            }
            """;

    private static List<Diagnostic> warnings(String extraMembers) {
        return Loader.compile(List.of(ModelText.with("import java.util.*;", CALL + extraMembers)))
                .warnings();
    }

    @Test
    void unreceivedMessageCausesWarningAtItsDeclaration() {
        var warning = warnings("").getFirst();
        assertTrue(warning.message().contains("Hello is sent but never received"));
        assertTrue(warning.sourceLine().contains("record Hello"), warning.render());
    }

    @Tag("integration")
    @ParameterizedTest
    @ValueSource(
            strings = {
                """
                record Hear() implements Receive<Host, Word> {
                    public Outcome<Host> step(Host self, Packet<Word> in, Local at) { return stay(); }
                }
                """,
                """
                record Hear() implements ReadInbox<Host, Hello> {
                    public Outcome<Host> step(Host self, Inbox<Hello> in, Local at) { return stay(); }
                }
                """,
                """
                record Polite(Packets<Word> all) implements Invariant {
                    public boolean holds() { return all.size() < 9; }
                }
                """,
                """
                record Polite(Packet<Message> one) implements Invariant {
                    public boolean holds() { return !one.message().equals(new Hello(7)); }
                }
                """,
                """
                record Heard(int n) implements Ghost<Heard> {
                    public Heard after(HostStep step) {
                        return step.sent().stream().anyMatch(p -> p.message() instanceof Hello)
                                ? new Heard(1) : this;
                    }
                }
                """
            })
    void messageReadByActionClaimOrGhostCodeCausesNoWarning(String reader) {
        assertEquals(List.of(), warnings(reader));
    }
}
