package dev.ironwright.workbench.explore;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.options.CommandLineBuilder;
import dev.ironwright.invariants.scenario.Line;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.ModelPlace;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.protocols.loader.internal.source.InputFile;
import dev.ironwright.workbench.explore.scenario.OpenedScenario;
import dev.ironwright.workbench.explore.scenario.ScenarioQuestions;
import dev.ironwright.workbench.explore.scenario.TreeReader;
import dev.ironwright.workbench.explore.scenario.TreeWriter;
import dev.ironwright.workbench.explore.steps.ExploredModel;
import dev.ironwright.workbench.explore.steps.Interventions;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationSession;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.files.Outputs;
import dev.ironwright.workbench.run.Subject;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Choosers;
import dev.ironwright.workbench.services.Services;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

import java.io.File;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Opens scenario files for exploration, and saves the explored path and its notes as a
/// scenario.
public final class ScenarioViewModel {

    private final ExploreViewModel explore;
    private final Services services;
    private final Threads threads;
    private final Outputs outputs;
    private final StringProperty title = new SimpleStringProperty("");
    private final StringProperty description = new SimpleStringProperty("");
    private final ReadOnlyStringWrapper message = new ReadOnlyStringWrapper("");
    private final ReadOnlyStringWrapper command = new ReadOnlyStringWrapper("");
    private final Map<ExplorationTree, Metadata> metadataByTree = new HashMap<>();

    /// The contents of each exploration when it was last opened or saved.
    private final Map<ExplorationTree, Contents> savedContents = new HashMap<>();

    private final ScenarioQuestions questions;
    private String baseCommand = "";
    private final BackgroundJob<Void> job;

    private record Metadata(String title, String description, String command, String baseCommand) {
        private static final Metadata NONE = new Metadata("", "", "", "");
    }

    /// The parts of an exploration that closing the window would discard.
    private record Contents(
            String text,
            Set<ExplorationNode> steps,
            Map<ExplorationNode, Interventions> interventions) {
        private static final Contents NONE = new Contents("", Set.of(), Map.of());

        boolean isCoveredBy(Contents savedVersion) {
            return text.equals(savedVersion.text)
                    && savedVersion.steps.containsAll(steps)
                    && savedVersion.interventions.entrySet().containsAll(interventions.entrySet());
        }
    }

    ScenarioViewModel(
            ExploreViewModel explore, Services services, Threads threads, Outputs outputs) {
        this.outputs = outputs;
        this.explore = explore;
        this.services = services;
        this.threads = threads;
        job = new BackgroundJob<>(threads);
        questions = new ScenarioQuestions(threads, this::showUnlockedStates);
    }

    /// The questions of an opened scenario.
    public ScenarioQuestions questions() {
        return questions;
    }

    public StringProperty titleProperty() {
        return title;
    }

    public StringProperty descriptionProperty() {
        return description;
    }

    /// The outcome of the last open or save, or an empty string.
    public ReadOnlyStringProperty messageProperty() {
        return message.getReadOnlyProperty();
    }

    /// The equivalent command line; empty if no exploration is open.
    public ReadOnlyStringProperty commandProperty() {
        return command.getReadOnlyProperty();
    }

    /// Stores an exploration's title, description and command when the user switches away.
    void storeMetadata(ExplorationTree tree) {
        metadataByTree.put(
                tree, new Metadata(title.get(), description.get(), command.get(), baseCommand));
    }

    /// Restores an exploration's title, description, command and quiz questions.
    void restoreMetadata(ExplorationSession session) {
        reset();
        var metadata = metadataByTree.getOrDefault(session.tree(), Metadata.NONE);
        title.set(metadata.title());
        description.set(metadata.description());
        baseCommand = metadata.baseCommand();
        command.set(metadata.command());
        questions.enter(session.tree());
        if (metadataByTree.containsKey(session.tree()) && metadata.command().isEmpty()) {
            startedFromModel(session.subject(), session.initial().getFirst());
        }
    }

    /// Returns the stored title of an inactive exploration, or an empty string.
    String titleOf(ExplorationTree tree) {
        return metadataByTree.getOrDefault(tree, Metadata.NONE).title();
    }

    /// Returns a command that switches to an exploration with unsaved steps or notes, if there is one.
    public Optional<Runnable> findUnsaved() {
        return explore.explorations().locations().stream()
                .filter(each -> hasUnsavedChanges(each.session().tree()))
                .findFirst()
                .map(each -> () -> explore.restorePosition(each));
    }

    private boolean hasUnsavedChanges(ExplorationTree tree) {
        return !contentsOf(tree).isCoveredBy(savedContents.getOrDefault(tree, Contents.NONE));
    }

