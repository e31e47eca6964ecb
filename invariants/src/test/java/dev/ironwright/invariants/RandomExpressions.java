package dev.ironwright.invariants;

import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Generates Java expressions over a `Node` of [RandomSource].
///
/// In a template, `#I` is an int, `#B` a boolean, `#C` a command, `#K` a small constant, `#N` a
/// node in scope, and `#v` a fresh variable name. No expression overflows or depends on the
/// iteration order of a hash collection, so instrumentation must not change its value.
final class RandomExpressions {
    private static final Pattern HOLE = Pattern.compile("#[IBCKNv]");

    private static final List<String> INT_LEAVES =
            lines(
                    """
                    #K
                    #N.count
                    #N.count()
                    #N.level
                    #N.level()
                    #N.vote.term()
                    #N.phase.ordinal()
                    #N.last.weight()
                    values(#N).size()
                    values(#N).stream().mapToInt(Integer::intValue).sum()
                    """);

    private static final List<String> INTS =
            lines(
                    """
                    (#I + #I)
                    (#I * #K - #I)
                    (-(#I) / 2 ^ #I << 1)
                    (#B ? #I : #I)
                    Math.abs(#I - #I)
                    (int) (#I * 3L)
                    Long.valueOf(#I).intValue()
                    ((#B ? new Put(#I) : new Clear()).weight() + 1)
                    (#B ? new Twice() : new Half()).apply(#I + 1)
                    ((#B ? new ArrayList<>(List.of(#I)) : new TreeSet<Integer>()).size() + #K)
                    (switch (#N.phase) { case IDLE -> #I; case BUSY, DONE -> #I; })
                    (switch ((Command) #C) { case Put(int #v) when #v > 0 -> #v + 1; case Put _ -> #I; case Clear _ -> #K; })
                    (switch ("k" + #I) { case "k0": case "k1": yield 1 + #I; default: yield #K; })
                    get(() -> { int #v = 0; for (int #vi : values(#N)) { if (#B) continue; #v += #vi; } return #v; })
                    get(() -> { var #v = new int[] {#I}; do { #v[0]++; } while (#v[0] % 3 != 0); return #v[0]; })
                    get(() -> { try { return List.of(1, 2).get(#I); } catch (IndexOutOfBoundsException | IllegalStateException #v) { return #I + 1; } })
                    get(() -> { var #v = new HashMap<Phase, Integer>(); #v.put(Phase.BUSY, 1); #v.merge(#N.phase, #I, Integer::sum); return Collections.max(#v.values()); })
                    new IntSupplier() { public int getAsInt() { return #I + 1; } }.getAsInt()
                    IntStream.rangeClosed(0, #K).map(#v -> #v * #I).sum()
                    Stream.of(#I, #I).reduce(0, Integer::sum).intValue()
                    Stream.of(#N.phase, Phase.BUSY).collect(Collectors.groupingBy(#v -> #v, Collectors.counting())).get(Phase.BUSY).intValue()
                    Stream.of(#N.last, #C).collect(Collectors.toSet()).size()
                    Stream.of(List.of(#N.vote, Vote.GIVEN)).map(Set::copyOf).mapToInt(Set::size).sum()
                    Set.copyOf(List.of(#N, #N)).size()
                    Map.of(Phase.IDLE, #I, Phase.DONE, #K).getOrDefault(#N.phase, 1).intValue()
                    Optional.of(#I).filter(#v -> #v > 0).orElseGet(() -> #I).intValue()
                    new Pair<>(#N.vote, #I).swap().first().intValue()
                    larger(#N.vote, new Vote(#I)).term()
                    Sets.union(ImmutableSet.of(#I, #K), Sets.newHashSet(values(#N))).size()
                    HashMultiset.create(ImmutableList.of(#I, #I)).count(#K)
                    ImmutableSet.of(#I, #I).iterator().next().intValue()
                    """);

    private static final List<String> BOOLEAN_LEAVES =
            lines(
                    """
                    (#I < #I)
                    (#I != #K)
                    (#N.phase == Phase.BUSY)
                    (#N.vote == Vote.NONE)
                    #N.vote.equals(Vote.GIVEN)
                    Objects.equals(#N.last, #N.last())
                    (#N.last instanceof Put(int #v) && #v > 0)
                    #N.last.toString().contains("1")
                    values(#N).contains(#K)
                    """);

    private static final List<String> BOOLEANS =
            lines(
                    """
                    (#B && #B)
                    (#B || !#B)
                    (#I % 2 == 0)
                    (#I >= #I)
                    Set.of(0, 2).contains(#I)
                    EnumSet.of(Phase.IDLE, Phase.DONE).contains(#N.phase)
                    values(#N).stream().anyMatch(#v -> #v <= #I)
                    """);

    private static final List<String> COMMANDS =
            lines(
                    """
                    #N.last
                    new Put(Math.floorMod(#I, 2))
                    (#B ? new Put(1) : new Clear())
                    """);

    private final SplittableRandom random;
    private int variables;

    RandomExpressions(SplittableRandom random) {
        this.random = random;
    }

    static List<String> lines(String text) {
        return text.lines().toList();
    }

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /// Fills the holes of a template with expressions over these nodes.
    String fill(String template, String... nodes) {
        return fill(template, List.of(nodes), 2);
    }

    private String fill(String template, List<String> nodes, int depth) {
        var variable = "v" + variables++;
        return HOLE.matcher(template)
                .replaceAll(hole -> {
                    boolean leaf = depth <= 0 || random.nextInt(3) == 0;
                    var text =
                            switch (hole.group()) {
                                case "#I" -> pick(leaf ? INT_LEAVES : INTS);
                                case "#B" -> pick(leaf ? BOOLEAN_LEAVES : BOOLEANS);
                                case "#C" -> pick(COMMANDS);
                                case "#K" -> String.valueOf(random.nextInt(3));
                                case "#N" -> pick(nodes);
                                default -> variable;
                            };
                    return Matcher.quoteReplacement(fill(text, nodes, depth - 1));
                });
    }
}
