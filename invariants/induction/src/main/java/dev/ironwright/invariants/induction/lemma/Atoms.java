package dev.ironwright.invariants.induction.lemma;

import com.google.common.collect.Lists;

import dev.ironwright.protocols.HostId;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds the comparisons between the terms over a tuple of components.
final class Atoms {
    private static final int MAX_ATOMS = 768;
    private static final int MAX_CONSTANTS = 12;

    private final Terms terms;
    private final Traits traits;
    private final boolean arithmetic;
    private final List<Atom> all = new ArrayList<>();

    private Atoms(Terms terms, Traits traits, boolean arithmetic) {
        this.terms = terms;
        this.traits = traits;
        this.arithmetic = arithmetic;
    }

    /// Returns the cheapest comparisons.
    static List<Atom> of(Terms terms, Traits traits, Language language) {
        var atoms = new Atoms(terms, traits, language.arithmetic());
        var comparable = terms.all().stream().filter(it -> it.use() != Term.Use.WHOLE).toList();
        for (int i = 0; i < comparable.size(); i++) {
            var one = comparable.get(i);
            atoms.single(one);
            for (var other : comparable.subList(i + 1, comparable.size())) {
                if ((one.components() | other.components()) != 0) {
                    atoms.symmetric(one, other);
                    atoms.directed(one, other);
                    atoms.directed(other, one);
                }
            }
        }
        atoms.rings(comparable);
        return atoms.all.stream()
                .sorted(Comparator.comparingInt(atom -> atom.cost(true) + atom.cost(false)))
                .limit(MAX_ATOMS)
                .toList();
    }

    /// The forms of a comparison and of its negation, and the cost of using each.
    private record Form(Term.Text yes, Term.Text no, int yesCost, int noCost) {

        /// A comparison whose Java code is readable enough for a comment.
        static Form infix(
                String left, String yes, String no, String right, int yesCost, int noCost) {
            var holds = left + " " + yes + " " + right;
            var fails = left + " " + no + " " + right;
            return new Form(
                    new Term.Text(holds, holds), new Term.Text(fails, fails), yesCost, noCost);
        }

        static Form call(String java, String yes, String no, int yesCost, int noCost) {
            return new Form(
                    new Term.Text(java, yes), new Term.Text("!" + java, no), yesCost, noCost);
        }

        Form java(String holds, String fails) {
            return new Form(
                    new Term.Text(holds, yes.words()),
                    new Term.Text(fails, no.words()),
                    yesCost,
                    noCost);
        }
    }

    private void add(Form form, Term.Operation test, Term... arguments) {
        var operands = List.of(arguments);
        var term = new Term(boolean.class, form.yes, operands, test);
        var atom = new Atom(term, form.no.with(operands), true, form.yesCost, form.noCost);
        all.add(atom);
        if (!term.guards().isEmpty()) {
            all.add(atom.complement());
        }
    }

    private static long number(Object value) {
        return ((Number) value).longValue();
    }

    private void single(Term term) {
        if (term.components() == 0 && !(arithmetic && term.is(Boolean.class))) {
            return;
        }
        if (term.is(Boolean.class)) {
            add(Form.call("{0}", "{0}", "not {0}", 1, 1), a -> a[0], term);
        } else if (term.is(Optional.class)) {
            var form = Form.infix("{0}", "is", "is not", "present", 1, 1);
            add(
                    form.java("{0}.isPresent()", "{0}.isEmpty()"),
                    a -> ((Optional<?>) a[0]).isPresent(),
                    term);
        } else if (term.is(Collection.class)) {
            var form = Form.call("{0}.isEmpty()", "{0} is empty", "{0} is not empty", 2, 1);
            add(form, a -> ((Collection<?>) a[0]).isEmpty(), term);
        } else if (term.boxedType().isEnum()) {
            if (arithmetic || !traits.isData(term.boxedType())) {
                List.of(term.boxedType().getEnumConstants()).forEach(it -> constant(term, it));
            }
        } else if (term.is(String.class)) {
            terms.range(term).stream().limit(MAX_CONSTANTS).forEach(it -> constant(term, it));
        } else if (term.isNumber()) {
            numberConstants(term);
        } else if (term.boxedType().isSealed()) {
            for (var part : term.boxedType().getPermittedSubclasses()) {
                var test = "{0} instanceof " + traits.java().type(part);
                var form = Form.infix("{0}", "is", "is not", part.getSimpleName(), 1, 1);
                add(form.java(test, "!(" + test + ")"), a -> part.isInstance(a[0]), term);
            }
        }
    }

