package dev.ironwright.runtime.internal.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

import javax.tools.ToolProvider;

@Isolated
class NondeterministicCallsTest {
    @TempDir private Path folder;

    private URLClassLoader serverWithMachine(String reply) throws IOException {
        return serverWith(
                "class Shop implements Machine { public Object apply(String s) { return %s; } }"
                        .formatted(reply));
    }

    private URLClassLoader serverWith(String machines) throws IOException {
        var source =
                """
                package shop;
                import java.util.*;
                import java.util.stream.*;
                class Server { Object machine = ServiceLoader.load(Machine.class); }
                interface Machine { Object apply(String s); }
                MACHINES
                """;
        var file =
                Files.writeString(
                        folder.resolve("Server.java"), source.replace("MACHINES", machines));
        assertEquals(
                0,
                ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                folder.toString(),
                                "-d",
                                folder.toString(),
                                file.toString()));
        Files.writeString(
                Files.createDirectories(folder.resolve("META-INF/services"))
                        .resolve("shop.Machine"),
                "shop.Shop");
        return new URLClassLoader(new URL[] {folder.toUri().toURL()});
    }

    private static List<String> warningsAtStart(ClassLoader loader, boolean hasData)
            throws ClassNotFoundException {
        var warnings = new ArrayList<String>();
        NondeterministicCalls.check(
                loader.loadClass("shop.Server"),
                hasData,
                StandardCharsets.ISO_8859_1,
                warnings::add);
        return warnings;
    }

    @Test
    void numberIsNotMistakenForAClassWithTheNameOfItsDescriptor() throws Exception {
        var file = Files.writeString(folder.resolve("I.java"), "class I {} class J {}");
        assertEquals(
                0,
                ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", file.toString()));
        try (var loader = serverWithMachine("s + s.length() + (long) s.length()")) {
            assertEquals(List.of(), warningsAtStart(loader, true));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    s.toLowerCase()                          | Locale.ROOT
                    Optional.of(s).map(String::getBytes)     | StandardCharsets.UTF_8
                    java.time.ZoneId.systemDefault()         | ZoneOffset.UTC
                    String.format("%.2f", 1.0)               | Locale.ROOT
                    System.nanoTime()                        | into the command
                    Set.of(s, "a").iterator()                | sorted collection
                    String.format(Locale.ROOT, "%s%n", s)    | line separator
                    """)
    void machineThatDependsOnTheProcessStartsOnlyOnItsStoredData(String reply, String remedy)
            throws Exception {
        try (var loader = serverWithMachine(reply)) {
            var error =
                    assertThrows(
                            IllegalArgumentException.class, () -> warningsAtStart(loader, false));
            assertTrue(
                    error.getMessage().startsWith("Shop.apply calls")
                            && error.getMessage().contains(remedy),
                    error::getMessage);
            assertEquals(List.of(error.getMessage()), warningsAtStart(loader, true));
        }
    }

    @Test
    void defaultCharsetIsAllowedWhereItIsUtf8() throws Exception {
        try (var loader = serverWithMachine("new String(s.getBytes())")) {
            var warnings = new ArrayList<String>();
            NondeterministicCalls.check(
                    loader.loadClass("shop.Server"), false, StandardCharsets.UTF_8, warnings::add);
            assertEquals(List.of(), warnings);
        }
    }

    private static final String DECLARATIONS =
            """
            enum Color { RED, GREEN }
            record Pixel(Color color) {}
            record Tags(Set<String> names) { Tags { names = Set.copyOf(names); } }
            record Order(long at) { Order() { this(System.currentTimeMillis()); } }
            class Plain {}
            class Shop implements Machine {
                static final long STARTED = System.nanoTime();
                static final Random RANDOM = new Random();
                static final Set<String> SET = Set.of("a", "b");
                static final Map<String, Integer> MAP = Map.of("a", 1, "b", 2);
                static final Map<String, Set<String>> NESTED = Map.of("a", Set.of("x", "y"));
                static final List<String> LISTED = List.copyOf(SET);
                static final List<Color> COLORS = List.of(Color.values());
                final Map<String, Long> state = new HashMap<>();
                static Collection<String> same(Collection<String> it) { return it; }
                public String save() { return state + " " + SET; }
                public Object apply(String s) { CALLS return s; }
            """;

    /// Compiles one method for each line of statements, and returns the lines that are rejected.
    private List<String> rejectedAmong(List<String> lines) throws Exception {
        var calls = new StringBuilder();
        var methods = new StringBuilder();
        for (int i = 0; i < lines.size(); i++) {
            calls.append("line" + i + "(s);");
            methods.append("Object line" + i + "(String s) { " + lines.get(i) + " }\n");
        }
        try (var loader = serverWith(DECLARATIONS.replace("CALLS", calls) + methods + "}")) {
            var rejected = new ArrayList<String>();
            for (var warning : warningsAtStart(loader, true)) {
                var line = Pattern.compile("Shop\\.(lambda\\$)?line(\\d+)").matcher(warning);
                rejected.add(
                        line.lookingAt() ? lines.get(Integer.parseInt(line.group(2))) : warning);
            }
            return rejected;
        }
    }

    @Test
    void codeThatDependsOnTheProcessIsRejected() throws Exception {
        var lines =
                """
                return java.time.Instant.now();
                return UUID.randomUUID();
                return System.getenv("ZONE");
                return List.of(s).parallelStream().findAny();
                return Color.RED.hashCode();
                return new Pixel(Color.RED).hashCode();
                return Objects.hash(s, Color.valueOf(s));
                return COLORS.hashCode();
                return s + new Plain();
                return "%s %s".formatted(s, new int[1]);
                for (var it : SET) { return it; } return s;
                return Collections.min(SET, Comparator.comparing(String::length));
                return SET.stream().sorted(Comparator.comparing(String::length)).toList();
                return MAP.keySet().stream().map(String::trim).findFirst();
                MAP.forEach((k, v) -> state.put(s, (long) v)); return s;
                return "one of " + SET;
                return "%s".formatted(MAP);
                return s + new Tags(new TreeSet<>());
                return new Tags(new TreeSet<>()).names().iterator();
                return same(SET).toArray();
                return String.join(",", new HashSet<>(SET));
                return new ArrayList<>(NESTED.get(s));
                return Optional.of(SET).map(it -> it.iterator());
                return Stream.of(s).flatMap(it -> SET.stream()).toList();
                return Stream.of(s).collect(Collectors.toUnmodifiableSet()).iterator();
                return SET.stream().collect(Collectors.joining());
                return SET.stream().collect(Collectors.toCollection(LinkedHashSet::new));
                var all = new LinkedHashSet<String>(); all.addAll(SET); return all;
                var all = new HashSet<String>(); all.addAll(SET); return all.iterator();
                var all = new HashMap<Color, String>(); all.put(Color.RED, s); return all.values().iterator();
                var all = new HashSet<Pixel>(); all.add(new Pixel(null)); return all.iterator();
                return new HashSet<>(COLORS).iterator();
                return COLORS.stream().collect(Collectors.toSet()).iterator();
                return Stream.of(s).collect(Collectors.groupingBy(Color::valueOf)).keySet().iterator();
                Collection<String> all = List.of(); try { all = SET; s.length(); } catch (Error e) { return all.iterator(); } return s;
                return state.keySet().iterator();
                """
                        .lines()
                        .toList();
        var rejected = rejectedAmong(lines);

        assertEquals(List.of(), lines.stream().filter(it -> !rejected.contains(it)).toList());
    }

    @Test
    void staticInitializerCountsForTheFieldsThatTheMachineReads() throws Exception {
        var rejected = rejectedAmong(List.of("return RANDOM.nextInt() + LISTED.getFirst();"));

        assertEquals(
                List.of(
                        "Shop.<clinit> calls java.util.List.copyOf",
                        "Shop.<clinit> calls java.util.Random.<init>"),
                rejected.stream().map(it -> it.substring(0, it.indexOf(','))).toList());
    }

    @Test
    void usesThatAreIndependentOfTheProcessAreAccepted() throws Exception {
        var lines =
                """
                return SET.contains(s) && MAP.containsKey(s) && NESTED.get(s).contains(s);
                return MAP.getOrDefault(s, 0) + SET.size() + Set.of(s).iterator().next();
                return Stream.of(s).filter(SET::contains).map(MAP::get).toList();
                return SET.stream().filter(it -> it.startsWith(s)).sorted().findFirst();
                return SET.stream().min(Comparator.comparing(String::length).thenComparing(Comparator.naturalOrder()));
                return MAP.entrySet().stream().sorted(Map.Entry.comparingByKey()).toList();
                return MAP.values().stream().mapToLong(it -> it).sum() + Collections.max(SET);
                return SET.stream().anyMatch(s::equals) || List.of(s).containsAll(SET);
                return SET.stream().collect(Collectors.toSet()).contains(s);
                return SET.stream().collect(Collectors.toCollection(TreeSet::new)).first();
                return new TreeSet<>(SET).first() + new TreeMap<>(MAP);
                Set<String> all = new TreeSet<>(); all.addAll(SET); return all.iterator();
                var all = new ArrayList<>(SET); Collections.sort(all); return all;
                var all = new HashMap<>(MAP); all.put(s, 1); return Map.copyOf(all);
                { var all = SET; all.size(); } { var all = List.of(s); return all.iterator(); }
                var all = new HashMap<String, Color>(); all.put(s, Color.RED); return all.keySet().iterator();
                var all = new HashMap<Color, String>(); all.put(Color.RED, s); return all.get(Color.RED);
                return COLORS.stream().map(Color::name).collect(Collectors.toSet()).iterator();
                return new EnumMap<Color, String>(Color.class).keySet().iterator();
                return state.merge(s, 1L, Long::sum) + new Random(7).nextInt() + new Order(1).at();
                return Color.RED.name().hashCode() + Objects.hash(s, 1) + "" + Color.RED + new Pixel(null);
                return Arrays.toString(new int[1]) + Arrays.hashCode(s.split(",")) + String.valueOf(s.toCharArray());
                switch (s) { case "a": return 1; default: long[] n = {1}; double d = n[0]++ << 2; return -d > n.length ? d : 0; }
                """
                        .lines()
                        .toList();

        assertEquals(List.of(), rejectedAmong(lines));
    }

    @Test
    void integerFormatIsRejectedOnlyInALocaleWithItsOwnDigits() throws Exception {
        var original = Locale.getDefault(Locale.Category.FORMAT);
        try (var loader =
                serverWithMachine("\"%d%% of %s\".formatted(1, s.toLowerCase(Locale.ROOT))")) {
            Locale.setDefault(Locale.Category.FORMAT, Locale.GERMANY);
            assertEquals(List.of(), warningsAtStart(loader, false));
            Locale.setDefault(Locale.Category.FORMAT, Locale.forLanguageTag("ar-EG"));
            assertThrows(IllegalArgumentException.class, () -> warningsAtStart(loader, false));
        } finally {
            Locale.setDefault(Locale.Category.FORMAT, original);
        }
    }
}
