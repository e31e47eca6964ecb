package dev.ironwright.workbench.actions;

import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.induction.inference.InferenceOutcome.InferredLemma;
import dev.ironwright.operations.induct.LemmaInserter;
import dev.ironwright.operations.prove.ProofAttempt;
import dev.ironwright.operations.prove.SavedLemmas;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.internal.Shell;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.workbench.bounds.SearchFormViewModel;
import dev.ironwright.workbench.claims.ClaimRow;
import dev.ironwright.workbench.claims.ClaimsPageViewModel;
import dev.ironwright.workbench.claims.ClaimsPageViewModel.CheckTask;
import dev.ironwright.workbench.claims.FoundLemmas;
import dev.ironwright.workbench.claims.ProofMethod;
import dev.ironwright.workbench.claims.ProofResult;
import dev.ironwright.workbench.claims.ProofResult.Suggestion;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.source.CompilationState;
import dev.ironwright.workbench.source.SourceViewModel;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.state.WindowState;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.property.StringProperty;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Starts claim checks, induction checks and proofs of the open model, saving edits first.
public final class ClaimActions {

    private final ClaimsPageViewModel claimsPage;
    private final SourceViewModel source;
    private final SearchFormViewModel form;
    private final WindowState workbench;
    private final BooleanBinding canCheck;
    private final BooleanBinding isSourceEditable;

    public ClaimActions(WindowState workbench) {
        this.workbench = workbench;
        claimsPage = workbench.claims();
        source = workbench.source();
        form = workbench.form();
        var isBugHuntMode = workbench.explore().bugHuntModeProperty();
        isSourceEditable =
                Bindings.createBooleanBinding(
                        () -> source.saveLocationProperty().get().isPresent(),
                        source.saveLocationProperty());
        canCheck =
                Bindings.createBooleanBinding(
                        () ->
                                workbench.notReadyReason().isEmpty()
                                        && !isBugHuntMode.get()
                                        && !claimsPage.isBusy().get(),
                        isBugHuntMode,
                        source.compilationStateProperty(),
                        source.hasUnsavedChangesProperty(),
                        source.conflictingFileProperty(),
                        form.validationError(),
                        claimsPage.isBusy());
        claimsPage
                .proof()
                .resultProperty()
                .subscribe(_ ->
                        claimsPage.proof().currentTraces().stream()
                                .filter(it -> it.violatedClaim().isPresent())
                                .findFirst()
                                .ifPresent(workbench.counterexamples()::keep));
        workbench.pageProperty().subscribe(page -> claimsPage.setShown(page == Page.CLAIMS));
    }

    public BooleanBinding canCheck() {
        return canCheck;
    }

    public void checkSelectedClaim() {
        claimsPage
                .selectedRow()
                .ifPresent(row -> {
                    var names = List.of(row.name());
                    if (row.isLemma()) {
                        withLemmas((model, completeModel) ->
                                workbench.instantiateModel(
                                        model,
                                        _ ->
                                                claimsPage.checkClaims(
                                                        createCheckTask(
                                                                model,
                                                                names,
                                                                form.instance(
                                                                        completeModel, row.name()),
                                                                names),
                                                        List.of())));
                    } else {
                        checkClaims(names);
                    }
                });
    }

    /// Checks every claim, using a single search if that decides them all.
    public void checkAllClaims() {
        withSavedModel(model -> {
            claimsPage.showClaims(model); // Reloading may have added or removed claims.
            checkClaims(
                    model, claimsPage.rowsProperty().get().stream().map(ClaimRow::name).toList());
        });
    }

    /// Applies a method to the selected claims and lemmas.
    public void startProof(ProofMethod method) {
        withLemmas((model, completeModel) ->
                workbench.instantiateModel(
                        model,
                        _ -> {
                            try {
                                startProof(method, model, completeModel);
                            } catch (IllegalArgumentException e) {
                                claimsPage.proof().showFailure(e);
                            }
                        }));
    }

