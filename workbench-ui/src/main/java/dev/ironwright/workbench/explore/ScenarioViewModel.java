package dev.ironwright.workbench.explore;

import dev.ironwright.diagrams.page.EmbeddedScenario;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioLine;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.internal.ModelArgument;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.reports.intervention.UserInterventions;
import dev.ironwright.reports.itf.StoredPaths;
import dev.ironwright.reports.options.CommandLineBuilder;
import dev.ironwright.workbench.explore.scenario.OpenedScenario;
import dev.ironwright.workbench.explore.scenario.ScenarioQuiz;
import dev.ironwright.workbench.explore.scenario.ScenarioTreeReader;
import dev.ironwright.workbench.explore.scenario.ScenarioTreeWriter;
import dev.ironwright.workbench.explore.steps.ExploredModel;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationSession;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.files.ExportWriter;
import dev.ironwright.workbench.files.ModelConsent;
import dev.ironwright.workbench.questions.ConfirmationViewModel;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.FileChoosers;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Opens scenario files for exploration, and saves the explored path and its notes as a
/// scenario.
public final class ScenarioViewModel {

    private static final String SAVED_PREFIX = "Saved: ";

    private final ExploreViewModel exploreViewModel;
    private final BackendServices services;
    private final Threads threads;
    private final ExportWriter exportWriter;
    private final StringProperty title = new SimpleStringProperty("");
    private final StringProperty description = new SimpleStringProperty("");
    private final ReadOnlyStringWrapper statusMessage = new ReadOnlyStringWrapper("");
    private final ReadOnlyStringWrapper commandLine = new ReadOnlyStringWrapper("");
    private final Map<ExplorationTree, ScenarioMetadata> metadataByTree = new HashMap<>();

    /// The contents of each exploration when it was last opened or saved.
    private final Map<ExplorationTree, ExplorationContents> savedContents = new HashMap<>();

    /// The file that each exploration was opened from or last saved to.
    private final Map<ExplorationTree, ScenarioFile> filesByTree = new HashMap<>();

    private record ScenarioFile(Path path, boolean wasSaved) {}

    private Predicate<Path> isGraded = _ -> false;
    private Supplier<ModelConsent> initialConsent =
            () -> new ModelConsent(new ConfirmationViewModel(), "", false);
    private final ScenarioQuiz questions;
    private String baseCommandLine = "";
    private final BackgroundJob<Void> backgroundJob;

    private record ScenarioMetadata(
            String title, String description, String commandLine, String baseCommandLine) {
        private static final ScenarioMetadata EMPTY = new ScenarioMetadata("", "", "", "");
    }

    /// The parts of an exploration that closing the window would discard.
    private record ExplorationContents(
            String descriptiveText,
            Set<ExplorationNode> stepNodes,
            Map<ExplorationNode, UserInterventions> interventionsByNode) {
        private static final ExplorationContents EMPTY =
                new ExplorationContents("", Set.of(), Map.of());

        boolean isContainedIn(ExplorationContents savedVersion) {
            return descriptiveText.equals(savedVersion.descriptiveText)
                    && savedVersion.stepNodes.containsAll(stepNodes)
                    && savedVersion
                            .interventionsByNode
                            .entrySet()
                            .containsAll(interventionsByNode.entrySet());
        }
    }

    ScenarioViewModel(
            ExploreViewModel exploreViewModel,
            BackendServices services,
            Threads threads,
            ExportWriter exportWriter) {
        this.exportWriter = exportWriter;
        this.exploreViewModel = exploreViewModel;
        this.services = services;
        this.threads = threads;
        backgroundJob = new BackgroundJob<>(threads);
        questions = new ScenarioQuiz(this::showUnlockedStates);
        title.subscribe(this::clearSavedMessage);
        description.subscribe(this::clearSavedMessage);
    }

    /// The questions of an opened scenario.
    public ScenarioQuiz questions() {
        return questions;
    }

    /// Sets the test of whether a lab grades a scenario file. It runs in the background.
    public void setGradedFiles(Predicate<Path> test) {
        isGraded = test;
    }

