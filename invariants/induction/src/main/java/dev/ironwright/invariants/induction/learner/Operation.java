package dev.ironwright.invariants.induction.learner;

import java.util.EnumSet;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The operations of an [Expression], with their templates in Java, in comments and in names.
/// `{0}` is the first operand, `{}` is the detail, and `[a|b]` is `b` in a negated predicate.
public enum Operation {
    VARIABLE("{}", "{}", "{}"),
    BOUNDS("bounds", "bounds", ""),
    CONSTANT("{}", "{}", "{}"),
    FIELD("{0}.{}()", "{0}.{}", "{}"),
    CONTENT("{0}.get()", "{0}.get()", "{0}"),
    CAST("(({}) {0})", "({0} as {})", "{}"),
    SIZE("{0}.size()", "{0}.size()", "{0}Size"),
    LOOKUP("{0}.get({1})", "{0}[{1}]", "{0}"),
    LOOKUP_OR_DEFAULT("{0}.getOrDefault({1}, {2})", "{0}.getOrDefault({1}, {2})", "{0}"),
    FIRST("{0}.getFirst()", "{0}.getFirst()", "{0}Head"),
    LAST("{0}.getLast()", "{0}.getLast()", "{0}Last"),
    /// The number of hosts of a [Sort].
    ROLE_SIZE("{}.size()", "count({})", "HostCount"),
    /// The set of the values of a [ValueDomain].
    DOMAIN("{}", "bounds.{}", ""),
    HOST_INDEX("{0}.index()", "{0}.index()", "{0}Index"),
    /// The reading of a host's clock. In Java, the detail is the name of the `Environment`.
    CLOCK("{}.clock({0}.id()).tick()", "clock({0})", "{0}Clock"),
    /// A call of a helper method. The first operand is the receiver, which a static one ignores.
    CALL("{}", "{}", "{}"),
    PLUS("{0} + {1}", "{0} + {1}", "{0}Plus{1}"),
    MINUS("{0} - {1}", "{0} - {1}", "{0}Minus{1}"),
    TIMES("{0} * {1}", "{0} * {1}", "{0}Times{1}"),
    DIVIDE("{0} / {1}", "{0} / {1}", "{0}Over{1}"),
    MODULO("Math.floorMod({0}, {1})", "floorMod({0}, {1})", "{0}Modulo{1}"),
    IS_TRUE("[|!]{0}", "[|!]{0}", "[|Not]{0}"),
    IS_PRESENT("{0}.is[Present|Empty]()", "{0}.is[Present|Empty]()", "{0}[Present|Absent]"),
    IS_EMPTY("[|!]{0}.isEmpty()", "[|!]{0}.isEmpty()", "{0}[|Not]Empty"),
    IS_INSTANCE("[|!(]{0} instanceof {}[|)]", "{0} is [|not ]{}", "{0}[Is|Not]{}"),
    EQUALS("[|!]{0}.equals({1})", "{0} [==|!=] {1}", "{0}[Is|Not]{1}"),
    LESS("{0} [<|>=] {1}", "{0} [<|>=] {1}", "{0}[Below|AtLeast]{1}"),
    CONTAINS("[|!]{0}.contains({1})", "{1} [|not ]in {0}", "{1}[|Not]In{0}"),
    IN_LIST("[|!]{0}.contains({1})", "{1} [|not ]in {0}", "{1}[|Not]In{0}"),
    OVERLAPS(
            "[!|]java.util.Collections.disjoint({0}, {1})",
            "{0} [overlaps|is disjoint from] {1}", "{0}[Overlaps|DisjointFrom]{1}"),
    INCLUDES("[|!]{0}.containsAll({1})", "{1} is [|not ]a subset of {0}", "{1}[|Not]Within{0}"),
    IS_PREFIX(
            "[|!]({0}.size() <= {1}.size() && {1}.subList(0, {0}.size()).equals({0}))",
            "{0} is [|not ]a prefix of {1}", "{0}[|Not]Prefixes{1}"),
    PRECEDES_ON_RING(
            "Integer.compareUnsigned({1}.index() - {0}.index(), {2}.index() - {0}.index())"
                    + " [<|>=] 0",
            "{1} [precedes|does not precede] {2} on the ring from {0}",
            "{1}[|Not]Between{0}And{2}"),
    /// This and the following tests read the positions of packets. Their detail is a message class.
    PRECEDES(
            "[|!]{0}.precedes({1})", "{0} [precedes|does not precede] {1}", "{0}[|Not]Precedes{1}"),
    NONE_AHEAD(
            "[|!]{0}.ahead({}.class).isEmpty()",
            "[no|some] {} is ahead of {0}", "[No|Some]{}Ahead"),
    NONE_BEHIND(
            "[|!]{0}.behind({}.class).isEmpty()",
            "[no|some] {} is behind {0}", "[No|Some]{}Behind"),
    NONE_BETWEEN(
            "[|!]{0}.between({1}, {}.class).isEmpty()",
            "[no|some] {} is between {0} and {1}", "[No|Some]{}Between");

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\d?)}|\\[(.*?)\\|(.*?)]");

    final String java;
    final String inComment;
    final String inName;

    Operation(String java, String inComment, String inName) {
        this.java = java;
        this.inComment = inComment;
        this.inName = inName;
    }

    /// Returns true for a test of the positions of packets.
    public boolean readsOrder() {
        return compareTo(PRECEDES) >= 0;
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
