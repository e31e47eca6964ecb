package dev.ironwright.invariants.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.Mentions;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.protocols.loader.ExactArithmetic;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.PortableInstance;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import javax.tools.ToolProvider;

/// Compares models that use `Copyable.with` with the same models using handwritten copy methods.
@Tag("integration")
class CopyableAgreementTest {

    /// The hosts collect numbers in either order, which no code observes.
    private static final String HANDWRITTEN =
            """
            import com.google.common.collect.*;
            import dev.ironwright.protocols.*;

            public class Copies implements Protocol<Copies.Bounds> {
                record Bounds() {}
                record Ping() implements Message {}
                record Node(int count, long pings, int first, ImmutableSet<Integer> seen) {
                    Node with_count(int count) { return new Node(count, pings, first, seen); }
                    Node with_pings(long pings) { return new Node(count, pings, first, seen); }
                    Node with_seen(ImmutableSet<Integer> seen) { return new Node(count, pings, first, seen); }
                    // Constructor
                }
                public Setup setup(Bounds bounds) {
                    return new Setup()
                            .hosts(Node.class, 2, at -> Outcome.to(new Node(0, 0, 0, ImmutableSet.of())))
                            .symmetric(Node.class)
                            .mayStop();
                }
                record Collect(boolean reversed) implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) {
                        if (self.count > 0) return skip("has collected");
                        var numbers = reversed ? ImmutableSet.of(2, 1) : ImmutableSet.of(1, 2);
                        return to(self.with_seen(numbers).with_count(1));
                    }
                }
                record Count() implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) {
                        if (self.count == 0 || self.count == 6) return skip("does not count");
                        var move = to(self.with_count(self.count > 3 ? 6 : self.count + 1));
                        for (var host : at.hosts()) {
                            if (self.count == 2) move = move.send(host, new Ping());
                        }
                        return move;
                    }
                }
                record Take() implements Receive<Node, Ping> {
                    public Outcome<Node> step(Node self, Packet<Ping> in, Local at) {
                        return to(self.with_pings(self.pings == 0 ? 1 : 2));
                    }
                }
                record FirstIsSmall(At<Node> host) implements Invariant {
                    public boolean holds() { return host.state().first < 2; }
                }
            }
            """;

    private static final Plan PLAN = Plan.DEFAULT.withWorkers(1);

    @TempDir Path folder;

    @Test
    void countsAreEqualUnderEachSearchAndReduction() throws IOException, ClassNotFoundException {
        var handwritten = load(HANDWRITTEN);
        var source = usingWith(HANDWRITTEN);
        var copyable = load(source);
        var plans =
                List.of(
                        PLAN,
                        PLAN.withWorkers(2),
                        PLAN.withOptimizations(Optimizations.DIRECT),
                        PLAN.withOptimizations(Optimizations.OFF),
                        PLAN.withSymmetry(Plan.Symmetry.ON),
                        PLAN.withPartialOrder(Plan.PartialOrder.ON));
        for (var plan : plans) {
            assertEquals(
                    countStates(handwritten, plan), countStates(copyable, plan), plan::toString);
        }
        long mergedStates = countStates(copyable, PLAN);
        assertTrue(mergedStates < countStates(copyable, PLAN.withOptimizations(Optimizations.OFF)));
        assertEquals(Mentions.unmentioned(handwritten), Mentions.unmentioned(copyable));
        assertEquals(mergedStates, countStates(PortableInstance.of(copyable).instance(), PLAN));
        assertTrue(SymbolicAgreement.assertAgreement(copyable, PLAN, Long.MAX_VALUE).isPresent());

        // The build rewrites the built-in protocols in their folder, possibly more than once.
        compileWithJavac(source);
        ExactArithmetic.main(new String[] {folder.toString(), folder.toString()});
        try (var loader = folderLoader()) {
            assertEquals(mergedStates, countStates(instanceOf(loader), PLAN));
        }
    }

    @Test
    void orderThatOnlyTheConstructorObservesIsFoundWithAndWithoutRewriting()
            throws IOException, ClassNotFoundException {
        var source =
                usingWith(HANDWRITTEN)
                        .replace(
                                "// Constructor",
                                "Node { if (count == 6) first = seen.iterator().next(); }")
                        .replace(
                                "self.with(Node::seen, numbers).with(Node::count, 1)",
                                "new Node(1, self.pings, 0, numbers)");
        assertInstanceOf(Verdict.Violated.class, Agreement.check(load(source), PLAN).verdict());

        compileWithJavac(source);
        try (var loader = folderLoader()) {
            assertInstanceOf(
                    Verdict.Violated.class, Agreement.check(instanceOf(loader), PLAN).verdict());
        }
    }

    private static String usingWith(String source) {
        return source.replaceAll(" *Node with_.*\n", "")
                .replaceAll("with_(\\w+)\\(", "with(Node::$1, ")
                .replace("> seen) {", "> seen) implements Copyable<Node> {");
    }

    private static long countStates(Instance instance, Plan plan) {
        var report = Agreement.check(instance, plan);
        assertEquals("holds", report.verdict().label(), report.verdict()::toString);
        return report.census().distinct();
    }

    private static Instance load(String source) {
        return Loader.compile(List.of(new SourceFile("Copies.java", source)))
                .model()
                .within(Map.of(), Optional.empty());
    }

    private void compileWithJavac(String source) throws IOException {
        var file = Files.writeString(folder.resolve("Copies.java"), source);
        assertEquals(
                0,
                ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", file.toString()));
    }

    private URLClassLoader folderLoader() throws IOException {
        return new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader());
    }

    private static Instance instanceOf(ClassLoader loader) throws ClassNotFoundException {
        return Model.of(loader.loadClass("Copies")).within(Map.of(), Optional.empty());
    }
}
