package dev.ironwright.protocols.generator.internal.equivalence;

import dev.ironwright.protocols.generator.internal.equivalence.Operator.Allocation;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Bound;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Calculation;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Call;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.ClassLiteral;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Component;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.EnumConstant;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Input;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Instance;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Literal;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Tag;

import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Prints terms for messages, in a notation that resembles Java.
final class TermText {

    private static final int MAX_DEPTH = 4;

    private static final Map<String, String> SYMBOLS =
            Map.of(
                    "ADD", "+", "SUB", "-", "MUL", "*", "DIV", "/", "REM", "%", "AND", "&", "OR",
                    "|", "XOR", "^", "SHL", "<<", "SHR", ">>");

    private TermText() {}

    static String of(Term term) {
        return of(term, MAX_DEPTH);
    }

    static String ofCondition(Term condition, boolean holds) {
        if (condition.is(Tag.EQUAL)
                && condition.get(1).equals(Term.FALSE)
                && condition.get(0).descriptor().equals("Z")) {
            return (holds ? "!" : "") + of(condition.get(0));
        }
        return holds ? of(condition) : "!(" + of(condition) + ")";
    }

    /// Returns a class's name without its package and its enclosing classes.
    static String simpleName(String name) {
        return name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1);
    }

    private static String of(Term term, int depth) {
        if (depth < 0) {
            return "…";
        }
        if (term.operator instanceof Component it) {
            return of(term.get(0), depth) + "." + it.name();
        }
        boolean hasHeap =
                term.operator instanceof Call
                        || term.operator instanceof Allocation
                        || term.is(Tag.BROADCAST)
                        || term.is(Tag.SEND_ALL);
        var parts =
                term.arguments.stream().skip(hasHeap ? 1 : 0).map(it -> of(it, depth - 1)).toList();
        return switch (term.operator) {
            case Literal(String value) -> '"' + value + '"';
            case Literal it -> it.value().toString();
            case EnumConstant it -> it.name();
            case ClassLiteral it -> it.simpleName() + ".class";
            case Input it -> it.name();
            case Bound _ -> "a variable";
            case Instance it -> call("new " + simpleName(it.type()), parts);
            case Call it -> call(it, parts);
            case Allocation it -> call(it.call(), parts);
            case Calculation it -> calculation(it, parts);
            case Tag it -> tagged(it, parts);
            default -> "a lambda";
        };
    }

    private static String call(Call function, List<String> parts) {
        var name = function.name();
        return name.endsWith(".<init>")
                ? call("new " + simpleName(name.replace(".<init>", "")), parts)
                : call(simpleName(name), parts);
    }

    private static String call(String name, List<String> parts) {
        return name + "(" + String.join(", ", parts) + ")";
    }

    private static String calculation(Calculation calculation, List<String> parts) {
        var name = calculation.opcode().name();
        var symbol = SYMBOLS.get(name.substring(1));
        var text =
                symbol == null
                        ? call(name.toLowerCase(Locale.ROOT), parts)
                        : "(" + String.join(" " + symbol + " ", parts) + ")";
        return Arithmetic.mayWrap(calculation) ? "unchecked " + text : text;
    }

    private static String tagged(Tag tag, List<String> parts) {
        var name = tag.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return switch (tag) {
            case EQUAL, SAME -> String.join(" == ", parts);
            case INT_LESS, LONG_LESS -> String.join(" < ", parts);
            case BOX, UNBOX -> parts.getLast();
            case CONSTANT -> parts.getFirst().replace("\"", "");
            case INSTANCE_OF ->
                    parts.getLast()
                            + " instanceof "
                            + simpleName(parts.getFirst()).replace("\"", "");
            case SENDS, TUPLE -> parts.toString();
            default -> parts.isEmpty() ? name : call(name, parts);
        };
    }
}
