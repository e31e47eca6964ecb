package dev.ironwright.prover;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The structure that a model's annotations give to its proofs. It serves only for display.
///
/// @param theorems the claims that `@Theorem` names
/// @param lemmasByClaim the lemmas that each claim's `@Proof` names
public record ProofOutline(List<String> theorems, Map<String, List<String>> lemmasByClaim) {

    public static final ProofOutline NONE = new ProofOutline(List.of(), Map.of());

    /// Reads the annotations of the protocol, its claims and the types that contain them. Malformed
    /// annotations give [#NONE], and are reported by a proof.
    ///
    /// @param model a model that includes its proof-only claims
    public static ProofOutline of(Model model) {
        var owners = new LinkedHashSet<Class<?>>();
        for (var claim : model.claims()) {
            for (Class<?> type = claim.record(); type != null; type = type.getEnclosingClass()) {
                owners.add(type);
            }
        }
        try {
            return fromPlans(ProofPlans.of(model, List.copyOf(owners)));
        } catch (MistakeException _) {
            return NONE;
        }
    }

    private static ProofOutline fromPlans(ProofPlans plans) {
        var theorems = new ArrayList<>(Values.map(plans.theorem(), ClaimType::name));
        plans.options().stream()
                .flatMap(it -> Stream.of(it.liveness()))
                .forEach(it -> theorems.add(it.getSimpleName()));
        var lemmas = new HashMap<String, List<String>>();
        plans.plansByClaim()
                .forEach((claim, plan) ->
                        lemmas.put(
                                claim.name(),
                                plan.lemmas().stream()
                                        .filter(it -> !it.equals(claim))
                                        .map(ClaimType::name)
                                        .distinct()
                                        .toList()));
        return new ProofOutline(List.copyOf(theorems), Map.copyOf(lemmas));
    }

    public List<String> lemmasOf(String claimName) {
        return lemmasByClaim.getOrDefault(claimName, List.of());
    }
}
