package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.generator.GeneratedProject;
import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.protocols.generator.Generator;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Servers accept the messages that a conversation forwards, but not those of their peers.
@Tag("extended")
class ForwardedRequestsTest {

    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            public final class Entry implements Protocol<Entry.Bounds> {
                record Bounds(@Default("2") int gates) {}
                record Gate(int admitted) {}
                record Guest(Optional<Note> kept) implements Copyable<Guest> {}
                public sealed interface Note extends Message {}
                record Apply() implements Note {}
                record Pass() implements Note {}
                record Offer(Pass pass) implements Note { void use(Visit visit) { visit.post(pass); } }
                record Welcome() implements Note {}
                record Reset() implements Note {}
                record Letter(Body body) implements Note {}
                sealed interface Body {}
                record Hello() implements Body {}
                record Stamp() implements Body {}
                record Order() implements Body {}
                record Box(Note note) implements Copyable<Box> {}
                public Setup setup(Bounds bounds) {
                    return new Setup()
                            .hosts(Gate.class, bounds.gates(), _ -> Outcome.to(new Gate(0)))
                            .hosts(Guest.class, 1, at -> Outcome.to(new Guest(Optional.empty()))
                                    .send(at.hosts(Gate.class).getFirst(), new Apply()))
                            .programs(Visit.class, Guest.class)
                            .mayStop();
                }
                public static final class Visit implements Conversation<Note> {
                    private final HostId self;
                    private final List<HostId> gates;
                    private final List<Note> notes = new ArrayList<>();
                    private List<Packet<Note>> pending = List.of();
                    public Visit(HostId self, List<HostId> gates) {
                        this.self = self;
                        this.gates = gates;
                    }
                    private void post(Note note) {
                        pending = List.of(new Packet<>(self, gates.getLast(), note));
                    }
                    public List<Packet<Note>> ask(String text) {
                        post(new Apply());
                        return pending;
                    }
                    public List<Packet<Note>> askAgain() { return pending; }
                    public Heard<Note> hear(HostId source, Note heard) {
                        if (heard instanceof Welcome) return new Heard<>(List.of(), Optional.of("in"));
                        %s
                        return new Heard<>(pending, Optional.empty());
                    }
                }
                record Issue() implements Receive<Gate, Apply> {
                    public Outcome<Gate> step(Gate self, Packet<Apply> in, Local at) {
                        return to(self).send(in.source(), new Pass());
                    }
                }
                record Show() implements Receive<Guest, Pass> {
                    public Outcome<Guest> step(Guest self, Packet<Pass> in, Local at) {
                        var next = self.with(Guest::kept, Optional.of(in.message()));
                        return to(next).send(in.source(), %s);
                    }
                }
                record Admit() implements Receive<Gate, Pass> {
                    public Outcome<Gate> step(Gate self, Packet<Pass> in, Local at) {
                        return to(new Gate(1)).send(in.source(), new Welcome());
                    }
                }
            }
            """;

    @TempDir private Path folder;

    private static GeneratedProject generate(String conversationCode, String modelledMessage) {
        var source =
                new SourceFile("Entry.java", MODEL.formatted(conversationCode, modelledMessage));
        return Generator.generate(Loader.compile(List.of(source)));
    }

    @Test
    void forwardedMessageIsAnswered() throws IOException {
        var project = generate("post(heard);", "in.message()");
        var code = GeneratedServers.compile(project, folder.resolve("classes")).code();
        try (var cluster = new SteppedCluster(folder.resolve("data"), code, 2)) {
            cluster.start(code, Map.of());
            assertEquals("in", cluster.ask("enter"));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Apply Pass | new Pass()            | post(heard);
                    Apply Pass | self.kept.orElse(new Apply()) | notes.add(heard); notes.forEach(this::post);
                    Apply Pass | in.message()          | Optional.of(heard).ifPresent(it -> post(it));
                    Apply Pass | in.message()          | post(new Box(new Apply()).with(Box::note, heard).note());
                    Apply Pass | new Apply()           | for (var it : new Note[] {heard}) post((Pass) it);
                    Apply Pass | new Apply()           | if (heard instanceof Offer offer) offer.use(this);
                    Apply Pass | new Apply()           | post(switch (heard) { case Offer(var it) -> it; default -> new Apply(); });
                    Apply      | in.message()          | notes.add(heard); post(heard.equals(new Apply()) ? new Apply() : pending.getFirst().message());
                    Apply Hello Letter Stamp | new Apply() | post(new Letter(heard instanceof Letter(Stamp it) ? it : new Hello()));
                    Apply Hello Letter Stamp | new Letter(new Stamp()) | post(heard instanceof Letter it ? it : new Letter(new Hello()));
                    """)
    void filterNamesOnlyWhatTheClientCreatesOrForwards(
            String expected, String modelledMessage, String conversationCode) {
        var adapter =
                generate(conversationCode, modelledMessage)
                        .file("src/main/java/entry/RunningGate.java")
                        .orElseThrow()
                        .text();
        int start = adapter.indexOf("isRequest");
        var filter = adapter.substring(start, adapter.indexOf('}', start));
        var names =
                Pattern.compile("instanceof\\s+(\\w+)")
                        .matcher(filter)
                        .results()
                        .map(it -> it.group(1));
        assertEquals(expected, String.join(" ", names.sorted().toList()));
    }

    @Test
    void exploredPacketThatServersRejectIsReported() throws IOException {
        var file =
                Files.writeString(
                        folder.resolve("Entry.java"), MODEL.formatted("", "in.message()"));
        var run =
                Run.of(
                        "generate",
                        file.toString(),
                        "--out",
                        folder + "/export",
                        "--format=json",
                        "--accept=tested-code");
        assertEquals(0, run.exit(), run::toString);
        var warnings = run.json().get("warnings").toString();
        assertTrue(warnings.contains("clients send Pass[], which servers reject"), warnings);
        assertFalse(warnings.contains("Apply[]"), warnings);
    }
}