    private void constant(Term term, Object value) {
        var java = traits.java().constant(value);
        var form =
                value instanceof Enum<?> constant
                        ? Form.infix("{0}", "==", "!=", constant.name(), 2, 1)
                                .java("{0} == " + java, "{0} != " + java)
                        : Form.call(
                                "{0}.equals(" + java + ")",
                                "{0} == " + java,
                                "{0} != " + java,
                                2,
                                1);
        add(form, a -> a[0].equals(value), term);
    }

    private void numberConstants(Term term) {
        var values = terms.range(term).stream().map(Atoms::number).sorted().toList();
        if (term.use() == Term.Use.COUNT) {
            // "At most one" is preferred to "no majority", but "a majority" to "at least two".
            add(Form.infix("{0}", ">", "<=", "1", 1, 8), a -> number(a[0]) > 1, term);
        }
        if (term.use() == Term.Use.PLAIN || arithmetic && term.use() == Term.Use.INDEX) {
            add(Form.infix("{0}", "==", "!=", "0", 4, 2), a -> number(a[0]) == 0, term);
            if (!values.isEmpty() && values.getFirst() < 0) {
                add(Form.infix("{0}", "<", ">=", "0", 3, 2), a -> number(a[0]) < 0, term);
            }
        }
        if (arithmetic && values.size() <= MAX_CONSTANTS) {
            for (long value : values) {
                var text = traits.java().constant(value);
                if (value != 0) {
                    add(
                            Form.infix("{0}", "==", "!=", text, 8, 6),
                            a -> number(a[0]) == value,
                            term);
                }
                if (value > values.getFirst() + 1) {
                    add(Form.infix("{0}", "<", ">=", text, 6, 6), a -> number(a[0]) < value, term);
                }
            }
        }
    }

    /// Returns the extra cost of comparing two numbers, or -1 if the language does not.
    private int distance(Term one, Term other) {
        if (!one.isNumber() || !other.isNumber()) {
            return -1;
        }
        boolean bound = one.components() == 0 || other.components() == 0;
        if (bound
                ? isQuorum(one, other) || isQuorum(other, one)
                : one.use() == other.use() && one.use() != Term.Use.INDEX) {
            return one.use() == Term.Use.PLAIN && other.use() == Term.Use.PLAIN ? 0 : 2;
        }
        return arithmetic && (one.use() != Term.Use.INDEX || other.use() != Term.Use.INDEX)
                ? 4
                : -1;
    }

    /// A count is compared with the size of a role, and with numbers that the bounds compute.
    private boolean isQuorum(Term count, Term bound) {
        return count.use() == Term.Use.COUNT
                && bound.isNumber()
                && bound.components() == 0
                && (bound.cost() > 0
                        || terms.range(bound).stream()
                                .anyMatch(it -> traits.isRoleSize(number(it))));
    }

    private void symmetric(Term one, Term other) {
        int distance = distance(one, other);
        if (distance >= 0) {
            var left =
                    one.type() instanceof Class<?> type && type.isPrimitive()
                            ? "{0}"
                            : "{0}.longValue()";
            var form = Form.infix("{0}", "==", "!=", "{1}", distance + 3, distance);
            add(
                    form.java(left + " == {1}", left + " != {1}"),
                    a -> number(a[0]) == number(a[1]),
                    one,
                    other);
        }
        if (one.isNumber()
                || one.is(Boolean.class)
                || one.is(Map.Entry.class)
                || !isSameType(one, other)
                || !mayMeet(one, other)) {
            return;
        }
        int cost = one.is(HostId.class) ? 0 : 1;
        add(
                one.boxedType().isEnum()
                        ? Form.infix("{0}", "==", "!=", "{1}", 1, 0)
                        : Form.call(
                                "{0}.equals({1})", "{0} == {1}", "{0} != {1}", 2 * cost + 1, cost),
                a -> a[0].equals(a[1]),
                one,
                other);
        if (one.is(Set.class)) {
            add(
                    Form.call(
                            "java.util.Collections.disjoint({0}, {1})",
                            "{0} is disjoint from {1}", "{0} overlaps {1}", 2, 1),
                    a -> Collections.disjoint((Set<?>) a[0], (Set<?>) a[1]),
                    one,
                    other);
        }
    }

    private static boolean isSameType(Term one, Term other) {
        return Terms.fits(one.type(), other) && Terms.fits(other.type(), one);
    }

    /// Returns false if two terms hold hosts of different roles.
    private boolean mayMeet(Term one, Term other) {
        var mine = roles(one);
        var theirs = roles(other);
        return mine.isEmpty() || theirs.isEmpty() || !Collections.disjoint(mine, theirs);
    }

    private Set<String> roles(Term term) {
        return terms.range(term).stream()
                .<Object>flatMap(
                        it -> it instanceof Collection<?> many ? many.stream() : Stream.of(it))
                .flatMap(it -> it instanceof HostId id ? Stream.of(id.role()) : Stream.empty())
                .collect(Collectors.toSet());
    }

