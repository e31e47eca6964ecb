package dev.ironwright.reports.overview;

import dev.ironwright.explorer.Step;
import dev.ironwright.invariants.Mentions;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.reports.ValueText;
import dev.ironwright.reports.explain.Provenance;
import dev.ironwright.reports.overview.TraceOverview.Detail;
import dev.ironwright.reports.overview.TraceOverview.Row;
import dev.ironwright.reports.overview.TraceOverview.Subject;
import dev.ironwright.reports.overview.ViewField.View;
import dev.ironwright.reports.suspects.Suspect;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// Writes the rows of a [TraceOverview].
final class OverviewBuilder {

    private static final int MAX_CHANGES = 3;
    private static final int MAX_MESSAGES = 3;
    private static final int MAX_DETAIL_LENGTH = 160;

    private final Subject subject;
    private final List<OverviewStep> steps;
    private final List<ViewField> candidates;
    private final Optional<ViewField> viewField;
    private final List<View> views;
    private final Provenance provenance;

    /// The state after the step that explains a loop.
    private final OptionalInt focus;

    OverviewBuilder(Subject subject, Optional<String> groupField) {
        this.subject = subject;
        var claim = new ClaimReads(subject);
        var finiteClaim =
                subject.claimName()
                        .filter(_ -> subject.repetitionStart().isEmpty())
                        .flatMap(subject.instance().model()::claim);
        boolean isViolation = finiteClaim.filter(it -> !it.is(Reachable.class)).isPresent();
        var analysed = OverviewStep.of(subject.instance(), subject.trace(), claim::readsField);
        steps = isViolation ? analysed : Values.map(analysed, OverviewStep::withoutLosses);
        candidates = ViewField.candidates(steps);
        viewField =
                groupField.isPresent()
                        ? groupField.map(ViewField::new).filter(candidates::contains)
                        : ViewField.guess(steps);
        views =
                viewField.isPresent()
                        ? viewField.get().viewsOf(steps)
                        : Collections.nCopies(steps.size(), View.NONE);
        provenance = new Provenance(subject.instance(), subject.trace());
        var start = subject.repetitionStart();
        focus = start.isEmpty() ? start : LoopFocus.find(subject.trace(), start.getAsInt());
    }

    TraceOverview build() {
        int loopStart = subject.loopStartIndex().orElse(steps.size());
        var selected = KeySteps.select(steps, views, requiredSteps(loopStart));
        var rows = new ArrayList<Row>();
        rows.add(new Row(0, "", "", "start", List.of(), false, Optional.empty(), false));
        for (int i = 0; i < steps.size(); i++) {
            var step = steps.get(i);
            var group =
                    i >= loopStart
                            ? "the loop, which repeats forever"
                            : views.get(i).equals(View.NONE)
                                    ? rows.getLast().group()
                                    : viewField.orElseThrow().name() + " " + views.get(i).text();
            var host = step.host().map(HostId::toString).orElse("");
            rows.add(
                    new Row(
                            i + 1,
                            group,
                            host,
                            subject.titleOf(i + 1),
                            detailsOf(i),
                            selected.get(i),
                            suspectAt(i + 1),
                            step.step() instanceof Step.Tick));
        }
        var paths = candidates.stream().map(ViewField::path).toList();
        return new TraceOverview(
                List.copyOf(rows), viewField.map(ViewField::path).orElse(""), paths);
    }

    private BitSet requiredSteps(int loopStart) {
        var required = new BitSet();
        for (int i = 0; i < steps.size(); i++) {
            boolean isMarked = !stallNotes(i).isEmpty() || focus.equals(OptionalInt.of(i + 1));
            required.set(
                    i,
                    isMarked
                            || suspectAt(i + 1).isPresent()
                            || i == loopStart
                            || i == steps.size() - 1);
        }
        return required;
    }

    private Optional<Suspect> suspectAt(int stateIndex) {
        return subject.suspects().stream()
                .flatMap(it -> it.ranked().stream())
                .filter(it -> it.stateIndex() == stateIndex)
                .findFirst();
    }

    private List<String> stallNotes(int index) {
        return subject.stall().map(it -> it.notesAt(index + 1)).orElse(List.of());
    }

    private List<Detail> detailsOf(int index) {
        var step = steps.get(index);
        var details = new ArrayList<Detail>();
        stallNotes(index).forEach(it -> details.add(new Detail("", it, false, true)));
        if (focus.equals(OptionalInt.of(index + 1))
                && LoopFocus.ignoresPacket(subject.trace(), index + 1)) {
            var condition = LoopFocus.describeCondition(provenance, index + 1);
            var text = "changes nothing" + (condition.isEmpty() ? "" : ", because " + condition);
            details.add(new Detail("", text, false, true));
        }
        step.losses().forEach(it -> details.add(detail(it.owner(), it.describeWhole(), true)));
        var changes =
                step.changes().stream()
                        .filter(it ->
                                !it.owner().equals(OverviewStep.GHOST)
                                        && !step.losses().contains(it))
                        .sorted(Comparator.comparing(it -> !it.isRelevant()))
                        .toList();
        changes.stream()
                .limit(MAX_CHANGES)
                .forEach(it -> details.add(detail(it.owner(), it.describe(), false)));
        if (changes.size() > MAX_CHANGES) {
            details.add(detail(details.getLast().owner(), "…", false));
        }

        if (step.changes().stream().noneMatch(FieldChange::isRelevant)) {
            details.addAll(describeOutputs(step.sent()));
        }
        if (index + 1 == steps.size()
                && subject.loopStartIndex().equals(OptionalInt.of(steps.size()))) {
            details.add(detail("", "the behaviour stays here forever", false));
        }
        return List.copyOf(details);
    }

    private static List<Detail> describeOutputs(List<Packet<?>> packets) {
        return packets.stream()
                .map(it -> ValueText.of(it.message()))
                .distinct()
                .limit(MAX_MESSAGES)
                .map(it -> detail("", "sent " + it, false))
                .toList();
    }

    private static Detail detail(String owner, String text, boolean isLoss) {
        boolean fits = text.codePointCount(0, text.length()) <= MAX_DETAIL_LENGTH;
        var shortText =
                fits
                        ? text
                        : text.substring(0, text.offsetByCodePoints(0, MAX_DETAIL_LENGTH)) + "…";
        return new Detail(owner, shortText, isLoss);
    }

    /// The fields that a trace's claim reads.
    private static final class ClaimReads {

        private final List<Mentions> mentions;

        ClaimReads(TraceOverview.Subject subject) {
            var model = subject.instance().model();
            var claims =
                    subject.claimName().flatMap(model::claim).map(List::of).orElse(model.claims());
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
}
