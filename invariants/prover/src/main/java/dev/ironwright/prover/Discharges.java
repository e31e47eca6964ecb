package dev.ironwright.prover;

import dev.ironwright.prover.solver.QueryFolder;
import dev.ironwright.prover.system.ProofSubject;
import dev.ironwright.prover.system.Property;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The obligations that are proved so far, each with the premises and contracts that it assumes.
///
/// A discharge is conditional: it counts only while all of its premises do. A premise can still be
/// refuted and dropped, so [#contains] and [#indexFor] take the premises that remain.
final class Discharges {
    /// Identifies an obligation. Its name is unique among those of its subject.
    record Key(ProofSubject subject, String name) {}

    record Discharge(Set<Property> premises, Set<Class<?>> contracts, List<String> queryFiles) {}

    /// The latest proof of each obligation. Only the proving thread accesses this map.
    private final Map<Key, Discharge> discharges = new LinkedHashMap<>();

    /// The size of [#discharges], published for progress reports.
    private volatile int count;

    void put(Key key, Discharge discharge) {
        discharges.put(key, discharge);
        count = discharges.size();
    }

    /// Another thread may call this method.
    int count() {
        return count;
    }

    /// An earlier result is valid only if all of its premises are still available.
    boolean contains(Key key, Set<Property> availablePremises) {
        var discharge = discharges.get(key);
        return discharge != null && availablePremises.containsAll(discharge.premises);
    }

    /// Lists the obligations that concern and assume only these subjects.
    List<QueryFolder.Entry> indexFor(Set<ProofSubject> subjects) {
        var entries = new ArrayList<QueryFolder.Entry>();
        discharges.forEach((key, discharge) -> {
            if (subjects.contains(key.subject) && subjects.containsAll(discharge.premises)) {
                var contracts =
                        discharge.contracts.stream()
                                .map(it -> "contract " + it.getSimpleName())
                                .sorted();
                var names =
                        Stream.concat(discharge.premises.stream().map(Property::name), contracts)
                                .toList();
                entries.add(new QueryFolder.Entry(key.name, "proved", names, discharge.queryFiles));
            }
        });
        return entries;
    }

    /// Returns the contracts on which these subjects rest, through any premises.
    Set<Class<?>> contractsUnder(Set<ProofSubject> roots) {
        var subjects = new HashSet<>(roots);
        var contracts = new HashSet<Class<?>>();
        int knownCount = 0;
        while (knownCount < subjects.size()) {
            knownCount = subjects.size();
            discharges.forEach((key, discharge) -> {
                if (subjects.contains(key.subject)) {
                    subjects.addAll(discharge.premises);
                    contracts.addAll(discharge.contracts);
                }
            });
        }
        return contracts;
    }
}
