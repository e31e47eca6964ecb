package dev.ironwright.protocols.generator.internal.equivalence;

import com.google.common.collect.Interner;
import com.google.common.collect.Interners;

import dev.ironwright.protocols.generator.internal.equivalence.Operator.Allocation;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Bound;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Call;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Closure;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Component;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Input;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Instance;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Lambda;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Literal;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Tag;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A symbolic value or a decision tree. Terms are interned, so comparing them takes constant time.
final class Term {

    private static final int NO_SCOPE = Integer.MAX_VALUE;
    private static final Interner<Term> INTERNER = Interners.newWeakInterner();

    /// Any fixed order makes commutative operations canonical. Literals are last, for readers.
    static final Comparator<Term> ORDER =
            Comparator.<Term, Boolean>comparing(it -> it.operator instanceof Literal)
                    .thenComparingInt(Term::hashCode);

    static final Term NULL = of(Tag.NULL);
    static final Term FALSE = number(0);
    static final Term TRUE = number(1);
    static final Term NO_SENDS = of(Tag.SENDS);
    static final Term INITIAL_HEAP = of(Tag.INITIAL_HEAP);
    static final Term IRRELEVANT = of(Tag.IRRELEVANT);

    final Operator operator;
    final List<Term> arguments;
    private final int hash;

    /// The least depth of the allocations and variables that no lambda of this term encloses.
    private final int scope;

    private Term(Operator operator, List<Term> arguments) {
        this.operator = operator;
        this.arguments = arguments;
        int mixed = operator instanceof Tag tag ? tag.name().hashCode() : operator.hashCode();
        int least = NO_SCOPE;
        for (var argument : arguments) {
            mixed = Integer.rotateLeft(mixed * 0x9E3779B1, 15) + argument.hash;
            least = Math.min(least, argument.scope);
        }
        hash = mixed * 0x85EBCA6B;
        scope =
                switch (operator) {
                    case Bound it -> it.depth();
                    case Allocation it -> Math.min(least, it.depth());
                    case Lambda it -> least >= it.depth() ? NO_SCOPE : least;
                    case Tag.CONSTANT -> NO_SCOPE;
                    default -> least;
                };
    }

    static Term of(Operator operator, List<Term> arguments) {
        return INTERNER.intern(new Term(operator, List.copyOf(arguments)));
    }

    static Term of(Operator operator, Term... arguments) {
        return of(operator, List.of(arguments));
    }

    static Term unordered(Operator operator, Collection<Term> arguments) {
        var sorted = new ArrayList<>(arguments);
        sorted.sort(ORDER);
        return of(operator, sorted);
    }

    static Term number(long value) {
        return of(new Literal(value));
    }

    static Term text(String value) {
        return of(new Literal(value));
    }

    static Term input(String name, String descriptor) {
        return of(new Input(name, descriptor, true));
    }

    static Term nonNullInput(String name, String descriptor) {
        return of(new Input(name, descriptor, false));
    }

    static Term equal(Term left, Term right) {
        return unordered(Tag.EQUAL, List.of(left, right));
    }

    static Term same(Term left, Term right) {
        return unordered(Tag.SAME, List.of(left, right));
    }

    /// Builds a record. A record of all the components of one value is that value.
    static Term instance(Instance shape, List<Term> values) {
        if (!values.isEmpty() && values.getFirst().operator instanceof Component) {
            var whole = values.getFirst().get(0);
            if (values.equals(whole.components(shape))) {
                return whole;
            }
        }
        return of(shape, values);
    }

    List<Term> components(Instance shape) {
        return shape.components().stream().map(this::component).toList();
    }

    Term component(Component component) {
        return operator instanceof Instance shape && shape.components().contains(component)
                ? get(shape.components().indexOf(component))
                : of(component, this);
    }

    /// Concatenates two sequences of sends.
    Term followedBy(Term later) {
        var all = new ArrayList<Term>();
        for (var part : List.of(this, later)) {
            all.addAll(part.is(Tag.SENDS) ? part.arguments : List.of(part));
        }
        return all.size() == 1 && all.getFirst().operator instanceof Component
                ? all.getFirst()
                : of(Tag.SENDS, all);
    }

    Term get(int index) {
        return arguments.get(index);
    }

    boolean is(Operator other) {
        return operator.equals(other);
    }

    /// Returns the value of an integral literal.
    Optional<Long> number() {
        return operator instanceof Literal(Long value) ? Optional.of(value) : Optional.empty();
    }

    /// Returns the declared type of the value, or the empty string if the term does not show it.
    String descriptor() {
        return switch (operator) {
            case Input it -> it.descriptor();
            case Component it -> it.descriptor();
            case Call it -> it.resultDescriptor();
            case Instance it -> "L" + it.type() + ";";
            case Literal(String _) -> "Ljava.lang.String;";
            default -> "";
        };
    }

    /// Returns true if the value may refer to a mutable object that the step has created.
    boolean mayBeLocal() {
        return scope != NO_SCOPE;
    }

    /// Returns true if this term or any part of it passes the test.
    boolean contains(Predicate<Term> test) {
        return contains(test, new HashSet<>());
    }

    private boolean contains(Predicate<Term> test, Set<Term> visited) {
        return visited.add(this)
                && (test.test(this)
                        || arguments.stream().anyMatch(it -> it.contains(test, visited)));
    }

    /// Returns true if this value, or one that its records and closures hold, passes the test.
    boolean holds(Predicate<Term> test) {
        if (test.test(this)) {
            return true;
        }
        if (operator instanceof Closure || operator instanceof Instance) {
            for (var argument : arguments) {
                if (argument.holds(test)) {
                    return true;
                }
            }
        }
        return false;
    }

    Stream<Term> leaves() {
        return is(Tag.IF) || is(Tag.LOOP)
                ? arguments.stream().skip(1).flatMap(Term::leaves)
                : Stream.of(this);
    }

    @Override
    public boolean equals(Object other) {
        return this == other
                || (other instanceof Term it
                        && hash == it.hash
                        && operator.equals(it.operator)
                        && arguments.equals(it.arguments));
    }

    @Override
    public int hashCode() {
        return hash;
    }

    @Override
    public String toString() {
        return TermText.of(this);
    }
}
