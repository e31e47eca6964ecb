package dev.ironwright.workbench.claims;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.ProofOutline;
import dev.ironwright.reports.ClaimKind;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Arranges claims along their `@Proof` annotations, starting with the theorems of the latest
/// proof. Lemmas can be shared and can use each other, but each gets one row: below the first
/// theorem that needs it, at the smallest depth.
final class ClaimTree {

    private final Map<String, ClaimRow> rowsByName;
    private final ProofOutline outline;
    private final Optional<ProofResult> proof;
    private final List<ClaimRow> theorems;
    private final List<ClaimRow> roots;

    /// The content of a row.
    sealed interface Entry {
        String name();
    }

    record ClaimEntry(ClaimRow row, String kindText) implements Entry {
        @Override
        public String name() {
            return row.name();
        }
    }

    /// @param claimName the claim that rests on the premise
    record PremiseEntry(Premise premise, String claimName) implements Entry {
        @Override
        public String name() {
            return premise.name();
        }
    }

    /// The parent of the lemmas that no theorem names, and that several may use.
    record SharedLemmas() implements Entry {
        @Override
        public String name() {
            return "Shared lemmas";
        }
    }

    record Branch(Entry entry, List<Branch> children) {}

    /// @param proof the latest attempt, which may be outdated
    ClaimTree(List<ClaimRow> rows, ProofOutline outline, Optional<ProofResult> proof) {
        rowsByName = new LinkedHashMap<>();
        rows.forEach(it -> rowsByName.put(it.name(), it));
        this.outline = outline;
        this.proof = proof;
        var mainClaims = findMainClaims(rows);
        var requested = rowsOf(proof.map(ProofResult::requestedNames).orElse(List.of()));
        var requestedMain = Values.filter(mainClaims, requested::contains);
        // A liveness claim is attempted only if the user has selected it.
        theorems =
                (requestedMain.isEmpty() ? requested : requestedMain)
                        .stream()
                                .sorted(Comparator.comparing(it -> !it.kind().isLiveness()))
                                .toList();
        roots = Values.concat(theorems, Values.filter(mainClaims, it -> !theorems.contains(it)));
    }

    /// Returns the claims that the latest proof attempted for their own sake.
    List<ClaimRow> theorems() {
        return theorems;
    }

    Optional<String> firstClaimName() {
        return roots.stream().findFirst().map(ClaimRow::name);
    }

    List<String> lemmaNamesOf(ClaimRow row) {
        return outline.lemmasOf(row.name());
    }

    /// Returns the assumptions and contracts of a claim, including those of its lemmas.
    List<Premise> premisesOf(ClaimRow row) {
        var contracts = proof.map(it -> it.contractsOf(row.name())).orElse(List.of());
        return Values.concat(row.assumptions(), contracts).stream()
                .distinct()
                .sorted(Comparator.comparing(Premise::kind))
                .toList();
    }

    String kindTextOf(ClaimRow row) {
        if (!row.isLemma()) {
            return row.kindText();
        }
        return roots.contains(row) ? "theorem" : "lemma";
    }

    List<Branch> branches() {
        var layout = new Layout(roots);
        roots.forEach(layout::placeLemmas);
        var unnamed = layout.placeRemaining(List.copyOf(rowsByName.values()));
        var provable = Values.filter(roots, it -> ProofOptions.isProvable(it.kind()));
        var branches = new ArrayList<Branch>();
        if (provable.size() == 1) {
            layout.children.putAll(provable.getFirst().name(), unnamed);
        }
        roots.forEach(root -> branches.add(layout.branchOf(root, true)));
        var shared = new ArrayList<Branch>();
        if (provable.size() != 1) {
            unnamed.forEach(it -> shared.add(layout.branchOf(it, false)));
        }

        if (!shared.isEmpty()) {
            branches.add(new Branch(new SharedLemmas(), shared));
        }
        return branches;
    }

    /// Returns the declared theorems, and the claims that do not merely serve another.
    private List<ClaimRow> findMainClaims(List<ClaimRow> rows) {
        var declared = rowsOf(outline.theorems());
        var layout = new Layout(declared);
        declared.forEach(layout::placeLemmas);
        var candidates = Values.filter(rows, it -> !it.isLemma() || it.kind().isLiveness());
        var others =
                layout.placeRemaining(
                        candidates.isEmpty() && declared.isEmpty() ? rows : candidates);
        var proofOnlyFirst =
                rows.stream()
                        .filter(others::contains)
                        .sorted(
                                Comparator.comparing(it ->
                                        !it.isLemma() || it.kind() == ClaimKind.LIVENESS_LEMMA));
        return Values.concat(declared, proofOnlyFirst.toList());
    }

    private List<ClaimRow> rowsOf(List<String> names) {
        return names.stream()
                .distinct()
                .flatMap(it -> Stream.ofNullable(rowsByName.get(it)))
                .toList();
    }

    /// A claim that searches check is never hidden below a proof-only one.
    private List<ClaimRow> possibleChildrenOf(ClaimRow row) {
        return Values.filter(rowsOf(lemmaNamesOf(row)), it -> it.isLemma() || !row.isLemma());
    }

    /// Assigns each claim to at most one parent.
    private final class Layout {
        private final Set<String> placedNames = new HashSet<>();
        private final Set<Premise> placedPremises = new HashSet<>();
        private final ListMultimap<String, ClaimRow> children = ArrayListMultimap.create();

        Layout(List<ClaimRow> topRows) {
            topRows.forEach(it -> placedNames.add(it.name()));
        }

        void placeLemmas(ClaimRow root) {
            var queue = new ArrayDeque<>(List.of(root));
            while (!queue.isEmpty()) {
                var parent = queue.remove();
                for (var lemma : possibleChildrenOf(parent)) {
                    if (placedNames.add(lemma.name())) {
                        children.put(parent.name(), lemma);
                        queue.add(lemma);
                    }
                }
            }
        }

        /// Returns the rows that get no parent: the unused ones, and those that start a cycle.
        List<ClaimRow> placeRemaining(List<ClaimRow> rows) {
            var usedNames =
                    rows.stream()
                            .flatMap(it -> possibleChildrenOf(it).stream())
                            .map(ClaimRow::name)
                            .collect(Collectors.toSet());
            var unusedFirst = new ArrayList<>(rows);
            unusedFirst.sort(Comparator.comparing(it -> usedNames.contains(it.name())));
            var topRows = new ArrayList<ClaimRow>();
            for (var row : unusedFirst) {
                if (placedNames.add(row.name())) {
                    topRows.add(row);
                    placeLemmas(row);
                }
            }
            return topRows;
        }

        /// A root lists all of its premises, and a lemma only those that have no row yet.
        Branch branchOf(ClaimRow row, boolean isRoot) {
            var branches = new ArrayList<Branch>();
            for (var premise : premisesOf(row)) {
                if (placedPremises.add(premise) || isRoot) {
                    branches.add(new Branch(new PremiseEntry(premise, row.name()), List.of()));
                }
            }
            children.get(row.name()).forEach(it -> branches.add(branchOf(it, false)));
            return new Branch(new ClaimEntry(row, kindTextOf(row)), branches);
        }
    }
}
