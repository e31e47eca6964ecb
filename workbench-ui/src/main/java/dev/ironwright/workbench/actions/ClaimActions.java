package dev.ironwright.workbench.actions;

import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.internal.induct.LemmaInserter;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.workbench.bounds.SearchFormViewModel;
import dev.ironwright.workbench.claims.ClaimRow;
import dev.ironwright.workbench.claims.ClaimsPageViewModel;
import dev.ironwright.workbench.claims.ClaimsPageViewModel.CheckTask;
import dev.ironwright.workbench.claims.InferenceViewModel;
import dev.ironwright.workbench.claims.ProofViewModel;
import dev.ironwright.workbench.notices.NoticesViewModel;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.source.SourceViewModel;
import dev.ironwright.workbench.state.WindowState;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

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
    }

    public BooleanBinding canCheck() {
        return canCheck;
    }

    public void checkSelectedClaim() {
        claimsPage
                .selectedClaimProperty()
                .get()
                .ifPresent(claimName -> checkClaims(List.of(claimName)));
    }

    /// Checks every claim, using a single search if that decides them all.
    public void checkAllClaims() {
        withSavedModel(model -> {
            claimsPage.showClaims(model); // Reloading may have added or removed claims.
            checkClaims(
                    model, claimsPage.rowsProperty().get().stream().map(ClaimRow::name).toList());
        });
    }

    /// Decides whether the chosen invariants are inductive.
    public void checkInduction() {
        withSavedModel(this::checkInduction);
    }

    /// Infers lemmas for the selected properties.
    public void inferLemmas() {
        withSavedModel(model -> {
            claimsPage.showClaims(model);
            workbench.instantiateModel(
                    model,
                    _ -> {
                        var modelNameOrPath = source.modelNameOrPathProperty().get();
                        var inference = claimsPage.inference();
                        var commandLine =
                                form.inductionCommand(
                                        "infer",
                                        modelNameOrPath,
                                        "--property",
                                        inference.selectedNames());
                        inference.inferLemmas(
                                new ConfiguredModel(
                                        modelNameOrPath,
                                        model,
                                        form.instanceWithAllClaims(model),
                                        Plan.DEFAULT,
                                        commandLine));
                    });
        });
    }

    /// Proves the selected claims for all values of the bounds.
    public void proveClaims(boolean infersLemmas) {
        withSavedModel(model -> {
            claimsPage.showClaims(model);
            workbench.instantiateModel(model, _ -> proveClaims(model, infersLemmas));
        });
    }

    private void proveClaims(Loaded model, boolean infersLemmas) {
        var modelNameOrPath = source.modelNameOrPathProperty().get();
        var selectedRequest = claimsPage.proof().selectedRequest(infersLemmas);
        var request =
                form.options()
                        .networkProperty()
                        .get()
                        .map(selectedRequest::withNetwork)
                        .orElse(selectedRequest);
        var subject =
                new ConfiguredModel(
                        modelNameOrPath,
                        model,
                        form.instanceWithAllClaims(model),
                        Plan.DEFAULT,
                        form.proofCommand(modelNameOrPath, request, infersLemmas));
        claimsPage.proof().prove(subject, request, infersLemmas);
    }

    /// True if the model is the user's own, so that lemmas can be inserted.
    public BooleanBinding isSourceEditable() {
        return isSourceEditable;
    }

    /// Adds the selected lemmas to the protocol's class, and saves the model.
    public void insertLemmas(NoticesViewModel notices) {
        var inference = claimsPage.inference();
        if (inference.stateProperty().get()
                instanceof InferenceViewModel.State.Finished(var subject, _)) {
            insert(
                    it -> it.sourceWithLemmas(inference.selectedLemmas()),
                    subject,
                    inference::showError,
                    notices);
        }
    }

    /// Adds the selected lemmas of a proof to the protocol's class, and saves the model.
    public void insertProofLemmas(NoticesViewModel notices) {
        var proof = claimsPage.proof();
        if (proof.stateProperty().get() instanceof ProofViewModel.State.Finished(var subject, _)) {
            insert(
                    it -> it.sourceWithProofOnlyLemmas(proof.selectedLemmas()),
                    subject,
                    proof::showError,
                    notices);
        }
    }

    private void insert(
            Function<LemmaInserter, SourceFile> insertion,
            ConfiguredModel subject,
            Consumer<String> showError,
            NoticesViewModel notices) {
        var insertionPoint = LemmaInserter.of(subject.loadedModel()).orElseThrow();
        var originalSource = insertionPoint.protocolSpan().file();
        var openFile =
                source.openFilesProperty().get().stream()
                        .filter(file -> file.shortName().equals(originalSource.simpleName()))
                        .filter(file ->
                                file.textProperty()
                                        .get()
                                        .lines()
                                        .toList()
                                        .equals(originalSource.lines()))
                        .findFirst();
        if (openFile.isEmpty()) {
            showError.accept(
                    "The source differs from the model that the lemmas are for. Save your"
                            + " changes, open the model without a variant, and infer the lemmas"
                            + " again.");
            return;
        }
        var editedSource =
                new SourceFile(originalSource.name(), openFile.get().textProperty().get());
        var insertionSpan =
                new Span(
                        editedSource,
                        insertionPoint.protocolSpan().firstLine(),
                        insertionPoint.protocolSpan().lastLine());
        openFile.get().textProperty().set(insertion.apply(new LemmaInserter(insertionSpan)).text());
        source.saveAndCompile();
        notices.showInformation(
                "Inserted the lemmas into %s. Check or prove the edited model again."
                        .formatted(originalSource.simpleName()));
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

    private void checkInduction(Loaded model) {
        claimsPage.showClaims(model);
        workbench.instantiateModel(
                model,
                _ -> {
                    var modelNameOrPath = source.modelNameOrPathProperty().get();
                    var induction = claimsPage.induction();
                    var commandLine =
                            form.inductionCommand(
                                    "induct",
                                    modelNameOrPath,
                                    "--invariant",
                                    induction.commandLineInvariants());
                    induction.checkInduction(
                            new ConfiguredModel(
                                    modelNameOrPath,
                                    model,
                                    form.instanceWithAllClaims(model),
                                    Plan.DEFAULT,
                                    commandLine));
                });
    }
}