    /// Saves the model, and passes it to the callback both without and with its lemmas.
    private void withLemmas(BiConsumer<Loaded, Loaded> callback) {
        withSavedModel(model -> {
            claimsPage.showClaims(model);
            claimsPage.withLemmas(
                    it -> callback.accept(claimsPage.currentModel().orElseThrow(), it));
        });
    }

    private void startProof(ProofMethod method, Loaded model, Loaded completeModel) {
        var instance = form.instanceWithAllClaims(completeModel);
        var selected =
                claimsPage
                        .proof()
                        .options()
                        .requestFor(
                                method,
                                method.isBounded() ? instance.model() : completeModel.model());
        var request =
                form.options().networkProperty().get().map(selected::withNetwork).orElse(selected);
        // In a terminal, inference and a liveness proof are two commands.
        boolean hasCommand =
                method != ProofMethod.INFER_AND_PROVE
                        || !ProofAttempt.requestsLiveness(model, request);
        var subject =
                new ConfiguredModel(
                        source.modelNameOrPathProperty().get(),
                        model,
                        instance,
                        Plan.DEFAULT,
                        hasCommand ? commandLine(method, request) : "");
        claimsPage.startProof(method, subject, request);
    }

    private String commandLine(ProofMethod method, ProofRequest request) {
        var model = source.modelNameOrPathProperty().get();
        var command =
                new StringBuilder(
                        switch (method) {
                            case PROVE -> form.proofCommand(model, request, false);
                            case INFER_AND_PROVE -> form.proofCommand(model, request, true);
                            case CHECK_INDUCTION ->
                                    form.inductionCommand(
                                            "induct",
                                            model,
                                            "--invariant",
                                            request.propertyNames());
                            case INFER_LEMMAS ->
                                    form.inductionCommand(
                                            "infer", model, "--property", request.propertyNames());
                        });
        request.scope()
                .fixedBounds()
                .forEach((name, value) ->
                        command.append(" --set ")
                                .append(Shell.current().quote(name + "=" + value)));
        if (method == ProofMethod.PROVE
                && !claimsPage.proof().options().searchesLemmasProperty().get()) {
            command.append(" --no-lemma-search");
        }
        var limit = request.timeLimit();
        if (!limit.equals(ProofRequest.DEFAULT.timeLimit())) {
            command.append(" --max-time ")
                    .append(
                            limit.toMillisPart() == 0
                                    ? limit.toSeconds() + "s"
                                    : limit.toMillis() + "ms");
        }
        return command.toString();
    }

    /// True if the model is the user's own, so that lemmas can be inserted.
    public BooleanBinding isSourceEditable() {
        return isSourceEditable;
    }

    /// Adds suggestions of the latest result to the protocol's class, and saves the model.
    public void insertLemmas(List<Suggestion> suggestions) {
        var state = source.compilationStateProperty().get();
        if (state instanceof CompilationState.LoadFailed
                && !source.hasUnsavedChangesProperty().get()) {
            claimsPage
                    .proof()
                    .showError(
                            "The model has errors. Fix them on the Model page, and click Insert"
                                    + " again.");
            return;
        }

        var lemmas = Values.map(suggestions, Suggestion::toLemma);
        boolean areProofOnly =
                claimsPage
                        .proof()
                        .resultProperty()
                        .get()
                        .filter(it -> it.method().isBounded())
                        .isEmpty();
        source.withCurrentModel(model -> insert(model, lemmas, areProofOnly));
    }

    /// Saves the source that the current proof is about, and proves the new version of the model.
    public void saveFoundLemmas() {
        source.withCurrentModel(model -> {
            claimsPage.showClaims(model);
            claimsPage
                    .proof()
                    .currentResult()
                    .flatMap(ProofResult::found)
                    .ifPresent(it -> save(model, it));
        });
    }