    /// Sets how the user's consent to a file's model is obtained. By default, it never is.
    public void setConsent(Supplier<ModelConsent> consent) {
        initialConsent = consent;
    }

    public StringProperty titleProperty() {
        return title;
    }

    public StringProperty descriptionProperty() {
        return description;
    }

    /// The outcome of the last open or save, or an empty string.
    public ReadOnlyStringProperty statusMessageProperty() {
        return statusMessage.getReadOnlyProperty();
    }

    /// The equivalent command line; empty if no exploration is open.
    public ReadOnlyStringProperty commandLineProperty() {
        return commandLine.getReadOnlyProperty();
    }

    /// Stores an exploration's title, description and command when the user switches away.
    void storeMetadata(ExplorationTree tree) {
        metadataByTree.put(
                tree,
                new ScenarioMetadata(
                        title.get(), description.get(), commandLine.get(), baseCommandLine));
    }

    /// Restores an exploration's title, description, command and quiz questions.
    void restoreMetadata(ExplorationSession session) {
        reset();
        var metadata = metadataByTree.getOrDefault(session.tree(), ScenarioMetadata.EMPTY);
        title.set(metadata.title());
        description.set(metadata.description());
        baseCommandLine = metadata.baseCommandLine();
        commandLine.set(metadata.commandLine());
        questions.resumeQuiz(session.tree());
        if (metadataByTree.containsKey(session.tree()) && metadata.commandLine().isEmpty()) {
            onStartedFromModel(session.configuredModel(), session.initialStates().getFirst());
        }
    }

    /// Returns the stored title of an inactive exploration, or an empty string.
    String titleOf(ExplorationTree tree) {
        return metadataByTree.getOrDefault(tree, ScenarioMetadata.EMPTY).title();
    }

    /// Returns a command that switches to an exploration with unsaved steps or notes, if there
    /// is one.
    public Optional<Runnable> findUnsavedExploration() {
        return exploreViewModel.explorationHistory().explorationLocations().stream()
                .filter(location -> hasUnsavedChanges(location.session().tree()))
                .findFirst()
                .map(location -> () -> exploreViewModel.restorePosition(location));
    }

    private boolean hasUnsavedChanges(ExplorationTree tree) {
        return !contentsOf(tree)
                .isContainedIn(savedContents.getOrDefault(tree, ExplorationContents.EMPTY));
    }

    private ExplorationContents contentsOf(ExplorationTree tree) {
        var isCurrentTree = exploreViewModel.explorationTree().filter(tree::equals).isPresent();
        var metadata = metadataByTree.getOrDefault(tree, ScenarioMetadata.EMPTY);
        var titleAndDescription =
                isCurrentTree
                        ? title.get() + "\n" + description.get()
                        : metadata.title() + "\n" + metadata.description();
        var notes = tree.allNodes().stream().flatMap(node -> node.notes().stream()).toList();
        return new ExplorationContents(
                (titleAndDescription + "\n" + String.join("\n", notes)).strip(),
                tree.allNodes().stream()
                        .filter(node -> node.depth() > 0)
                        .collect(Collectors.toSet()),
                tree.allNodes().stream()
                        .filter(node -> !node.interventions().equals(node.inheritedInterventions()))
                        .collect(Collectors.toMap(node -> node, ExplorationNode::interventions)));
    }

    void reset() {
        backgroundJob.discardRun();
        title.set("");
        description.set("");
        statusMessage.set("");
        commandLine.set("");
        baseCommandLine = "";
        questions.leaveQuiz();
    }

    /// Computes the equivalent command for an exploration that starts from the model.
    void onStartedFromModel(ConfiguredModel configuredModel, GlobalState initialState) {
        backgroundJob.addTask(
                () -> commandForInitialState(configuredModel, initialState),
                initialCommandLine -> {
                    if (commandLine.get().isEmpty()) {
                        baseCommandLine = initialCommandLine;
                        commandLine.set(initialCommandLine);
                    }
                },
                failure -> statusMessage.set(String.valueOf(failure.getMessage())));
    }

