package dev.ironwright.explorer.internal.simulation;

import dev.ironwright.explorer.Coverage.ClaimCoverage;
import dev.ironwright.explorer.StrayValues;
import dev.ironwright.explorer.analysis.ReachedValues;
import dev.ironwright.explorer.analysis.ValueSurvey;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Values;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/// What walks have shown about a model that may deserve a warning.
///
/// @param claims how often each claim was evaluated; empty if that is unknown
public record ModelUse(List<ClaimCoverage> claims, StrayValues strayValues) {
    public static final ModelUse NONE = new ModelUse(List.of(), StrayValues.NONE);

    static ModelUse of(Tables tables, Monitor monitor) {
        var types = tables.instance().model().claims();
        var tuples = monitor.tuples();
        var premises = monitor.premises();
        var claims = new ArrayList<ClaimCoverage>();
        for (int i = 0; i < Math.min(types.size(), tuples.length); i++) {
            claims.add(
                    new ClaimCoverage(
                            types.get(i).name(),
                            tuples[i],
                            premises.get(i),
                            new ReachedValues(tables).hidesPacketCopies(types.get(i))));
        }
        return new ModelUse(claims, ValueSurvey.of(tables));
    }

    ModelUse plus(ModelUse other) {
        var byName = new LinkedHashMap<String, ClaimCoverage>();
        Values.concat(claims, other.claims)
                .forEach(it -> byName.merge(it.claim(), it, ModelUse::sum));
        return new ModelUse(
                List.copyOf(byName.values()),
                strayValues.equals(StrayValues.NONE) ? other.strayValues : strayValues);
    }

    private static ClaimCoverage sum(ClaimCoverage one, ClaimCoverage other) {
        var premises = new LinkedHashMap<>(one.premises());
        other.premises().forEach((name, count) -> premises.merge(name, count, Long::sum));
        return new ClaimCoverage(
                one.claim(),
                one.tuples() + other.tuples(),
                premises,
                one.hiddenCopies() || other.hiddenCopies());
    }
}