    private void directed(Term one, Term other) {
        int distance = distance(one, other);
        if (distance >= 0) {
            numbers(one, other, distance);
        }
        if (one.is(Collection.class)
                && one.components() != 0
                && Terms.fits(one.typeArgument(Collection.class, 0), other)
                && (other.use() == Term.Use.PLAIN && other.components() != 0 || arithmetic)
                && mayMeet(one, other)) {
            // Of an element of a sealed type, `instanceof` says the same more clearly.
            int cost = one.components() == other.components() && !other.guards().isEmpty() ? 3 : 1;
            add(
                    Form.call("{0}.contains({1})", "{0} contains {1}", "{0} lacks {1}", cost, cost),
                    a -> ((Collection<?>) a[0]).contains(a[1]),
                    one,
                    other);
        }
        if (isSameType(one, other) && mayMeet(one, other)) {
            orders(one, other);
        }
    }

    private void numbers(Term one, Term other, int distance) {
        add(
                Form.infix("{0}", "<", ">=", "{1}", distance + 2, distance + 1),
                a -> number(a[0]) < number(a[1]),
                one,
                other);
        if (isQuorum(one, other) && other.cost() == 0) {
            var form = Form.infix("{0}", "is", "is not", "a majority of {1}", 3, 2);
            add(
                    form.java("2 * {0} > {1}", "2 * {0} <= {1}"),
                    a -> 2 * number(a[0]) > number(a[1]),
                    one,
                    other);
        }
        if (arithmetic && distance == 0) {
            add(
                    Form.infix("{0} + 1", "==", "!=", "{1}", 7, 4),
                    a -> number(a[0]) + 1 == number(a[1]),
                    one,
                    other);
            add(
                    Form.infix("{0} + 1", "<", ">=", "{1}", 5, 5),
                    a -> number(a[0]) + 1 < number(a[1]),
                    one,
                    other);
        }
    }

    @SuppressWarnings("unchecked")
    private void orders(Term one, Term other) {
        if (one.is(Set.class)) {
            add(
                    Form.call(
                            "{0}.containsAll({1})",
                            "{0} includes {1}", "{0} does not include {1}", 3, 2),
                    a -> ((Set<?>) a[0]).containsAll((Set<?>) a[1]),
                    one,
                    other);
        } else if (one.is(List.class)) {
            var form = Form.infix("{0}", "is", "is not", "a prefix of {1}", 3, 2);
            var search = "java.util.Collections.indexOfSubList({1}, {0})";
            add(
                    form.java(search + " == 0", search + " != 0"),
                    a -> Collections.indexOfSubList((List<?>) a[1], (List<?>) a[0]) == 0,
                    one,
                    other);
        } else if (one.is(Comparable.class) && !one.isNumber() && !one.is(Boolean.class)) {
            boolean own = one.boxedType().isRecord() && !one.is(HostId.class);
            if (own || arithmetic && !(one.is(HostId.class) && terms.isSymmetric(one))) {
                var form = Form.infix("{0}", "<", ">=", "{1}", own ? 2 : 6, own ? 1 : 5);
                add(
                        form.java("{0}.compareTo({1}) < 0", "{0}.compareTo({1}) >= 0"),
                        a -> ((Comparable<Object>) a[0]).compareTo(a[1]) < 0,
                        one,
                        other);
            }
        }
    }

    /// Unsigned differences of indices order the hosts of a ring by their distance from a start.
    private void rings(List<Term> comparable) {
        var hosts =
                comparable.stream()
                        .filter(it -> it.is(HostId.class) && roles(it).size() == 1)
                        .filter(it -> roles(it).stream().allMatch(traits::isRing))
                        .toList();
        var test =
                String.join(
                        "\n\t",
                        "Integer.compareUnsigned(",
                        "{1}.index() - {0}.index(),",
                        "{2}.index() - {0}.index())");
        var form =
                Form.infix("{1}", "precedes", "does not precede", "{2} on the ring from {0}", 4, 4)
                        .java(test + " < 0", test + " >= 0");
        for (var three : Lists.cartesianProduct(List.of(hosts, hosts, hosts))) {
            if (Set.copyOf(three).size() == 3
                    && three.stream().allMatch(it -> mayMeet(it, three.getFirst()))) {
                add(
                        form,
                        a -> Integer.compareUnsigned(offset(a[0], a[1]), offset(a[0], a[2])) < 0,
                        three.toArray(Term[]::new));
            }
        }
    }

    private static int offset(Object from, Object to) {
        return ((HostId) to).index() - ((HostId) from).index();
    }
}
