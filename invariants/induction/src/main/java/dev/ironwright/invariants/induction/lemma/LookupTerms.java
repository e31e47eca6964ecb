package dev.ironwright.invariants.induction.lemma;

import dev.ironwright.protocols.HostId;

import java.util.List;
import java.util.Map;

/// Adds the terms that look up an element of a list or a value of a map.
record LookupTerms(TermGenerator terms, ModelTraits traits) {

    void addLookupTerms(Term containerTerm, List<Term> keyTerms) {
        for (var keyTerm : keyTerms) {
            if (keyTerm.quantifiedVariableMask() == 0
                    || keyTerm.arguments().contains(containerTerm)
                    || keyTerm.usage() != Term.Usage.INDEX
                            && !keyTerm.fits(containerTerm.kind().key())) {
                continue;
            }
            var containerAndKey = List.of(containerTerm, keyTerm);
            if (containerTerm.hasType(List.class)
                    && keyTerm.isNumber()
                    && keyTerm.usage() != Term.Usage.COUNT) {
                if (keyTerm.usage() == Term.Usage.INDEX
                        ? hasOneElementPerHost(containerTerm, keyTerm)
                        : containerTerm.quantifiedVariableMask() != 0) {
                    addListElementTerm(containerAndKey, 0);
                }
                if (containerTerm.quantifiedVariableMask() != 0
                        && keyTerm.usage() != Term.Usage.INDEX) {
                    addListElementTerm(containerAndKey, 1);
                }
            } else if (containerTerm.hasType(Map.class)
                    && TermGenerator.isAssignable(
                            containerTerm.typeArgument(Map.class, 0), keyTerm)) {
                var lookupTerm =
                        new Term(
                                containerTerm.typeArgument(Map.class, 1),
                                new Term.ExpressionText("{0}.get({1})", "{0}[{1}]"),
                                containerAndKey,
                                args -> ((Map<?, ?>) args[0]).get(args[1]));
                terms.addWithDerivedTerms(
                        lookupTerm
                                .guardedBy("{0}.containsKey({1})", "!{0}.containsKey({1})")
                                .ofKind(containerTerm.kind().element())
                                .addCost(1),
                        2);
            }
        }
    }

    /// Returns whether the list `listTerm` always has one element for each host of a role, so
    /// that it can be indexed by host.
    ///
    /// @param indexTerm a term for the index of a host within that role
    private boolean hasOneElementPerHost(Term listTerm, Term indexTerm) {
        var hostIds = terms.possibleValues(indexTerm.arguments().getFirst());
        return terms.possibleValues(listTerm).stream()
                .allMatch(listValue ->
                        hostIds.stream()
                                .allMatch(id ->
                                        traits.roleSize(((HostId) id).role())
                                                == ((List<?>) listValue).size()));
    }

    /// Adds the term `list.get(index - indexBase)`, with its bounds checks. `listAndIndex`
    /// holds the terms for `list` and `index`, and `indexBase` is 0 or 1.
    private void addListElementTerm(List<Term> listAndIndex, int indexBase) {
        var indexTerm = listAndIndex.get(1);
        var offsetCode = indexBase == 0 ? "" : " - 1";
        var indexCode = indexTerm.hasType(Long.class) ? "Math.toIntExact({1})" : "{1}";
        var elementTerm =
                new Term(
                        listAndIndex.getFirst().typeArgument(List.class, 0),
                        new Term.ExpressionText(
                                "{0}.get(" + indexCode + offsetCode + ")",
                                "{0}[{1}" + offsetCode + "]"),
                        listAndIndex,
                        args ->
                                ContainerTerms.elementOrNull(
                                        args[0], ((Number) args[1]).longValue() - indexBase));
        if (indexTerm.usage() != Term.Usage.INDEX) {
            elementTerm.guardedBy("{1} >= " + indexBase, "{1} < " + indexBase);
        }
        elementTerm.guardedBy(
                indexBase == 0 ? "{1} < {0}.size()" : "{1} <= {0}.size()",
                indexBase == 0 ? "{1} >= {0}.size()" : "{1} > {0}.size()");
        terms.addWithDerivedTerms(
                elementTerm
                        .addCost(1 + 2 * indexBase)
                        .ofKind(listAndIndex.getFirst().kind().element()),
                2);
    }
}
