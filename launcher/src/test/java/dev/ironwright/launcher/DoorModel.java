package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/// A model in two files, with markup in its comments and values.
final class DoorModel {

    static final String MARKUP = "</pre></script><img src=x onerror=alert(1)><!-- {{code}} $1";

    static final String PROTOCOL =
            """
            import dev.ironwright.protocols.*;
            /// Counts guests. %1$s
            public class Door implements Protocol<Door.Bounds> {
                record Bounds(@Default("2") @Range(min = 0) int guests) {}
                record Room(int count) {}
                record Hello(String text) implements Message {}
                public Setup setup(Bounds bounds) {
                    return new Setup().mayStop().weaklyFair(Enter.class).hosts(Room.class, 1, _ -> Outcome.to(new Room(0)));
                }
                record Enter(Bounds bounds) implements HostAction<Room> {
                    public Outcome<Room> step(Room self, Local at) {
                        if (self.count >= bounds.guests) return skip("is full");
                        return to(new Room(self.count + 1)).send(at.self(), new Hello("%1$s"));
                    }
                }
                record Hear() implements Receive<Room, Hello> {
                    public Outcome<Room> step(Room self, Packet<Hello> in, Local at) { return to(self); }
                }
            }
            """
                    .formatted(MARKUP);

    static final String CLAIMS =
            """
            import dev.ironwright.protocols.*;
            /// The `count` fits. %s
            record Fits(At<Door.Room> room) implements Invariant {
                public boolean holds() {
                    return room.state().count() < 2;
                }
            }
            """
                    .formatted(MARKUP);

    private DoorModel() {}

    static Path writeTo(Path folder) throws IOException {
        Files.createDirectories(folder);
        Files.writeString(folder.resolve("Door.java"), PROTOCOL);
        Files.writeString(folder.resolve("Fits.java"), CLAIMS);
        return folder;
    }

    static void weakenClaim(Path folder) throws IOException {
        Files.writeString(folder.resolve("Fits.java"), CLAIMS.replace("< 2", ">= 0"));
    }

    static Run run(Object... arguments) {
        return Run.of(Arrays.stream(arguments).map(Object::toString).toArray(String[]::new));
    }

    static void assertSucceeds(Object... arguments) {
        var run = run(arguments);
        assertEquals(0, run.exit(), run::toString);
    }
}
