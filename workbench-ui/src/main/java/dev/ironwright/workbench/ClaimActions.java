package dev.ironwright.workbench;

import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.internal.induct.LemmaSource;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.workbench.bounds.FormViewModel;
import dev.ironwright.workbench.claims.ClaimRow;
import dev.ironwright.workbench.claims.ClaimsPageViewModel;
import dev.ironwright.workbench.claims.ClaimsPageViewModel.Task;
import dev.ironwright.workbench.claims.InferenceViewModel;
import dev.ironwright.workbench.run.Subject;
import dev.ironwright.workbench.source.SourceViewModel;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.value.ObservableBooleanValue;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Starts claim and induction checks of the open model with the form's bounds, saving edits
/// first.
public final class ClaimActions {

    private final ClaimsPageViewModel claims;
    private final SourceViewModel source;
    private final FormViewModel form;
    private final Instantiator instantiator;
    private final BooleanBinding canCheck;
    private final BooleanBinding sourceEditable;

    /// Instantiates a model and runs an action on it, reporting any model error to the user.
    @FunctionalInterface
    interface Instantiator {
        void instantiate(Loaded model, Consumer<Subject> callback);
    }

    /// @param bugHuntMode whether a manual bug hunt has disabled searches
    /// @param whyNotReady supplies the reason that the model cannot be checked, or an empty string
    ClaimActions(
            ClaimsPageViewModel claims,
            SourceViewModel source,
            FormViewModel form,
            ObservableBooleanValue bugHuntMode,
            Supplier<String> whyNotReady,
            Instantiator instantiator) {
        this.claims = claims;
        this.source = source;
        this.form = form;
        this.instantiator = instantiator;
        sourceEditable =
                Bindings.createBooleanBinding(
                        () -> source.saveLocationProperty().get().isPresent(),
                        source.saveLocationProperty());
        canCheck =
                Bindings.createBooleanBinding(
                        () ->
                                whyNotReady.get().isEmpty()
                                        && !bugHuntMode.get()
                                        && !claims.isBusy().get(),
                        bugHuntMode,
                        source.stateProperty(),
                        source.dirtyProperty(),
                        source.conflictingFileProperty(),
                        form.problem(),
                        claims.isBusy());
    }

    public BooleanBinding canCheck() {
        return canCheck;
    }

    public void checkSelected() {
        claims.selectedProperty().get().ifPresent(name -> check(List.of(name)));
    }

    /// Checks every claim, using a single search if that decides them all.
    public void checkAll() {
        check(claims.rowsProperty().get().stream().map(ClaimRow::name).toList());
    }

    /// Decides whether the chosen invariants are inductive.
    public void checkInduction() {
        withSavedModel(this::checkInduction);
    }

    /// Infers lemmas for the selected properties.
    public void inferLemmas() {
        withSavedModel(model -> {
            claims.show(model);
            instantiator.instantiate(
                    model,
                    _ -> {
                        var modelNameOrPath = source.modelNameOrPathProperty().get();
                        var inference = claims.inference();
                        var command =
                                form.inductionCommand(
                                        "infer",
                                        modelNameOrPath,
                                        "--property",
                                        inference.selectedNames());
                        inference.infer(
                                new Subject(
                                        modelNameOrPath,
                                        model,
                                        form.instanceWithAllClaims(model),
                                        Plan.DEFAULT,
                                        command));
                    });
        });
    }

    /// True if the model is the user's own, so that lemmas can be inserted.
    public BooleanBinding sourceEditable() {
        return sourceEditable;
    }

    /// Adds the inferred lemmas to the protocol's class, and saves the model.
    public void insertLemmas() {
        if (!(claims.inference().stateProperty().get()
                instanceof InferenceViewModel.State.Done(var subject, var result))) {
            return;
        }
        var insertionPoint = LemmaSource.of(subject.model()).orElseThrow();
        var originalSource = insertionPoint.span().file();
        var openFile =
                source.filesProperty().get().stream()
                        .filter(file -> file.shortName().equals(originalSource.simpleName()))
                        .filter(file ->
                                file.textProperty()
                                        .get()
                                        .lines()
                                        .toList()
                                        .equals(originalSource.lines()))
                        .findFirst();
        if (openFile.isEmpty()) {
            claims.inference()
                    .showError(
                            "The source differs from the model that the lemmas are for. Save your"
                                + " changes, open the model without a variant, and infer the lemmas"
                                + " again.");
            return;
        }
        var editedSource =
                new SourceFile(originalSource.name(), openFile.get().textProperty().get());
        var span =
                new Span(
                        editedSource,
                        insertionPoint.span().firstLine(),
                        insertionPoint.span().lastLine());
        openFile.get().textProperty().set(new LemmaSource(span).with(result.lemmas()).text());
        source.save();
    }

    private void check(List<String> names) {
        withSavedModel(model -> check(model, names));
    }

    private void withSavedModel(Consumer<Loaded> callback) {
        if (canCheck.get()) {
            source.withCurrentModel(callback);
        }
    }

    private void check(Loaded model, List<String> names) {
        claims.show(model);
        instantiator.instantiate(
                model,
                _ -> claims.check(combinedTask(model, names), individualTasks(model, names)));
    }

    private Task combinedTask(Loaded model, List<String> names) {
        return names.size() == 1
                ? task(model, names)
                : task(model, names, form.instanceWithAllClaims(model), List.of());
    }

    private List<Task> individualTasks(Loaded model, List<String> names) {
        return names.size() == 1
                ? List.of()
                : names.stream().map(name -> task(model, List.of(name))).toList();
    }

    private Task task(Loaded model, List<String> names) {
        return task(model, names, form.instance(model, names.getFirst()), names);
    }

    /// Creates a task that checks the named claims, without deadlock detection.
    ///
    /// @param commandLineClaims the claims to name in the command line that is shown to the
    /// user; empty means all claims
    private Task task(
            Loaded model, List<String> names, Instance instance, List<String> commandLineClaims) {
        var modelNameOrPath = source.modelNameOrPathProperty().get();
        var plan = form.options().plan().withDeadlock(false);
        var command = form.command(modelNameOrPath, commandLineClaims);
        return new Task(names, new Subject(modelNameOrPath, model, instance, plan, command));
    }

    private void checkInduction(Loaded model) {
        claims.show(model);
        instantiator.instantiate(
                model,
                _ -> {
                    var modelNameOrPath = source.modelNameOrPathProperty().get();
                    var induction = claims.induction();
                    var command =
                            form.inductionCommand(
                                    "induct",
                                    modelNameOrPath,
                                    "--invariant",
                                    induction.commandLineInvariants());
                    induction.check(
                            new Subject(
                                    modelNameOrPath,
                                    model,
                                    form.instanceWithAllClaims(model),
                                    Plan.DEFAULT,
                                    command));
                });
    }
}
