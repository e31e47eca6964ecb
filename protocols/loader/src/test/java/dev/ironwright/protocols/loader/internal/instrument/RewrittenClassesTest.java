package dev.ironwright.protocols.loader.internal.instrument;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.cache.Cache;

import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.loader.MemoryCompiler;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.internal.instrument.RewrittenClasses.Stage;
import dev.ironwright.protocols.loader.internal.source.ClassPath;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/// Compares class files that earlier loads rewrote with those that a load rewrites itself.
class RewrittenClassesTest {

    private static final String USER = "Nest$User";
    private static final Map<String, byte[]> FIRST =
            compile("int first, int second", "record Kind() {}", "");
    private static final Map<String, byte[]> SECOND =
            compile("int first, long other", "enum Kind {}", ".filter(x -> x < 9)");

    /// `User` is the same in both versions, but each stage of it depends on another class.
    private static Map<String, byte[]> compile(String components, String kind, String stream) {
        var text =
                """
                import dev.ironwright.protocols.Copyable;
                import java.util.List;
                import java.util.stream.Stream;
                class Nest {
                  static class User {
                    Pair reset(Pair pair) { return pair.with(Pair::first, 0); }
                    boolean same(Kind a, Kind b) { return a == b; }
                    long count(Bag bag) { return bag.some().filter(x -> x > 0).count(); }
                  }
                  record Pair(%s) implements Copyable<Pair> {}
                  record Bag(List<Integer> all) {
                    Stream<Integer> some() { return all.stream().map(x -> x + 1)%s; }
                  }
                }
                %s
                """
                        .formatted(components, stream, kind);
        var result =
                new MemoryCompiler(
                                List.of("-proc:none", "-g"),
                                ClassPath.modelLibraries(),
                                MemoryCompiler.Names.ANY)
                        .compile(List.of(new SourceFile("Nest.java", text)));
        assertTrue(result.succeeded(), result.messages()::toString);
        return result.classes();
    }

    private record Load(
            Map<String, byte[]> classes, Map<String, byte[]> library, Set<String> unchecked) {

        static Load of(Random random) {
            var load = new Load(new HashMap<>(), new HashMap<>(), new HashSet<>());
            for (var name : new TreeSet<>(FIRST.keySet())) {
                int kind = name.equals(USER) ? 2 : random.nextInt(5);
                var classFile = (random.nextBoolean() ? FIRST : SECOND).get(name);
                (kind == 0 ? load.library : load.classes).put(name, classFile.clone());
                if (kind == 1) {
                    load.unchecked.add(name);
                }
            }
            return load;
        }

        RewrittenClasses rewrite(Cache<RewrittenClasses.Key, RewrittenClasses.Result> cache) {
            return new RewrittenClasses(
                    classes,
                    name -> !unchecked.contains(name),
                    name ->
                            Optional.ofNullable(library.get(name))
                                    .or(() -> ClassFiles.read(Load.class.getClassLoader(), name)),
                    cache);
        }
    }

    @Test
    void reusedClassesEqualRewrittenOnes() {
        assertArrayEquals(FIRST.get(USER), SECOND.get(USER));
        var random = Seeds.random(1);
        var cache = RewrittenClasses.newCache();
        var userVersions = new HashMap<Stage, Set<String>>();
        for (int i = 0; i < 100; i++) {
            var load = Load.of(random);
            var reused = load.rewrite(cache);
            var fresh = load.rewrite(RewrittenClasses.newCache());
            for (var stage : Stage.values()) {
                for (var name : load.classes.keySet()) {
                    assertArrayEquals(
                            fresh.get(stage, name), reused.get(stage, name), stage + " " + name);
                }
                userVersions
                        .computeIfAbsent(stage, _ -> new HashSet<>())
                        .add(Arrays.toString(fresh.get(stage, USER)));
            }
        }
        var counts = Arrays.stream(Stage.values()).map(it -> userVersions.get(it).size()).toList();
        assertEquals(
                List.copyOf(new TreeSet<>(counts)), counts, "each stage depends on another class");
    }

    @Test
    void unchangedClassIsNotRewrittenAgain() {
        var cache = RewrittenClasses.newCache();
        var edited = new HashMap<>(FIRST);
        edited.put("Kind", SECOND.get("Kind"));
        assertSame(
                new Load(FIRST, Map.of(), Set.of()).rewrite(cache).get(Stage.OPTIMIZED, "Nest$Bag"),
                new Load(edited, Map.of(), Set.of())
                        .rewrite(cache)
                        .get(Stage.OPTIMIZED, "Nest$Bag"));
    }
}
