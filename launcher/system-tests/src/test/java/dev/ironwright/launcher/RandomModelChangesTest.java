package dev.ironwright.launcher;

import static dev.ironwright.launcher.ModelVersions.assertRejectedWithoutChanges;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.runtime.HostCode;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Stores random values, edits their types at random, and restarts the generated servers. The new
/// model compares each stored value with the one that it constructs itself.
class RandomModelChangesTest {

    /// The value is stored in the state, an inbox, a deferred packet and a queue to a peer.
    @SuppressWarnings("InlineFormatString")
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            import org.jspecify.annotations.Nullable;
            import org.pcollections.*;
            public class Todo implements Protocol<Todo.Bounds> {
                record Bounds() {}
                record Client() {}
                record Node(%s) implements Copyable<Node> {}
                static Node start(Optional<Root> value, Set<String> seen, boolean isOpen, int extra) {
                    return new Node(%s);
                }
                %s
                static Optional<Root> expected() { return Optional.ofNullable(%s); }
                static Node note(Node self, String place, Optional<Root> value) {
                    return self.with(Node::seen, Values.plus(self.seen(), place + "=" + value.equals(expected())));
                }
                public Setup setup(Bounds bounds) {
                    return new Setup()
                        .hosts(Node.class, 2, _ -> Outcome.to(start(Optional.empty(), Set.of(), false, 8)))
                        .hosts(Client.class, 1, _ -> Outcome.to(new Client()))
                        .clients(Client.class, Request.class, Reply.class);
                }
                record Serve() implements Receive<Node, Request> {
                    public Outcome<Node> step(Node self, Packet<Request> in, Local at) {
                        var reply = new Reply(in.message().number(), "");
                        if (in.message().text().equals("open")) {
                            return to(note(self, "state", self.value()).with(Node::isOpen, true)).send(in.source(), reply);
                        }
                        return to(self.with(Node::value, expected())).send(in.source(), reply)
                            .broadcast(at.role(), new Carry(expected())).send(at.self(), new Keep(expected()));
                    }
                }
                record Take() implements Receive<Node, Carry> {
                    public Outcome<Node> step(Node self, Packet<Carry> in, Local at) {
                        if (!self.isOpen() && in.source().equals(at.self())) return skip("is closed");
                        return to(note(self, "packet", in.message().value()));
                    }
                }
                record Read() implements ReadInbox<Node, Keep> {
                    public Outcome<Node> step(Node self, Inbox<Keep> in, Local at) {
                        if (!self.isOpen() || in.isEmpty()) return skip("is closed");
                        return to(note(self, "inbox", in.messages().toList().getFirst().value()));
                    }
                }
            }
            """;

    private final List<String> state =
            new ArrayList<>(List.of("Optional<Root> value", "Set<String> seen", "boolean isOpen"));
    private final List<String> messages =
            new ArrayList<>(
                    List.of(
                            "Request(long number, String text)",
                            "Reply(long number, String text)",
                            "Carry(Optional<Root> value)",
                            "Keep(Optional<Root> value)"));

    @TempDir private Path folder;

    static IntStream moreSeeds() {
        return Seeds.share(2, 42);
    }

    @Tag("integration")
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void valuesAreKeptByNameOrTheDirectoryIsUnchanged(int seed) throws IOException {
        var random = Seeds.random(seed);
        var types = new RandomTypes(random);
        var value = types.value();
        var data = folder.resolve("data");
        var first = compile(types, value.get());
        try (var cluster = new SteppedCluster(data, first, 2)) {
            cluster.start(first, Map.of());
            cluster.stop(1);
            cluster.ask("store");
            cluster.stop();
        }
        types.editCompatibly();
        state.add("int extra");
        messages.add("Extra(int number)");
        Collections.shuffle(state, random);
        Collections.shuffle(messages, random);
        var second = compile(types, value.get());
        try (var cluster = new SteppedCluster(data, second, 2, 8)) {
            cluster.start(second, Map.of());
            cluster.kill();
            cluster.start(second, Map.of());
            cluster.ask("open");
            cluster.run(200);
            assertEquals(
                    List.of("[inbox=true, packet=true, state=true]", "[packet=true]"),
                    cluster.field("seen"));
            assertEquals(List.of("8", "8"), cluster.field("extra"));
            cluster.stop();

            var name = types.editIncompatibly();
            var third = compile(types, "null");
            assertRejectedWithoutChanges(name + " ", data, () -> cluster.start(third, Map.of()));
        }
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("moreSeeds")
    void valuesAreKeptWithMoreSeeds(int seed) throws IOException {
        valuesAreKeptByNameOrTheDirectoryIsUnchanged(seed);
    }

    private HostCode compile(RandomTypes types, String value) throws IOException {
        var components = String.join(", ", state);
        var declarations =
                messages.stream()
                        .map("record %s implements Message {}\n"::formatted)
                        .collect(Collectors.joining());
        var source =
                MODEL.formatted(
                        components,
                        components.replaceAll("[\\w<>]+ ", ""),
                        declarations + types.declarations(),
                        value);
        return ModelVersions.compile(ModelVersions.project(source), folder);
    }
}