    private void save(Loaded model, FoundLemmas found) {
        var file = LemmaInserter.of(model).orElseThrow().protocolSpan().file();
        var editorText = editorTextOf(file);
        if (editorText.isEmpty() || found.source().isEmpty()) {
            return;
        }
        try {
            if (found.replacesSaved()) {
                SavedLemmas.backUp(Path.of(file.name()));
            }
        } catch (IOException e) {
            claimsPage
                    .proof()
                    .showError(
                            "The lemmas were not replaced, because their backup cannot be written: "
                                    + e.getMessage());
            return;
        }
        editorText.get().set(found.source().get().text().replaceAll("\r\n?", "\n"));
        startProof(ProofMethod.PROVE);
    }

    /// Returns the editor's text of a compiled file, or reports that they differ.
    private Optional<StringProperty> editorTextOf(SourceFile file) {
        var text =
                source.openFilesProperty().get().stream()
                        .map(it -> it.textProperty())
                        .filter(it -> it.get().lines().toList().equals(file.lines()))
                        .findFirst();
        if (text.isEmpty()) {
            claimsPage
                    .proof()
                    .showError(
                            "The editor's source differs from the compiled model. Open the model"
                                    + " without a variant, and try again.");
        }
        return text;
    }

    private void insert(Loaded model, List<InferredLemma> lemmas, boolean areProofOnly) {
        var span = LemmaInserter.of(model).orElseThrow().protocolSpan();
        var editorText = editorTextOf(span.file());
        if (editorText.isEmpty()) {
            return;
        }
        var text = editorText.get();
        var inserter =
                new LemmaInserter(
                        new Span(
                                new SourceFile(span.file().name(), text.get()),
                                span.firstLine(),
                                span.lastLine()));
        var knownSource = new StringBuilder();
        model.sources().files().forEach(it -> knownSource.append(it.text()));
        var missing = new ArrayList<InferredLemma>();
        for (var lemma : lemmas) {
            if (!LemmaInserter.declares(knownSource.toString(), lemma)) {
                missing.add(inserter.adapt(lemma, knownSource.toString()));
                knownSource.append(missing.getLast().javaSource());
            }
        }
        if (!missing.isEmpty()) {
            text.set(
                    (areProofOnly
                                    ? inserter.sourceWithProofOnlyLemmas(missing)
                                    : inserter.sourceWithLemmas(missing))
                            .text());
            source.saveAndCompile();
        }
    }

    private void checkClaims(List<String> claimNames) {
        withSavedModel(model -> checkClaims(model, claimNames));
    }

    private void withSavedModel(Consumer<Loaded> callback) {
        if (canCheck.get()) {
            source.withCurrentModel(callback);
        }
    }

    private void checkClaims(Loaded model, List<String> claimNames) {
        claimsPage.showClaims(model);
        workbench.instantiateModel(
                model,
                _ ->
                        claimsPage.checkClaims(
                                combinedTask(model, claimNames),
                                individualTasks(model, claimNames)));
    }

    private CheckTask combinedTask(Loaded model, List<String> claimNames) {
        return claimNames.size() == 1
                ? createCheckTask(model, claimNames)
                : createCheckTask(model, claimNames, form.instanceWithAllClaims(model), List.of());
    }

    private List<CheckTask> individualTasks(Loaded model, List<String> claimNames) {
        return claimNames.size() == 1
                ? List.of()
                : claimNames.stream()
                        .map(claimName -> createCheckTask(model, List.of(claimName)))
                        .toList();
    }

    private CheckTask createCheckTask(Loaded model, List<String> claimNames) {
        return createCheckTask(
                model, claimNames, form.instance(model, claimNames.getFirst()), claimNames);
    }

    /// Creates a task that checks the named claims, without deadlock detection.
    ///
    /// @param commandLineClaims the claims to name in the command line that is shown to the
    /// user; empty means all claims
    private CheckTask createCheckTask(
            Loaded model,
            List<String> claimNames,
            Instance instance,
            List<String> commandLineClaims) {
        var modelNameOrPath = source.modelNameOrPathProperty().get();
        var searchPlan = form.options().plan().withDeadlock(false);
        var commandLine = form.checkCommand(modelNameOrPath, commandLineClaims);
        return new CheckTask(
                claimNames,
                new ConfiguredModel(modelNameOrPath, model, instance, searchPlan, commandLine));
    }
}
