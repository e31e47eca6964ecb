package dev.ironwright.protocols.loader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.util.stream.Collectors.joining;

import dev.ironwright.protocols.loader.internal.source.Warning;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

class UnrelatedTypesTest {
    private static final String IMPORTS = "import java.util.*; import com.google.common.collect.*;";
    private static final String SCOPE =
            """
            sealed interface Signal extends Message {}
            interface Open {}
            record Ping() implements Signal {}
            record Pong() implements Signal {}
            enum Phase { IDLE {}, BUSY }
            static <T> boolean has(Collection<? extends T> all, T x) { return all.contains(x); }
            static <T> boolean lacks(List<? extends T> all, T x) { return !has(all, x); }
            static <T> boolean sameSize(Set<? extends T> a, List<? extends T> b) { return a.size() == b.size(); }
            record Small(int n) { public boolean equals(Object o) { return o instanceof Big; } public int hashCode() { return 0; } }
            record Big(long n) { public boolean equals(Object o) { return o instanceof Small; } public int hashCode() { return 0; } }
            static boolean equals(int a, String b) { return true; }
            static <T, M extends Signal, L extends List<L>> List<?> all(
                    At<Host> host, HostId id, Set<HostId> ids, List<At<Host>> hosts,
                    Map<HostId, Long> terms, Optional<HostId> leader, Signal message, Open open,
                    Set<? extends Signal> sent, Table<HostId, Integer, String> table,
                    Packet<?> packet, T any, M bounded, L nested) {
                return Arrays.<Object>asList(
            EXPRESSIONS
                );
            }
            """;

    @Test
    void comparisonsThatNeverMatchAreReportedAtTheirLines() {
        var expressions =
                """
                ids.contains(host)
                ids.contains(host.state())
                has(ids, host)
                lacks(hosts, id)
                new Small(1).equals(id)
                id.equals(host)
                Objects.equals(host, id)
                leader.equals(id)
                leader.equals(Optional.of(host))
                terms.get(host)
                terms.getOrDefault(id.index(), 0L)
                terms.containsValue(1)
                terms.keySet().containsAll(hosts)
                hosts.indexOf(id)
                hosts.stream().anyMatch(ids::contains)
                hosts.stream().map(terms::get)
                hosts.stream().filter(java.util.function.Predicate.not(id::equals))
                hosts.stream().allMatch(it -> ids.contains(it))
                hosts.stream().filter(Host.class::isInstance)
                ids.equals(List.of(id))
                ids.equals(Set.of(host))
                sent.contains(packet)
                message.equals(open)
                bounded.equals(id)
                new Ping().equals(new Pong())
                Phase.IDLE.equals("IDLE")
                table.get(id, id)
                Collections.disjoint(ids, hosts)
                Values.difference(ids, hosts)
                Values.only(List.of(packet), Ping.class)
                """;
        assertEquals(expressions.lines().toList(), reportedAmong(expressions));
    }

    @Test
    void comparisonsThatCanMatchAreNotReported() {
        var expressions =
                """
                ids.contains(host.id())
                has(ids, id)
                sameSize(ids, hosts)
                new Small(1).equals(new Big(1))
                Set.of(new Small(1)).equals(Set.of(new Big(1)))
                new ArrayList<>(ids).equals(ImmutableMap.of(1, id).values())
                has(sent, new Ping())
                ids.contains(any)
                ids.contains(null)
                ids.equals(Set.of())
                leader.equals(Optional.empty())
                terms.containsValue(1L)
                hosts.get(0)
                new ArrayList<>(ids).remove(0)
                new TreeSet<>(ids).equals(ImmutableSet.of(id))
                terms.values().equals(List.of(1L))
                hosts.stream().map(At::id).anyMatch(ids::contains)
                sent.stream().filter(Ping.class::isInstance)
                sent.contains(new Ping())
                packet.message().equals(message)
                bounded.equals(new Pong())
                nested.equals(nested)
                open.equals(ids)
                Phase.IDLE.equals(Phase.BUSY)
                id.equals(ids.isEmpty() ? id : host)
                table.get(id, 1)
                equals(1, "1")
                """;
        assertEquals(List.of(), reportedAmong(expressions));
    }

    @Test
    void forgottenIdIsSuspectInAModelAndAnErrorInAWatch() {
        var claim =
                """
                record Unknown(At<Host> host) implements Invariant {
                    public boolean holds() { return !HostId.all(Host.class, 2).contains(host); }
                }
                """;
        var warning =
                Loader.compile(List.of(ModelText.with(IMPORTS, claim)))
                        .sources()
                        .warnings()
                        .getFirst();
        assertEquals(Warning.Kind.SUSPECT_COMPARISON, warning.kind());
        assertEquals(
                "contains compares HostId with the unrelated type At<Host>, so it never finds a"
                        + " match. Add .id() to the host.",
                warning.diagnostic().message());

        var model = Loader.compile(List.of(ModelText.with(IMPORTS, "")));
        var watch = "HostId.all(Host.class, 2).contains(host0)";
        var error =
                assertThrows(
                        LoadException.class,
                        () -> StateExpression.compile(model, watch, Map.of("host0", "Host")));
        assertTrue(
                error.getMessage().contains("HostId with the unrelated type Host"),
                error::getMessage);
        var corrected = watch.replace("host0", "HostId.of(Host.class, 0)");
        assertEquals(true, StateExpression.compile(model, corrected, Map.of()).valueOf(List.of()));
    }

    private static List<String> reportedAmong(String expressions) {
        var file =
                ModelText.with(
                        IMPORTS,
                        SCOPE.replace(
                                "EXPRESSIONS", expressions.lines().collect(joining("\n,\n"))));
        var lines = file.text().lines().toList();
        return Compilation.compile(List.of(file), List.of()).mismatches().stream()
                .map(it -> lines.get(it.error().site().line() - 1))
                .toList();
    }
}