    /// Extends the equivalent command after a question about the initial state.
    ///
    /// @param searchOption the search's command-line option, such as `--goal NAME`
    void appendSearchOption(String searchOption) {
        if (!baseCommandLine.isEmpty()) {
            commandLine.set((baseCommandLine + " " + searchOption).strip());
        }
    }

    /// Records that an exploration starts from a check's trace or a replay, so it has no unsaved steps.
    void onStartedFromTrace(ConfiguredModel configuredModel, ExplorationTree tree) {
        savedContents.put(tree, contentsOf(tree));
        commandLine.set(configuredModel.commandLine());
    }

    private static String commandForInitialState(
            ConfiguredModel configuredModel, GlobalState initialState) {
        var emptyScenario =
                Scenario.fromTrace(
                        "",
                        "",
                        configuredModel.modelNameOrPath(),
                        configuredModel.instance(),
                        new Trace(initialState, List.of()));
        var model = ModelArgument.parse(configuredModel.modelNameOrPath());
        return new CommandLineBuilder("scenario")
                .addArgument(configuredModel.modelNameOrPath())
                .addClassPath(Loader.classPath(configuredModel.instance().model()))
                .addBoundSettings(
                        model.variantName().isPresent() ? Map.of() : emptyScenario.boundSettings())
                .addOption("--network", emptyScenario.network().map(Network::label))
                .toString();
    }

    /// Opens a scenario file, or the scenario of an exported page.
    public void openScenario(Path file) {
        openScenario(file, initialConsent.get());
    }

    private void openScenario(Path file, ModelConsent consent) {
        var gradedTest = isGraded;
        openScenario(
                Optional.of(file),
                () -> {
                    var scenario = Scenario.parse(file.toString(), EmbeddedScenario.read(file));
                    var resolvedModelName =
                            new StoredPaths(file).findScenarioModel(scenario.modelName());
                    var model = consent.load(services.modelLoader(), resolvedModelName, List.of());
                    return openScenario(
                            scenario,
                            resolvedModelName,
                            model,
                            file.toString(),
                            gradedTest.test(file));
                },
                failure -> consent.askAfter(failure, file, it -> openScenario(file, it)));
    }

    /// Opens a bundled scenario, hiding the current exploration while it loads.
    public void replaceExploration(String scenarioName, String scenarioText) {
        exploreViewModel.clearSession();
        openScenario(scenarioName, scenarioText);
    }

    /// Opens a bundled scenario.
    ///
    /// @param scenarioName the scenario's command-line name
    public void openScenario(String scenarioName, String scenarioText) {
        openScenario(
                Optional.empty(),
                () -> {
                    var scenario = Scenario.parse(scenarioName, scenarioText);
                    var model = services.modelLoader().open(scenario.modelName());
                    return openScenario(scenario, scenario.modelName(), model, scenarioName, false);
                },
                _ -> {});
    }

    private void openScenario(
            Optional<Path> file,
            Threads.Task<OpenedScenario> loadTask,
            Consumer<Throwable> onFailure) {
        statusMessage.set("");
        backgroundJob.start(
                () -> {
                    var openedScenario = loadTask.run();
                    return Map.entry(openedScenario, ScenarioTreeReader.readTree(openedScenario));
                },
                scenarioAndTree -> {
                    var tree = scenarioAndTree.getValue();
                    if (file.isPresent() && tree.isPresent()) {
                        filesByTree.put(tree.get(), new ScenarioFile(file.get(), false));
                    }
                    showScenario(scenarioAndTree.getKey(), tree);
                },
                failure -> {
                    statusMessage.set("The scenario cannot be opened: " + failure.getMessage());
                    onFailure.accept(failure);
                });
    }

    private OpenedScenario openScenario(
            Scenario scenario,
            String modelNameOrPath,
            Loaded openedModel,
            String scenarioName,
            boolean graded) {
        var variantSettings =
                openedModel.variant().map(Variant::settings).orElse(Map.<String, String>of());
        var instance = scenario.instantiate(openedModel.model(), variantSettings);
        var commandLine = new CommandLineBuilder("scenario").addArgument(scenarioName).toString();
        var configuredModel =
                new ConfiguredModel(
                        modelNameOrPath, openedModel, instance, Plan.DEFAULT, commandLine);
        var exploredModel = new ExploredModel(services.explorerFactory(), instance, Plan.DEFAULT);
        return OpenedScenario.replay(scenario, configuredModel, exploredModel, graded);
    }

