package dev.ironwright.invariants.induction.learner;

import dev.ironwright.invariants.induction.learner.Condition.Atom;
import dev.ironwright.invariants.induction.learner.Condition.Exists;
import dev.ironwright.invariants.induction.learner.Condition.Junction;
import dev.ironwright.invariants.induction.learner.Condition.Not;
import dev.ironwright.invariants.induction.learner.Condition.Quorum;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.In;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Queued;
import dev.ironwright.protocols.Values;

import java.lang.reflect.Modifier;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// Prints a lemma as a record, for the inside of the protocol's class.
public final class LemmaSource {
    private static final int WIDTH = 92;
    private static final int CONTINUATION = 8;

    /// Prefers a break that is outside of backticks.
    private static final String COMMENT_LINE =
            "(.{1,86}(?=$| (?:[^`]*+`[^`]*+`)*+[^`]*+$)|.{1,86}|\\S+)(?: |$)";

    private final Implication lemma;
    private final JavaSourceFormatter formatter;
    private final VariableNames names;
    private final Predicate<Variable> isQueued;
    private final Set<String> components = new LinkedHashSet<>();

    public LemmaSource(Lemma lemma, JavaSourceFormatter formatter) {
        this.lemma = Implication.of(lemma);
        this.formatter = formatter;
        names = new VariableNames(this.lemma);
        isQueued = lemma::readsPositionOf;
    }

    /// Chooses a name that is not taken, and adds it to the taken ones.
    ///
    /// @param claimName the claim that needs the lemma
    public String reserveName(String claimName, Set<String> takenNames) {
        return LemmaName.reserve(lemma, claimName, takenNames);
    }

    public String comment() {
        return new LemmaComment(lemma, names).sentence();
    }

    /// Returns the declaration, with these annotations. It has no comment that would only
    /// repeat its Java.
    public String record(String name, List<String> annotations) {
        var elements =
                Values.filter(lemma.variables(), it -> !it.isComponent() && it.domain().isEmpty());
        Values.filter(lemma.variables(), it -> !elements.contains(it)).forEach(this::declare);
        var violation =
                Condition.exists(
                        elements,
                        Condition.all(
                                Values.append(lemma.premises(), lemma.conclusion().negated())));
        var body = code(ExplicitGuards.of(new Not(violation)), true, 2 * CONTINUATION);
        var header =
                "record "
                        + name
                        + list(
                                "(",
                                List.copyOf(components),
                                ")",
                                WIDTH - name.length() - CONTINUATION);
        var supertype = "implements " + formatter.apiTypeName(Invariant.class) + " {";
        header += (header.length() + supertype.length() < WIDTH ? " " : "\n        ") + supertype;
        return (lemma.isOneComparison() ? "" : comment().replaceAll(COMMENT_LINE, "/// $1\n"))
                + String.join("\n", Values.append(annotations, header))
                + "\n    public boolean holds() {\n        return "
                + body
                + ";\n    }\n}";
    }

    /// Joins items with commas, on continuation lines if they exceed a width.
    public static String list(String opening, List<String> items, String closing, int width) {
        var line = opening + String.join(", ", items) + closing;
        if (line.length() <= width) {
            return line;
        }
        boolean fitsOneLine = line.length() - opening.length() + CONTINUATION <= WIDTH;
        return opening
                + "\n"
                + String.join(fitsOneLine ? ", " : ",\n", items)
                        .indent(CONTINUATION)
                        .stripTrailing()
                + closing;
    }

    private void declare(Variable variable) {
        var sort = variable.sort();
        Class<?> packetClass = isQueued.test(variable) ? Queued.class : Packet.class;
        var type =
                sort.kind() == Sort.Kind.VARIABLES
                        ? formatter.typeName(sort.type())
                        : generic(sort.isHost() ? At.class : packetClass, sort);
        components.add(
                variable.domain().map(this::annotatedType).orElse(type) + " " + names.of(variable));
    }

    private String annotatedType(ValueDomain domain) {
        return "@%s(\"%s\") %s"
                .formatted(
                        formatter.apiTypeName(In.class),
                        domain.name(),
                        formatter.typeName(domain.type()));
    }

    /// Declares the component with all hosts or packets of a sort, and returns its name.
    private String declareAll(Sort sort) {
        var noun = sort.type().getSimpleName();
        var suffix = sort.isHost() ? "Host" : "Packet";
        var name = names.of(sort, noun + (noun.endsWith(suffix) ? "" : suffix) + "s");
        components.add(generic(sort.isHost() ? Hosts.class : Packets.class, sort) + " " + name);
        return name;
    }

    private String declareEnvironment() {
        var name = names.of(Environment.class, "Time");
        components.add(formatter.apiTypeName(Environment.class) + " " + name);
        return name;
    }

    private String generic(Class<?> container, Sort sort) {
        return formatter.apiTypeName(container) + "<" + formatter.typeName(sort.type()) + ">";
    }

