package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Checks a model that uses the manual's idioms for `UNION`, permutations and fairness.
@Tag("integration")
class TlaIdiomsTest {

    private static final String UNION = "S.stream().reduce(Set.of(), Values::union)";
    private static final String PERMUTATIONS = "List.copyOf(Collections2.permutations(S))";
    private static final String FAIRNESS =
            "setup = setup.weaklyFairWhen(Serve.class, (action, _) -> action.client() == client);";

    private static final String MODEL =
            """
            import static dev.ironwright.protocols.Values.*;
            import com.google.common.collect.Collections2;
            import dev.ironwright.protocols.*;
            import java.util.*;

            public class Turns implements Protocol<Turns.Bounds> {
                record Bounds(@Default("1,2,3") List<Integer> clients, @Default("true") boolean fairToEach) {}
                record Server(List<Integer> order, int served) implements Copyable<Server> {}
                record Groups(Set<Set<Integer>> groups) implements Message {}
                public Setup setup(Bounds bounds) {
                    var groups = new Groups(Set.of(Set.of(1, 2), Set.of(2, 3)));
                    var setup = new Setup()
                            .hosts(Server.class, 1, at -> Outcome.to(new Server(List.of(), 1)).send(at.self(), groups))
                            .fairDelivery()
                            .weaklyFair(Serve.class);
                    for (int client : bounds.clients()) {
                        if (bounds.fairToEach) %s
                    }
                    return setup;
                }
                static Set<Integer> members(Set<Set<Integer>> S) { return %s; }
                record Schedule() implements Receive<Server, Groups> {
                    public Outcome<Server> step(Server self, Packet<Groups> in, Local at) {
                        var S = members(in.message().groups);
                        return oneOf(map(%s, order -> to(self.with(Server::order, order))));
                    }
                }
                record Serve(int client) implements HostAction<Server> {
                    public Outcome<Server> step(Server self, Local at) {
                        return to(self.with(Server::served, client));
                    }
                }
                record IsServed(At<Server> server, int client) implements AlwaysEventually {
                    public boolean holds() { return server.state().served == client; }
                }
            }
            """
                    .formatted(FAIRNESS, UNION, PERMUTATIONS);

    @TempDir private Path folder;

    private String modelFile() throws IOException {
        return Files.writeString(folder.resolve("Turns.java"), MODEL).toString();
    }

    @Test
    void documentedIdiomsReachEveryPermutationAndServeEveryClient() throws IOException {
        var manual =
                Files.readString(Path.of("../docs/tla.md"))
                        + Files.readString(Path.of("../docs/language.md"));
        List.of(UNION, PERMUTATIONS, FAIRNESS)
                .forEach(idiom -> assertTrue(manual.contains(idiom), idiom));

        var run = Run.of("check", modelFile(), "--format", "json");

        assertEquals(0, run.exit(), run::toString);
        // The empty order and six permutations, for each client served last.
        assertEquals(7 * 3, run.json().get("distinctStates").getAsInt());
    }

    @Test
    void counterexampleUnderPlainFairnessWritesPacketsAsTracesDo() throws IOException {
        var run = Run.of("check", modelFile(), "--set", "fairToEach=false");

        assertEquals(13, run.exit(), run::toString);
        assertTrue(
                run.out()
                        .replaceAll("\\s+", " ")
                        .contains(
                                "fair delivery of server0→server0 Groups[groups={{1, 2}, {2, 3}}]"),
                run::toString);
    }
}