    /// Displays a scenario that has been replayed. If the replay failed before reaching the
    /// initial state, shows the error instead. If the initial state is hidden by an unanswered
    /// quiz question, shows only that question.
    private void showScenario(OpenedScenario openedScenario, Optional<ExplorationTree> loadedTree) {
        var replayResult = openedScenario.replayResult();
        if (replayResult.trace().isEmpty() && replayResult.earlyStop().isPresent()) {
            statusMessage.set(
                    "The scenario cannot be replayed: "
                            + String.join("\n", replayResult.failureMessages()));
            return;
        }
        if (replayResult.trace().isEmpty()) {
            exploreViewModel.closeExploration();
            questions.startQuiz(openedScenario, Optional.empty());
            return;
        }
        var tree = loadedTree.orElseThrow();
        if (!replayResult.notes().isEmpty() || !replayResult.questions().isEmpty()) {
            exploreViewModel
                    .presentation()
                    .setLecture(tree, ScenarioTreeReader.addUnlockedStates(openedScenario, tree));
        }
        exploreViewModel.openSession(
                new ExplorationSession(
                        openedScenario.configuredModel(),
                        openedScenario.exploredModel(),
                        openedScenario.initialStates(),
                        tree));
        questions.startQuiz(openedScenario, Optional.of(tree));
        title.set(openedScenario.scenario().title());
        description.set(openedScenario.scenario().description());
        savedContents.put(tree, contentsOf(tree));
        baseCommandLine = "";
        commandLine.set(openedScenario.configuredModel().commandLine());
        statusMessage.set(
                replayResult.passed()
                        ? ""
                        : "The scenario does not match the model: "
                                + String.join("\n", replayResult.failureMessages()));
    }

    /// Reveals the next states of the scenario after a quiz question was answered correctly.
    /// The current state stays selected.
    private void showUnlockedStates(OpenedScenario openedScenario) {
        var tree = exploreViewModel.explorationTree();
        var trace = openedScenario.replayResult().trace();
        if (tree.isEmpty() || trace.isEmpty()) {
            questions.startQuiz(openedScenario, Optional.empty());
            openScenario(Optional.empty(), () -> openedScenario, _ -> {});
            return;
        }
        questions.startQuiz(openedScenario, tree);
        Runnable unlock =
                () ->
                        exploreViewModel
                                .presentation()
                                .setLecture(
                                        tree.get(),
                                        ScenarioTreeReader.addUnlockedStates(
                                                openedScenario, tree.get()));
        // A student's answers are worth saving, but a lecturer's are not.
        if (exploreViewModel.presentationModeProperty().get()) {
            runWithoutMarkingUnsaved(tree.get(), unlock);
        } else {
            unlock.run();
        }
    }

    /// Replaces the current state's notes. A blank text removes them.
    public void setNote(String noteText) {
        exploreViewModel
                .explorationTree()
                .ifPresent(tree -> {
                    var node = tree.currentNode();
                    node.clearNotes();
                    clearSavedMessage();
                    if (!noteText.isBlank()) {
                        node.addAnnotation(new ScenarioLine.NoteLine(0, noteText.strip()));
                    }
                    exploreViewModel.onNotesChanged();
                });
    }

    /// Saves the tree where it was last saved, or else prompts for a file. An opened file is not
    /// replaced without a prompt, because it may be a lecture or a lab's handout.
    public void save(FileChoosers fileChoosers) {
        currentFile()
                .filter(ScenarioFile::wasSaved)
                .ifPresentOrElse(
                        file -> save(file.path(), () -> saveAs(fileChoosers)),
                        () -> saveAs(fileChoosers));
    }

    private Optional<ScenarioFile> currentFile() {
        return exploreViewModel.explorationTree().map(filesByTree::get);
    }

    /// Prompts for a file, and saves the tree there.
    public void saveAs(FileChoosers fileChoosers) {
        saveAs(fileChoosers, () -> {});
    }