    /// Returns the code that tests whether a condition with explicit guards has a truth value.
    private String code(Condition condition, boolean truth, int indent) {
        return switch (condition) {
            case Atom atom -> {
                var test = Implication.simplified(atom);
                yield code(test.predicate(), test.truth() == truth);
            }
            case Not(var operand) -> code(operand, !truth, indent);
            case Junction(var isConjunction, var operands) -> {
                var parts =
                        Values.map(
                                operands,
                                it ->
                                        (it instanceof Junction ? "(%s)" : "%s")
                                                .formatted(code(it, truth, indent + CONTINUATION)));
                var operator = isConjunction == truth ? "&& " : "|| ";
                var line =
                        parts.isEmpty()
                                ? Boolean.toString(isConjunction == truth)
                                : String.join(" " + operator, parts);
                yield indent + line.length() < WIDTH
                        ? line
                        : String.join("\n" + " ".repeat(indent) + operator, parts);
            }
            case Exists(var variable, var body) when variable.isGlobal() -> {
                declare(variable);
                yield "(" + code(body, truth, indent) + ")";
            }
            case Exists(var variable, var body) ->
                    stream(
                            variable,
                            truth ? "anyMatch" : "allMatch",
                            code(body, truth, indent),
                            indent);
            case Quorum(var member, var threshold, var body) -> {
                var test =
                        code(body, true, body instanceof Junction ? indent : indent + CONTINUATION);
                if (threshold.isEmpty()) {
                    yield (truth ? "" : "!") + stream(member, "allMatch", test, indent);
                }
                var size = threshold.get();
                var count =
                        (size.factor() == 1 ? "" : size.factor() + " * ")
                                + stream(member, "filter", test, indent)
                                + "\n"
                                + " ".repeat(indent)
                                + ".count()";
                yield Operation.fill(
                        size.isStrict() ? "{} [>|<=] {0}" : "{} [>=|<] {0}",
                        truth,
                        () -> count,
                        _ -> code(size.limit(), true));
            }
        };
    }

    private String stream(Variable variable, String method, String test, int indent) {
        var source =
                variable.collection()
                        .map(it -> {
                            var format =
                                    it.isList()
                                            ? "java.util.stream.IntStream.range(0, %s.size())"
                                            : it.isMap() ? "%s.keySet().stream()" : "%s.stream()";
                            return format.formatted(code(it, true));
                        })
                        .orElseGet(() -> declareAll(variable.sort()) + ".stream()");
        return "%s.%s(%s ->\n%s%s)"
                .formatted(source, method, names.of(variable), " ".repeat(indent), test);
    }

    private String code(Expression term, boolean truth) {
        if (term.is(Operation.BOUNDS)) {
            components.add(formatter.typeName(term.rawType()) + " bounds");
        }
        return Operation.fill(
                templateOf(term),
                truth,
                () -> detailOf(term),
                i -> {
                    var operand = term.operand(i);
                    boolean isNested =
                            term.operation().isInfixArithmetic()
                                    && operand.operation().isInfixArithmetic();
                    return (isNested ? "(%s)" : "%s").formatted(code(operand, true));
                });
    }

    private static String templateOf(Expression term) {
        if (term.is(Operation.EQUALS)
                && (term.operand(0).rawType().isPrimitive()
                        || term.operand(0).rawType().isEnum())) {
            boolean areBoxed =
                    term.operands().stream().noneMatch(it -> it.type().equals(it.rawType()));
            return (areBoxed ? "(" + term.operand(0).rawType() + ") " : "") + "{0} [==|!=] {1}";
        }
        if (term.is(Operation.LESS) && !term.operand(0).isNumber()) {
            return "{0}.compareTo({1}) [<|>=] 0";
        }
        return term.is(Operation.CONTAINS) && term.operand(0).isMap()
                ? "[|!]{0}.containsKey({1})"
                : term.operation().java;
    }

    private String detailOf(Expression term) {
        return switch (term.detail()) {
            case Variable variable -> names.of(variable);
            case Sort role -> declareAll(role);
            case Expression.Field _ when term.is(Operation.CLOCK) -> declareEnvironment();
            case Class<?> type -> formatter.typeName(type);
            case Datum datum ->
                    term.rawType() == long.class
                            ? datum + "L"
                            : formatter.formatConstant(datum.object());
            case HelperMethod helper -> {
                var method = helper.method();
                var receiver =
                        Modifier.isStatic(method.getModifiers())
                                ? formatter.typeName(method.getDeclaringClass())
                                : code(term.operand(0), true);
                var arguments = Values.map(Values.tail(term.operands()), it -> code(it, true));
                yield "%s.%s(%s)"
                        .formatted(receiver, method.getName(), String.join(", ", arguments));
            }
            default -> term.fieldName();
        };
    }
}
