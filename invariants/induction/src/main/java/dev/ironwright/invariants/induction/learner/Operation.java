package dev.ironwright.invariants.induction.learner;

import java.util.EnumSet;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The operations of an [Expression], with their templates in Java and in English. In those,
/// `{0}` is the first operand, `{}` is the detail, and `[a|b]` is `b` in a negated predicate.
public enum Operation {
    VARIABLE("{}", "{}"),
    BOUNDS("bounds", "bounds"),
    CONSTANT("{}", "{}"),
    FIELD("{0}.{}()", "{0}'s {}"),
    CONTENT("{0}.get()", "{0}"),
    CAST("(({}) {0})", "{0}"),
    SIZE("{0}.size()", "{0} size"),
    LOOKUP("{0}.get({1})", "{0} entry at {1}"),
    LOOKUP_OR_DEFAULT("{0}.getOrDefault({1}, {2})", "{0} entry at {1}"),
    HOST_INDEX("{0}.index()", "{0}'s index"),
    /// A call of a helper method. The first operand is the receiver, which a static one ignores.
    CALL("{}", "{}"),
    PLUS("{0} + {1}", "{0} plus {1}"),
    MINUS("{0} - {1}", "{0} minus {1}"),
    TIMES("{0} * {1}", "{0} times {1}"),
    DIVIDE("{0} / {1}", "{0} over {1}"),
    MODULO("Math.floorMod({0}, {1})", "{0} modulo {1}"),
    IS_TRUE("[|!]{0}", "{0} is [true|false]"),
    IS_PRESENT("{0}.is[Present|Empty]()", "{0} is [present|absent]"),
    IS_EMPTY("[|!]{0}.isEmpty()", "{0} is [|not ]empty"),
    IS_INSTANCE("[|!(]{0} instanceof {}[|)]", "{0} is [|not ]of type {}"),
    EQUALS("[|!]{0}.equals({1})", "{0} is [|not ]{1}"),
    LESS("{0} [<|>=] {1}", "{0} is [below|at least] {1}"),
    CONTAINS("[|!]{0}.contains({1})", "{1} is [|not ]in {0}"),
    INCLUDES("[|!]{0}.containsAll({1})", "{1} is [|not ]a subset of {0}"),
    IS_PREFIX(
            "[|!]({0}.size() <= {1}.size() && {1}.subList(0, {0}.size()).equals({0}))",
            "{0} is [|not ]a prefix of {1}"),
    PRECEDES_ON_RING(
            "Integer.compareUnsigned({1}.index() - {0}.index(), {2}.index() - {0}.index()) [<|>=]"
                    + " 0",
            "{1} [precedes|does not precede] {2} on the ring from {0}");

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\d?)}|\\[(.*?)\\|(.*?)]");

    final String java;
    final String english;

    Operation(String java, String english) {
        this.java = java;
        this.english = english;
    }

    boolean isInfixArithmetic() {
        return EnumSet.range(PLUS, DIVIDE).contains(this);
    }

    /// Fills in a template from left to right.
    static String fill(
            String template, boolean truth, Supplier<String> detail, IntFunction<String> operands) {
        return PLACEHOLDER
                .matcher(template)
                .replaceAll(match -> {
                    var index = match.group(1);
                    if (index == null) {
                        return match.group(truth ? 2 : 3);
                    }
                    return Matcher.quoteReplacement(
                            index.isEmpty()
                                    ? detail.get()
                                    : operands.apply(Integer.parseInt(index)));
                });
    }
}