    /// Like [#saveAs(FileChoosers)], and runs `onSaved` once the file is written.
    public void saveAs(FileChoosers fileChoosers, Runnable onSaved) {
        var fileName =
                title.get()
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^a-z0-9]+", "-")
                        .replaceAll("^-|-$", "");
        fileChoosers
                .chooseScenarioSaveFile(
                        currentFile()
                                .map(it -> String.valueOf(it.path().getFileName()))
                                .orElse((fileName.isEmpty() ? "my" : fileName) + ".scenario"))
                .ifPresent(file -> save(file, () -> saveAs(fileChoosers, onSaved), onSaved));
    }

    /// Runs a change that adds nothing worth saving to a tree.
    void runWithoutMarkingUnsaved(ExplorationTree tree, Runnable treeChange) {
        boolean wasSaved = !hasUnsavedChanges(tree);
        treeChange.run();
        if (wasSaved) {
            savedContents.put(tree, contentsOf(tree));
        }
        statusMessage.set("");
    }

    /// Writes the whole tree to a file, as a scenario of the current path.
    ///
    /// @param chooseAnotherFile asks for another file, when this one should not be replaced
    public void save(Path file, Runnable chooseAnotherFile) {
        save(file, chooseAnotherFile, () -> {});
    }

    private void save(Path file, Runnable chooseAnotherFile, Runnable onSaved) {
        exploreViewModel
                .sessionProperty()
                .get()
                .ifPresent(session ->
                        threads.submit(
                                serializationTask(session, file),
                                scenarioText ->
                                        exportWriter.writeTexts(
                                                Map.of(file, scenarioText),
                                                new ExportWriter.WriteCallbacks(
                                                        () ->
                                                                markSaved(
                                                                        file,
                                                                        session.tree(),
                                                                        onSaved),
                                                        this::showSaveError,
                                                        chooseAnotherFile)),
                                this::showSaveError));
    }

    private void markSaved(Path file, ExplorationTree tree, Runnable onSaved) {
        savedContents.put(tree, contentsOf(tree));
        filesByTree.put(tree, new ScenarioFile(file, true));
        baseCommandLine = "";
        commandLine.set(new CommandLineBuilder("scenario").addArgument(file.toString()).toString());
        statusMessage.set(SAVED_PREFIX + file);
        onSaved.run();
    }

    /// Withdraws the confirmation of a save, which a later change outdates.
    void clearSavedMessage() {
        if (statusMessage.get().startsWith(SAVED_PREFIX)) {
            statusMessage.set("");
        }
    }

    private void showSaveError(Throwable failure) {
        statusMessage.set("The scenario cannot be saved: " + failure.getMessage());
    }

    private Threads.Task<String> serializationTask(ExplorationSession session, Path file) {
        var task = scenarioTask(session, file);
        return () -> {
            var scenario = task.get();
            return scenario.withModelName(
                            new StoredPaths(file).nameInScenario(scenario.modelName()))
                    .toText();
        };
    }

    /// Returns a task that converts the tree, as it is now, to a scenario. The task runs model code.
    ///
    /// @param file gives the scenario a title, if it has none
    public Optional<Supplier<Scenario>> scenarioTask(Path file) {
        return exploreViewModel.sessionProperty().get().map(it -> scenarioTask(it, file));
    }

    private Supplier<Scenario> scenarioTask(ExplorationSession session, Path file) {
        var treeWriter =
                new ScenarioTreeWriter(
                        session, exploreViewModel.presentation().mainPath(session.tree()));
        var hiddenLines = questions.hiddenLines(session.tree());
        var scenarioTitle = title.get().isBlank() ? titleFromFileName(file) : title.get();
        var descriptionText = description.get();
        var modelNameOrPath = session.configuredModel().modelNameOrPath();
        return () ->
                treeWriter.buildScenario(
                        scenarioTitle, descriptionText, modelNameOrPath, hiddenLines);
    }

    private static String titleFromFileName(Path file) {
        return String.valueOf(file.getFileName())
                .replaceFirst("(?i)\\.(scenario|html?)$", "")
                .replace('-', ' ');
    }
}
