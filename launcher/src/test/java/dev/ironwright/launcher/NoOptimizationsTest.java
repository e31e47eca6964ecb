package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class NoOptimizationsTest {
    /// Each claim detects the members that one of the rewritings adds.
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            public class Mirror implements Protocol<Mirror.Bounds> {
                record Bounds() {}
                record Host(int n) {}
                interface Sums {
                    static int below(int n) { return java.util.stream.IntStream.range(0, n).sum(); }
                }
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Host.class, 1, at -> Outcome.to(new Host(0))).mayStop();
                }
                record Stay() implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) { return to(self); }
                }
                record PlainRecord(At<Host> host) implements Invariant {
                    public boolean holds() { return Host.class.getDeclaredFields().length == 1 + host.state().n; }
                }
                record PlainStream(At<Host> host) implements Invariant {
                    public boolean holds() { return Sums.class.getDeclaredMethods().length == 1 + host.state().n; }
                }
            }
            """;

    @ParameterizedTest
    @ValueSource(strings = {"PlainRecord", "PlainStream"})
    void optionDisablesTheRewriting(String claim, @TempDir Path folder) throws IOException {
        var model = Files.writeString(folder.resolve("Mirror.java"), MODEL).toString();
        var plain = Run.of("check", model, "--property", claim, "--no-optimizations");
        assertEquals(0, plain.exit(), plain.out() + plain.err());
        var rewritten = Run.of("check", model, "--property", claim);
        assertEquals(12, rewritten.exit(), rewritten.out() + rewritten.err());
    }
}