    private Contents contentsOf(ExplorationTree tree) {
        var isCurrent = explore.tree().filter(tree::equals).isPresent();
        var metadata = metadataByTree.getOrDefault(tree, Metadata.NONE);
        var heading =
                isCurrent
                        ? title.get() + "\n" + description.get()
                        : metadata.title() + "\n" + metadata.description();
        var notes = tree.nodes().stream().flatMap(node -> node.notes().stream()).toList();
        return new Contents(
                (heading + "\n" + String.join("\n", notes)).strip(),
                tree.nodes().stream().filter(node -> node.depth() > 0).collect(Collectors.toSet()),
                tree.nodes().stream()
                        .filter(node -> !node.interventions().equals(node.inheritedInterventions()))
                        .collect(Collectors.toMap(node -> node, ExplorationNode::interventions)));
    }

    void reset() {
        job.discard();
        title.set("");
        description.set("");
        message.set("");
        command.set("");
        baseCommand = "";
        questions.leave();
    }

    /// Computes the equivalent command for an exploration that starts from the model.
    void startedFromModel(Subject subject, GlobalState initialState) {
        job.add(
                () -> commandForInitialState(subject, initialState),
                text -> {
                    if (command.get().isEmpty()) {
                        baseCommand = text;
                        command.set(text);
                    }
                },
                thrown -> message.set(String.valueOf(thrown.getMessage())));
    }

    /// Extends the equivalent command after a shortest-path search from the initial state.
    ///
    /// @param option the search's command-line option, such as `--goal NAME`
    void appendSearchOption(String option) {
        if (!baseCommand.isEmpty()) {
            command.set((baseCommand + " " + option).strip());
        }
    }

    /// Records that an exploration starts from a check's trace, so it has no unsaved steps.
    void startedFromTrace(Subject subject, ExplorationTree tree) {
        savedContents.put(tree, contentsOf(tree));
        command.set(subject.command());
    }

    private static String commandForInitialState(Subject subject, GlobalState initialState) {
        var start =
                Scenario.of(
                        "",
                        "",
                        subject.modelNameOrPath(),
                        subject.instance(),
                        new Trace(initialState, List.of()));
        return new CommandLineBuilder("scenario")
                .parameter(subject.modelNameOrPath())
                .classPath(Loader.classPath(subject.instance().model()))
                .settings(subject.modelNameOrPath().contains(":") ? Map.of() : start.settings())
                .option("--network", start.network().map(Network::label))
                .toString();
    }

    /// Opens a scenario file.
    public void open(Path file) {
        var folder = file.toAbsolutePath().resolveSibling("");
        open(() -> {
            var scenario = Scenario.parse(file.toString(), InputFile.SCENARIO.read(file));
            var model = ModelPlace.in(folder, scenario.model()).orElse(scenario.model());
            return open(scenario, model, file.toString());
        });
    }

    /// Opens a bundled scenario.
    ///
    /// @param name the scenario's command-line name
    public void open(String name, String text) {
        open(() -> {
            var scenario = Scenario.parse(name, text);
            return open(scenario, scenario.model(), name);
        });
    }

    private void open(Threads.Task<OpenedScenario> serializationTask) {
        message.set("");
        job.start(
                () -> {
                    var openedScenario = serializationTask.run();
                    return Map.entry(openedScenario, TreeReader.read(openedScenario));
                },
                loadedTree -> showScenario(loadedTree.getKey(), loadedTree.getValue()),
                thrown -> message.set("The scenario cannot be opened: " + thrown.getMessage()));
    }

    private OpenedScenario open(Scenario scenario, String modelNameOrPath, String name) {
        var model = services.opener().open(modelNameOrPath);
        var variantSettings =
                model.variant().map(Variant::settings).orElse(Map.<String, String>of());
        var instance = scenario.instance(model.model(), variantSettings);
        var command = new CommandLineBuilder("scenario").parameter(name).toString();
        var subject = new Subject(modelNameOrPath, model, instance, Plan.DEFAULT, command);
        var exploredModel = new ExploredModel(services.explore(), instance, Plan.DEFAULT);
        var exploration = exploredModel.exploration(false);
        return new OpenedScenario(
                scenario,
                subject,
                exploredModel,
                exploration.initial(),
                exploration.replay(scenario));
    }

    /// Displays a scenario that has been replayed. If the replay failed before its first
    /// state, shows the error instead. If a quiz question precedes the first state, shows only
    /// that question.
    private void showScenario(OpenedScenario openedScenario, Optional<ExplorationTree> loadedTree) {
        var replayResult = openedScenario.replayed();
        if (replayResult.trace().isEmpty() && replayResult.stop().isPresent()) {
            message.set(
                    "The scenario cannot be replayed: "
                            + String.join("\n", replayResult.problems()));
            return;
        }
        if (replayResult.trace().isEmpty()) {
            explore.close();
            questions.start(openedScenario, Optional.empty());
            return;
        }
        var tree = loadedTree.orElseThrow();
        explore.open(
                new ExplorationSession(
                        openedScenario.subject(),
                        openedScenario.model(),
                        openedScenario.initial(),
                        tree));
        questions.start(openedScenario, Optional.of(tree));
        title.set(openedScenario.scenario().title());
        description.set(openedScenario.scenario().story());
        savedContents.put(tree, contentsOf(tree));
        baseCommand = "";
        command.set(openedScenario.subject().command());
        message.set(
                replayResult.passed()
                        ? ""
                        : "The scenario does not match the model: "
                                + String.join("\n", replayResult.problems()));
    }

