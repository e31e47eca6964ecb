package dev.ironwright.explorer.reference;

/// A Java idiom that the checker's analyses or the code generator must understand.
///
/// The templates use the placeholders of [RandomExpressions] and the alternatives of [RandomSource].
public enum Idiom {
    SORTED_TIES(Backlog.ofSet("return items.stream().sorted().findFirst().orElseThrow();")),
    TREE_SET_TIES(Backlog.ofSet("return new TreeSet<>(items).first();")),
    MAXIMUM_TIES(Backlog.ofSet("return Collections.max(items);")),
    BUILDER_CHAIN(
            Backlog.ofSet(
                    """
                    var builder = ImmutableSet.<Job>builder();
                    builder.addAll(items).add(new Job(0, 2));
                    return builder.build().asList().getFirst();
                    """)),
    MULTIMAP_VALUES(
            new Backlog(
                    "ImmutableSetMultimap<Phase, Job>",
                    "ImmutableSetMultimap.of(Phase.IDLE, a, Phase.IDLE, b)",
                    "return items.get(Phase.IDLE).iterator().next();")),
    MULTIMAP_KEYS(
            new Backlog(
                    "ImmutableListMultimap<Job, Integer>",
                    "ImmutableListMultimap.of(a, 0, b, 0)",
                    "return items.entries().asList().getFirst().getKey();")),
    CONCATENATED_SETS(
            new Backlog(
                    "List<ImmutableSet<Job>>",
                    "List.of(ImmutableSet.of(a, b))",
                    "return Iterables.getFirst(Iterables.concat(items), new Job(0, 2));")),
    UNION_VIEW(
            new Backlog(
                    "Set<Job>",
                    "Collections.unmodifiableSet(Sets.union(Set.of(a), Set.of(b)))",
                    "for (var job : items) return job; throw new NoSuchElementException();")),
    TABLE_CELLS(
            new Backlog(
                    "ImmutableTable<String, Integer, ImmutableSet<Job>>",
                    "ImmutableTable.of(\"row\", 1, ImmutableSet.of(a, b))",
                    "return items.get(\"row\", 1).iterator().next();")),
    PERSISTENT_SET(
            new Backlog(
                    "org.pcollections.OrderedPSet<Job>",
                    "org.pcollections.OrderedPSet.<Job>empty().plus(a).plus(b)",
                    "return items.stream().toList().getFirst();")),

