package dev.ironwright.invariants.induction.learner;

import dev.ironwright.invariants.induction.learner.Condition.Atom;
import dev.ironwright.invariants.induction.learner.Condition.Exists;
import dev.ironwright.invariants.induction.learner.Condition.Junction;
import dev.ironwright.invariants.induction.learner.Condition.Not;
import dev.ironwright.invariants.induction.learner.Condition.Quorum;
import dev.ironwright.protocols.Values;

import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// States a lemma as a sentence, with the variables of its Java and with paths for its terms.
record LemmaComment(Implication lemma, VariableNames names) {
    private static final Set<String> ENVELOPE_FIELDS =
            Set.of("id", "state", "source", "destination", "message");

    String sentence() {
        if (lemma.isUniqueness()) {
            return uniqueness();
        }
        var idle = lemma.idlePackets();
        var packets = Values.map(idle, Implication::nounOf);
        if (lemma.conclusion().split(false).isEmpty() && idle.equals(lemma.variables())) {
            return packets.size() == 1
                    ? "No %s is in the network.".formatted(packets.getFirst())
                    : String.join(" and ", packets) + " packets are never in the network together.";
        }
        var universal = Values.filter(lemma.variables(), it -> !idle.contains(it) && !isSingle(it));
        var text = clause(lemma.conclusion());
        if (!lemma.premises().isEmpty()) {
            text = operands(lemma.premises(), " and ") + " implies " + text;
        }
        if (!universal.isEmpty()) {
            var ranges = Values.map(universal, it -> "each " + declaration(it));
            text = "for " + String.join(" and ", ranges) + ": " + text;
        }
        return idle.isEmpty()
                ? LemmaName.capitalized(text) + "."
                : "If the network has %s packets, then %s."
                        .formatted(String.join(" and ", packets), text);
    }

    private String uniqueness() {
        var sort = lemma.variables().getFirst().sort();
        var keys = Values.map(lemma.premises(), it -> Implication.sharedField(it).orElseThrow());
        return "All %s %s%s have the same %s."
                .formatted(
                        sort.type().getSimpleName(),
                        sort.isPacket() ? "packets" : "hosts",
                        keys.isEmpty() ? "" : " with the same " + String.join(" and ", keys),
                        Implication.sharedField(lemma.conclusion()).orElseThrow());
    }

    private static boolean isSingle(Variable variable) {
        return variable.isComponent() && variable.sort().isSingle();
    }

    private String declaration(Variable variable) {
        var name = "`" + names.of(variable) + "`";
        return variable.collection()
                .map(it -> name + (it.isList() ? " of `" : " in `") + path(it, true) + "`")
                .orElse(variable.sort().isPacket() ? "packet " + name : name);
    }

    private String operands(List<Condition> operands, String separator) {
        return operands.stream()
                .map(it ->
                        it instanceof Junction || !it.isLocal()
                                ? "(" + clause(it) + ")"
                                : clause(it))
                .collect(Collectors.joining(separator));
    }

    private String clause(Condition condition) {
        return switch (condition) {
            case Atom atom -> comparison(atom);
            case Not(Atom atom) ->
                    comparison(atom.opposite())
                            + (lemma.assumesDefined(atom) ? "" : " (if defined)");
            case Junction(var isConjunction, var operands) ->
                    operands.isEmpty()
                            ? "`" + isConjunction + "`"
                            : operands(operands, isConjunction ? " and " : " or ");
            case Exists exists -> existence(exists, true);
            case Not(Exists exists) -> existence(exists, false);
            case Quorum quorum -> quorum(quorum, true);
            case Not(Quorum quorum) -> quorum(quorum, false);
            case Not(var operand) -> "(" + clause(operand.negated()) + ")";
        };
    }

    private String comparison(Atom original) {
        var atom = Implication.simplified(original);
        return "`" + path(atom.predicate(), atom.truth()) + "`";
    }

    private String existence(Exists exists, boolean truth) {
        if (isSingle(exists.variable())) {
            return clause(truth ? exists.body() : exists.body().negated());
        }
        var witness = (truth ? "some " : "no ") + declaration(exists.variable());
        return exists.body().split(true).isEmpty()
                ? witness + " exists"
                : witness
                        + (exists.body() instanceof Atom || exists.body() instanceof Junction
                                ? " satisfies "
                                : " is such that ")
                        + clause(exists.body());
    }

    private String quorum(Quorum quorum, boolean truth) {
        var role = quorum.member().sort().type().getSimpleName();
        var body = "`%s`, %s".formatted(names.of(quorum.member()), clause(quorum.body()));
        if (quorum.threshold().isEmpty()) {
            return "%sfor each %s %s".formatted(truth ? "" : "not ", role, body);
        }
        var size = quorum.threshold().get();
        return "there is %s quorum (%s `%s` %s hosts) in which for each %s"
                .formatted(
                        truth ? "a" : "no",
                        size.isStrict() ? "more than" : "at least",
                        size.factor() == 1
                                ? path(size.limit(), true)
                                : factor(size.limit()) + " / " + size.factor(),
                        role,
                        body);
    }

    private String factor(Expression term) {
        return (term.operation().isInfixArithmetic() ? "(%s)" : "%s").formatted(path(term, true));
    }

    private String path(Expression term, boolean truth) {
        if (term.is(Operation.FIELD)) {
            return prefixOf(term.operand(0), term.fieldName()) + term.fieldName();
        }
        return Operation.fill(
                term.operation().inComment,
                truth,
                () -> detailOf(term),
                i ->
                        term.operation().isInfixArithmetic()
                                ? factor(term.operand(i))
                                : path(term.operand(i), true));
    }

    /// Omits `get()`, `state`, `message` and the only shared record, if that is unambiguous.
    private String prefixOf(Expression owner, String field) {
        if (owner.detail() instanceof Variable variable
                && variable.isGlobal()
                && lemma.globalCount() == 1
                && !names.isUsed(field)) {
            return "";
        }
        boolean isImplicit =
                owner.is(Operation.CONTENT)
                        || owner.isEnvelopeField() && !ENVELOPE_FIELDS.contains(field);
        return path(isImplicit ? owner.operand(0) : owner, true) + ".";
    }

    private String detailOf(Expression term) {
        return switch (term.detail()) {
            case Variable variable -> names.of(variable);
            case Sort role -> role.type().getSimpleName();
            case ValueDomain domain -> domain.name();
            case Class<?> type -> type.getSimpleName();
            case HelperMethod helper -> {
                var arguments = Values.map(Values.tail(term.operands()), it -> path(it, true));
                var call = helper.method().getName() + "(" + String.join(", ", arguments) + ")";
                yield Modifier.isStatic(helper.method().getModifiers())
                        ? call
                        : prefixOf(term.operand(0), call) + call;
            }
            // A comment ends at a line break, even at one that is written as a Unicode escape.
            case Datum datum when datum.object() instanceof String text ->
                    '"' + text.replaceAll("[\\\\`\\p{C}\\v]", "?") + '"';
            case Datum datum when datum.object() instanceof Enum<?> constant -> constant.name();
            default -> term.detail().toString();
        };
    }
}