    /// Reveals the next states of the scenario after a quiz question was answered correctly.
    /// In presentation mode, the selection moves forward by only one step.
    private void showUnlockedStates(OpenedScenario openedScenario) {
        var tree = explore.tree();
        var trace = openedScenario.replayed().trace();
        if (tree.isEmpty() || trace.isEmpty()) {
            questions.start(openedScenario, Optional.empty());
            open(() -> openedScenario);
            return;
        }
        questions.start(openedScenario, tree);
        if (explore.presentingProperty().get()) {
            int next = tree.get().current().depth() + 1;
            withoutUnsavedChanges(
                    tree.get(),
                    () -> {
                        TreeReader.extend(openedScenario, tree.get());
                        explore.addTrace(
                                trace.get(), nodes -> nodes.get(Math.min(next, nodes.size() - 1)));
                    });
            return;
        }
        TreeReader.extend(openedScenario, tree.get());
        explore.addTrace(trace.get(), List::getLast);
        if (openedScenario.replayed().next().isEmpty()) {
            message.set("All questions are answered. Continue exploring, or save your answers.");
        }
    }

    /// Replaces the current state's notes. A blank text removes them.
    public void setNote(String text) {
        explore.tree()
                .ifPresent(tree -> {
                    var node = tree.current();
                    node.clearNotes();
                    if (!text.isBlank()) {
                        node.annotate(new Line.Note(0, text.strip()));
                    }
                    explore.notesChanged();
                });
    }

    /// Prompts for a file, and saves the tree there.
    public void saveAs(Choosers choosers) {
        var fileName =
                title.get()
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^a-z0-9]+", "-")
                        .replaceAll("^-|-$", "");
        choosers.saveScenario((fileName.isEmpty() ? "my" : fileName) + ".scenario")
                .ifPresent(file -> save(file, () -> saveAs(choosers)));
    }

    /// Runs a change that adds nothing worth saving to a tree.
    void withoutUnsavedChanges(ExplorationTree tree, Runnable change) {
        boolean wasSaved = !hasUnsavedChanges(tree);
        change.run();
        if (wasSaved) {
            savedContents.put(tree, contentsOf(tree));
        }
        message.set("");
    }

    /// Writes the whole tree to a file, as a scenario of the current path.
    ///
    /// @param chooseAnotherFile asks for another file, when this one should not be replaced
    public void save(Path file, Runnable chooseAnotherFile) {
        explore.sessionProperty()
                .get()
                .ifPresent(session ->
                        threads.submit(
                                serializationTask(session, file),
                                text ->
                                        outputs.write(
                                                Map.of(file, text),
                                                new Outputs.Callbacks(
                                                        () -> markSaved(file, session.tree()),
                                                        this::showSaveError,
                                                        chooseAnotherFile)),
                                this::showSaveError));
    }

    private void markSaved(Path file, ExplorationTree tree) {
        savedContents.put(tree, contentsOf(tree));
        baseCommand = "";
        command.set(new CommandLineBuilder("scenario").parameter(file.toString()).toString());
        message.set("Saved: " + file);
    }

    private void showSaveError(Throwable thrown) {
        message.set("The scenario cannot be saved: " + thrown.getMessage());
    }

    private Threads.Task<String> serializationTask(ExplorationSession session, Path file) {
        var writer = new TreeWriter(session);
        var hiddenLines = questions.hiddenLines(session.tree());
        var heading = title.get().isBlank() ? titleFromFileName(file) : title.get();
        var descriptionText = description.get();
        // A model in or below the scenario's folder is named relative to it.
        var folder = file.toAbsolutePath().resolveSibling("") + File.separator;
        var modelNameOrPath = session.subject().modelNameOrPath();
        var model =
                modelNameOrPath.startsWith(folder)
                        ? modelNameOrPath
                                .substring(folder.length())
                                .replace(File.separatorChar, '/')
                        : modelNameOrPath;
        return () -> writer.scenario(heading, descriptionText, model, hiddenLines).text();
    }

    private static String titleFromFileName(Path file) {
        return String.valueOf(file.getFileName())
                .replaceFirst("\\.scenario$", "")
                .replace('-', ' ');
    }
}
