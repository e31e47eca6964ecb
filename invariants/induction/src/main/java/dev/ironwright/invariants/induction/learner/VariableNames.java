package dev.ironwright.invariants.induction.learner;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.lang.model.SourceVersion;

/// The identifiers that the comment and the Java of a lemma share.
final class VariableNames {
    private static final Set<String> RESERVED =
            Set.of(
                    "bounds",
                    "holds",
                    "clone",
                    "finalize",
                    "notify",
                    "notifyAll",
                    "wait",
                    "getClass",
                    "hashCode",
                    "toString",
                    "java",
                    "dev");

    private final Map<Object, String> names = new HashMap<>();

    /// Names all variables, from the outermost to the innermost.
    VariableNames(Implication lemma) {
        lemma.variables().forEach(this::of);
        lemma.boundVariables().forEach(this::of);
    }

    boolean isUsed(String name) {
        return names.containsValue(name);
    }

    String of(Variable variable) {
        return of(
                variable.isGlobal() ? variable.sort() : variable,
                variable.slot() == Variable.MEMBER ? "Member" : Implication.nounOf(variable));
    }

    /// Returns the identifier of a key. A new one is derived from a capitalized noun.
    String of(Object key, String noun) {
        return names.computeIfAbsent(
                key,
                _ -> {
                    var name = Character.toLowerCase(noun.charAt(0)) + noun.substring(1);
                    boolean isLegal =
                            SourceVersion.isName(name)
                                    && !RESERVED.contains(name)
                                    && !name.equals(noun);
                    return Stream.concat(
                                    Stream.of(
                                            isLegal ? name : "the" + noun,
                                            "other" + noun,
                                            "third" + noun),
                                    IntStream.iterate(4, i -> i + 1).mapToObj(i -> name + i))
                            .filter(it -> !isUsed(it))
                            .findFirst()
                            .orElseThrow();
                });
    }
}
