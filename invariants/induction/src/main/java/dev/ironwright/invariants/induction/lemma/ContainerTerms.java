package dev.ironwright.invariants.induction.lemma;

import com.google.common.reflect.TypeToken;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Derives terms from optionals, collections, maps and map entries, such as a list's size.
final class ContainerTerms {

    private ContainerTerms() {}

    static boolean isContainer(Term term) {
        return Stream.of(Optional.class, Collection.class, Map.class, Map.Entry.class)
                .anyMatch(term::hasType);
    }

    static List<Term> derivedTerms(Term term) {
        if (term.hasType(Optional.class)) {
            return List.of(
                    term.deriveTerm(
                                    term.typeArgument(Optional.class, 0),
                                    "{0}.get()",
                                    "{0}",
                                    args -> ((Optional<?>) args[0]).orElse(null))
                            .guardedBy("{0}.isPresent()", "{0}.isEmpty()")
                            .ofKind(term.kind().element()));
        }
        if (term.hasType(Collection.class)) {
            return collectionTerms(term);
        }
        if (term.hasType(Map.class)) {
            var keySetType =
                    TypeToken.of(term.type())
                            .resolveType(returnType(Map.class, "keySet"))
                            .getType();
            return List.of(
                    term.deriveTerm(
                                    keySetType,
                                    "{0}.keySet()",
                                    "{0}.keys",
                                    args -> ((Map<?, ?>) args[0]).keySet())
                            .ofKind(term.kind().keySet()));
        }
        if (term.hasType(Map.Entry.class)) {
            return List.of(
                    term.deriveTerm(
                                    term.typeArgument(Map.Entry.class, 0),
                                    "{0}.getKey()",
                                    "{0}.key",
                                    args -> ((Map.Entry<?, ?>) args[0]).getKey())
                            .ofKind(term.kind().key()),
                    term.deriveTerm(
                                    term.typeArgument(Map.Entry.class, 1),
                                    "{0}.getValue()",
                                    "{0}.value",
                                    args -> ((Map.Entry<?, ?>) args[0]).getValue())
                            .ofKind(term.kind().element()));
        }
        return List.of();
    }

    private static List<Term> collectionTerms(Term term) {
        var sizeTerm =
                term.deriveTerm(
                                int.class,
                                "{0}.size()",
                                "{0}.size",
                                args -> ((Collection<?>) args[0]).size())
                        .ofKind(term.kind().key());
        if (!term.hasType(List.class) || term.quantifiedVariableMask() == 0) {
            return List.of(term.hasType(Set.class) ? sizeTerm.usedAs(Term.Usage.COUNT) : sizeTerm);
        }
        var elementType = term.typeArgument(List.class, 0);
        var firstElementTerm =
                term.deriveTerm(
                        elementType,
                        "{0}.getFirst()",
                        "{0}.first",
                        args -> elementOrNull(args[0], 0));
        var lastElementTerm =
                term.deriveTerm(
                        elementType,
                        "{0}.getLast()",
                        "{0}.last",
                        args -> elementOrNull(args[0], ((List<?>) args[0]).size() - 1));
        return List.of(
                sizeTerm,
                lastElementTerm.asListEnd().addCost(2),
                firstElementTerm.asListEnd().addCost(3));
    }

    static @Nullable Object elementOrNull(Object list, long index) {
        return index >= 0 && index < ((List<?>) list).size()
                ? ((List<?>) list).get((int) index)
                : null;
    }

    static Type returnType(Class<?> declaringClass, String name) {
        return Arrays.stream(declaringClass.getMethods())
                .filter(method -> method.getName().equals(name))
                .findFirst()
                .orElseThrow()
                .getGenericReturnType();
    }
}
