package dev.ironwright.reports.overview;

import dev.ironwright.invariants.Mentions;
import dev.ironwright.protocols.model.Component;

import java.lang.reflect.RecordComponent;
import java.util.HashSet;
import java.util.List;

/// The fields that a trace's claim reads.
final class ClaimReads {

    private final List<Mentions> mentions;

    ClaimReads(TraceOverview.Subject subject) {
        var model = subject.instance().model();
        var claims = subject.claimName().flatMap(model::claim).map(List::of).orElse(model.claims());
        var readers = new HashSet<Class<?>>();
        for (var claim : claims) {
            readers.add(claim.record());
            for (var component : claim.components()) {
                switch (component) {
                    case Component.GhostVariables it -> readers.add(it.type());
                    case Component.Abstraction it -> readers.add(it.refinement().record());
                    default -> {}
                }
            }
        }
        mentions = readers.stream().map(it -> Mentions.by(it, subject.instance())).toList();
    }

    /// Includes the fields that the claim's ghost variables record.
    boolean readsField(RecordComponent component) {
        return mentions.stream().anyMatch(it -> it.readsComponent(component));
    }
}