    RECORD_COMPARISON("", "(#N.last[[ == ~.equals]](new Put(#K)) ? 1 : 0)"),
    FIELD_COMPARISON(
            "static boolean unchanged(Command a, Command b) { return a[[ == ~.equals]](b); }",
            "(unchanged(#N.last, #B ? #N.last : new Clear()) ? 1 : 0)"),
    ENUM_HASH("", "Math.floorMod(#N.phase[[~.name()]].hashCode(), 5)"),
    RECORD_HASH("", "Math.floorMod(new Pair<>(#N.phase[[~.name()]], #K).hashCode(), 5)"),
    COMBINED_HASH("", "Math.floorMod(Objects.hash(#N.phase[[~.name()]], #N.count), 5)"),
    HOST_LITERAL(
            "static final HostId LEADER = new HostId(\"node\", 0);",
            "(LEADER.equals(new HostId(\"node\", #N.count % 2)) ? 1 : 0)"),
    OVERLOADED_HELPERS(
            """
            static boolean many(int count) { return count > 1; }
            static boolean many(Hosts<Node> hosts) { return hosts.size() > 1; }
            record Several(Hosts<Node> all) implements Invariant {
                public boolean holds() { return many(all); }
            }
            """,
            "(many(#N.count + 1) ? 1 : 0)"),
    TRAILING_BACKSLASH(
            "",
            """
            "C:\\\\".concat("a long folder name, with (parentheses), a \\"quote\\", // a comment, and more than a line " + #N.level).length()\
            """),
    STATE_DEPENDENT_STEPS(
            """
            public static class Counter implements Specification<Counter.None> {
                record None() {}
                record Total(int count) {}
                public Setup setup(None bounds) { return new Setup().shared(new Total(0)); }
                record Increase() implements SharedAction<Total> {
                    public Outcome<Total> step(Total total) { return to(new Total(total.count + 1)); }
                }
            }
            record Counts(Hosts<Node> all) implements Refinement<Counter.Total> {
                public Specified specification() { return new Counter().within(new Counter.None()); }
                public Counter.Total abstraction() {
                    return new Counter.Total(all.states().mapToInt(Node::count).sum());
                }
                public int steps() {
                    return all.states().anyMatch(a -> a.count < LAST - 1 || #B || #B) ? 2 : 0;
                }
            }
            """,
            ""),
    /// The loop ends in reachable states only, in which every sender has taken a step.
    PARTIAL_PACKET_CLAIM(
            """
            record SenderStepped(Packet<Command> p, Hosts<Node> all) implements Invariant {
                public boolean holds() {
                    int count = all.state(p.source()).count;
                    while (count != 1) count = Math.max(count - 1, 0);
                    return true;
                }
            }
            """,
            ""),
    /// The loop ends in reachable states only, in which both hosts have met or neither has.
    PARTIAL_HOST_CLAIM(
            """
            record Meet() implements PairAction<Node, Node> {
                public Outcome<Node> step(Node self, At<Node> peer, Local at) {
                    if (self.count + peer.state().count > 0) return skip("too late");
                    var met = new Node(1, 0, Phase.DONE, new Vote(7), self.last, self.seen#Q);
                    return to(met).write(met);
                }
            }
            record BothMet(At<Node> x, At<Node> y) implements Invariant {
                public boolean holds() {
                    int count = y.state().count;
                    while (x.state().vote.term() == 7 && count != 1) count = Math.max(count - 1, 0);
                    return true;
                }
            }
            """,
            ""),
    SHARED_ENUM(
            """
            enum Switch { OFF, ON }
            record Toggle() implements HostSharedAction<Node, Switch> {
                public Outcome<Node> step(Node self, Switch power, Local at) {
                    return self.count == LAST && power == Switch.OFF ? to(self).write(Switch.ON) : skip("waits");
                }
            }
            record Powered(Hosts<Node> all, Switch power) implements Invariant {
                public boolean holds() { return power == Switch.OFF || all.states().anyMatch(a -> a.count == LAST); }
            }
            """,
            ""),

    // RandomSource writes the remaining idioms into the bounds, the setup and the actions.
    NETWORK_BOUND("", ""),
    SETUP_FILLS_COLLECTION("", ""),
    BACKLOG_IN_MESSAGE("", "");

    /// A collection of the jobs `a` and `b` whose `equals` ignores their order, and the only
    /// statements of the model that observe that order.
    record Backlog(String type, String creation, String firstJob) {
        static Backlog ofSet(String firstJob) {
            return new Backlog("ImmutableSet<Job>", "ImmutableSet.of(a, b)", firstJob);
        }
    }

    /// The members that the idiom adds to the model.
    final String declarations;

    /// An int expression that actions and claims read, or the empty string.
    final String term;

    private final boolean observesOrder;

    Idiom(String declarations, String term) {
        this.declarations = declarations;
        this.term = term;
        this.observesOrder = false;
    }

    Idiom(Backlog backlog) {
        declarations =
                """
                record Job(int priority, int owner) implements Comparable<Job> {
                    public int compareTo(Job other) { return Integer.compare(priority, other.priority); }
                }
                record Backlog(%s items) {
                    static Backlog of(boolean reversed) {
                        Job a = new Job(1, reversed ? 1 : 0), b = new Job(1, reversed ? 0 : 1);
                        return new Backlog(%s);
                    }
                    Job first() { %s }
                    [[~public boolean equals(Object other) { return toString().equals(other.toString()); }]]
                    [[~public int hashCode() { return toString().hashCode(); }]]
                }
                """
                        .formatted(backlog.type, backlog.creation, backlog.firstJob);
        term = "#N.backlog.first().owner()";
        observesOrder = true;
    }

    /// Returns true if the idiom observes the order of equal collections. A model has at most one
    /// such idiom, so that no other use of the collection reveals the order to an analysis.
    public boolean observesOrder() {
        return observesOrder;
    }

    /// Returns true if the idiom needs shared variables or a step of two hosts.
    public boolean sharesState() {
        return this == SHARED_ENUM || this == PARTIAL_HOST_CLAIM;
    }
}
