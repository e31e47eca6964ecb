package dev.ironwright.workbench.claims;

import dev.ironwright.operations.prove.ProofAttempt;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.prover.ProofOutline;
import dev.ironwright.reports.ClaimKind;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Lists the claims and `@ProofOnly` lemmas of the open model. Finding the lemmas takes as long as
/// a compilation, so it happens in the background, and only on request.
final class ClaimCatalog {

    private final BackgroundJob<Void> job;
    private final Runnable onLemmasFound;
    private final Consumer<Throwable> onFailure;
    private final List<Consumer<Loaded>> waitingCallbacks = new ArrayList<>();
    private Optional<Loaded> model = Optional.empty();
    private Optional<Loaded> modelWithLemmas = Optional.empty();
    private List<Entry> entries = List.of();
    private ProofOutline outline = ProofOutline.NONE;
    private boolean listsLemmas;

    /// A claim or lemma.
    record Entry(
            String name,
            ClaimKind kind,
            boolean isLemma,
            String docComment,
            Optional<Span> source,
            ClaimType type) {}

    ClaimCatalog(Threads threads, Runnable onLemmasFound, Consumer<Throwable> onFailure) {
        job = new BackgroundJob<>(threads);
        this.onLemmasFound = onLemmasFound;
        this.onFailure = onFailure;
    }

    /// Returns the claims by kind, followed by the lemmas.
    List<Entry> entries() {
        return entries;
    }

    ProofOutline outline() {
        return outline;
    }

    Optional<Loaded> model() {
        return model;
    }

    void clear() {
        outline = ProofOutline.NONE;
        job.discardRun();
        waitingCallbacks.clear();
        model = Optional.empty();
        modelWithLemmas = Optional.empty();
        entries = List.of();
    }

    /// Lists a version's claims. The earlier lemmas stay listed until its own are known.
    void setModel(Loaded version) {
        boolean mayHaveLemmas =
                version.sources().files().stream()
                        .anyMatch(it -> it.text().contains(ProofOnly.class.getSimpleName()));
        var earlierLemmas =
                Values.filter(
                        entries,
                        it ->
                                mayHaveLemmas
                                        && it.isLemma
                                        && version.model().claim(it.name).isEmpty());
        job.discardRun();
        model = Optional.of(version);
        modelWithLemmas = model.filter(_ -> !mayHaveLemmas);
        entries = Values.concat(entriesOf(version), earlierLemmas);
        outline = mayHaveLemmas ? outline : ProofOutline.of(version.model());
        retryWaitingCallbacks();
        setListsLemmas(listsLemmas);
    }

    /// Sets whether the lemmas of each version are listed without a request.
    void setListsLemmas(boolean isEnabled) {
        listsLemmas = isEnabled;
        if (isEnabled) {
            withLemmas(_ -> {});
        }
    }

    /// Passes the latest version to the callback, with its lemmas as claims.
    void withLemmas(Consumer<Loaded> callback) {
        if (modelWithLemmas.isPresent() || model.isEmpty()) {
            modelWithLemmas.ifPresent(callback);
            return;
        }
        waitingCallbacks.add(callback);
        if (waitingCallbacks.size() == 1) {
            var version = model.get();
            job.start(
                    () -> ProofAttempt.withProofOnlyClaims(version),
                    this::showLemmas,
                    failure -> {
                        waitingCallbacks.clear();
                        onFailure.accept(failure);
                    });
        }
    }

    private void showLemmas(Loaded completeModel) {
        modelWithLemmas = Optional.of(completeModel);
        entries = entriesOf(completeModel);
        outline = ProofOutline.of(completeModel.model());
        onLemmasFound.run();
        retryWaitingCallbacks();
    }

    private void retryWaitingCallbacks() {
        var callbacks = List.copyOf(waitingCallbacks);
        waitingCallbacks.clear();
        callbacks.forEach(this::withLemmas);
    }

    private static List<Entry> entriesOf(Loaded model) {
        var sources = model.sources();
        return model.model().claims().stream()
                .map(it ->
                        new Entry(
                                it.name(),
                                ClaimKind.of(it),
                                Model.isProofOnly(it.record()),
                                sources.doc(it.record()).orElse("").strip(),
                                sources.locate(it.record()),
                                it))
                .filter(it -> it.kind.canBeOmitted())
                .sorted(Comparator.comparing(Entry::isLemma).thenComparing(Entry::kind))
                .toList();
    }
}
