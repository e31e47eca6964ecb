package dev.ironwright.workbench.bounds;

import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.ModelPlace;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.reports.ModelDescriptions;
import dev.ironwright.reports.options.CommandLineBuilder;
import dev.ironwright.reports.options.SearchOptions;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.services.Settings;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.StringBinding;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The state of the search form. Builds model instances and command lines from its bounds,
/// claims and options.
public final class SearchFormViewModel {

    private final BoundsViewModel bounds = new BoundsViewModel();
    private final ClaimSelectionViewModel claimSelection = new ClaimSelectionViewModel();
    private final OptionsViewModel options = new OptionsViewModel();
    private final StringBinding commandLine;
    private final StringBinding validationError;
    private final ObservableValue<String> modelNameOrPath;
    private final Map<String, SavedInput> savedInputsByModel = new HashMap<>();

    private final ObjectProperty<List<Path>> classPath = new SimpleObjectProperty<>(List.of());
    private final Settings settings;
    private boolean isFormFilled;

    /// The bounds and deselected claims that are restored when a model is reopened.
    private record SavedInput(Map<String, String> boundValues, Set<String> deselectedClaims) {}

    /// @param modelNameOrPath the open model's command-line name, or an empty string
    public SearchFormViewModel(ObservableValue<String> modelNameOrPath, Settings settings) {
        this.settings = settings;
        this.modelNameOrPath = modelNameOrPath;
        commandLine =
                Bindings.createStringBinding(
                        () -> buildCommandLine(modelNameOrPath.getValue()),
                        modelNameOrPath,
                        bounds.commandLineSettingsProperty(),
                        classPath,
                        claimSelection.selectedClaimsProperty(),
                        options.commandLineFlags());
        validationError =
                Bindings.createStringBinding(
                        this::firstValidationError,
                        bounds.validationErrorProperty(),
                        claimSelection.validationErrorProperty(),
                        options.validationError());
        commandLine.subscribe((_, _) -> store());
    }

    /// Keeps the form across restarts. Edits do so at once, but a scenario's bounds should
    /// replace the user's only when a stored result depends on them.
    public void store() {
        if (isFormFilled) {
            storedForm().save(bounds.commandLineSettingsProperty().get(), ModelOptions.of(options));
            storedForm().saveSearch(options, claimSelection.deselectedNames());
        }
    }

    private StoredForm storedForm() {
        return new StoredForm(settings, modelNameOrPath.getValue());
    }

    public BoundsViewModel bounds() {
        return bounds;
    }

    public ClaimSelectionViewModel claims() {
        return claimSelection;
    }

    public OptionsViewModel options() {
        return options;
    }

    /// The command line that does the same as Run; empty while nothing is open.
    public StringBinding commandLine() {
        return commandLine;
    }

    /// The form's first validation error, or an empty string.
    public StringBinding validationError() {
        return validationError;
    }

    /// Saves the current model's input, so that it is restored when that model is reopened.
    public void saveInputBeforeSwitch() {
        if (isFormFilled) {
            savedInputsByModel.put(
                    modelNameOrPath.getValue(),
                    new SavedInput(bounds.textsByBound(), claimSelection.deselectedNames()));

            isFormFilled = false;
            ModelOptions.resetIn(options);
        }
    }

    /// Uses an instance's bounds when its model is next opened, instead of any entered earlier.
    public void suggestBounds(String suggestedModelName, Instance instance) {
        var boundTexts = new HashMap<String, String>();
        ModelDescriptions.boundValues(instance)
                .forEach((name, value) ->
                        boundTexts.put(name, ModelDescriptions.formatBoundValue(value)));
        savedInputsByModel.put(suggestedModelName, new SavedInput(boundTexts, Set.of()));
    }

    /// Fills the form, keeping what the user put in for the same model.
    public void showModel(Loaded model) {
        var savedInput =
                isFormFilled
                        ? new SavedInput(bounds.textsByBound(), claimSelection.deselectedNames())
                        : savedInputsByModel.getOrDefault(
                                modelNameOrPath.getValue(),
                                new SavedInput(
                                        storedForm().bounds(), storedForm().deselectedClaims()));
        var previousValues = savedInput.boundValues();
        var deselectedClaims = savedInput.deselectedClaims();
        boolean isNewModel = !isFormFilled;
        isFormFilled = false; // Only what the user enters is stored.

        classPath.set(Loader.classPath(model.model()));
        var variantSettings = model.variant().map(Variant::settings).orElse(Map.of());
        var boundsType = model.model().bounds();
        var docsByBound =
                model.sources()
                        .doc(boundsType.record())
                        .map(ParameterDocs::descriptionsByName)
                        .orElse(Map.of());
        bounds.showBounds(boundsType, variantSettings, previousValues, docsByBound);
        claimSelection.showClaims(model, deselectedClaims);
        boolean prefersSymbolicSearch = model.variant().filter(Variant::symbolic).isPresent();
        options.strategy()
                .setDefaultOrder(prefersSymbolicSearch ? Order.SYMBOLIC : Plan.DEFAULT.order());
        if (isNewModel) {
            storedForm().options(ModelOptions.of(options)).applyTo(options);
            storedForm().restoreSearch(options);
        }
        isFormFilled = true;
    }

    /// Empties the form, unless an earlier version of the same model has filled it.
    public void clearUnlessFilled() {
        if (!isFormFilled) {
            bounds.clear();
            claimSelection.clear();
        }
    }

    /// Restores the default bounds, claims and options.
    public void reset() {
        bounds.reset();
        claimSelection.reset();
        options.reset();
    }

    /// Instantiates the model with the form's bounds and selected claims.
    ///
    /// @throws IllegalArgumentException if the model rejects the bounds
    /// @throws dev.ironwright.protocols.model.MistakeException if the model has an error
    public Instance instance(Loaded model) {
        var selectedClaims = claimSelection.selectedClaimsProperty().get();
        return instantiate(
                selectedClaims.isEmpty() ? model.model() : model.model().claiming(selectedClaims));
    }

    /// Instantiates the model with the form's bounds and all claims.
    ///
    /// @throws IllegalArgumentException if the model rejects the bounds
    public Instance instanceWithAllClaims(Loaded model) {
        return instantiate(model.model());
    }

    /// Adds checkpointing if the form names a folder. A matching checkpoint is resumed.
    ///
    /// @throws IllegalArgumentException if the folder has a checkpoint of a different search
    public ConfiguredModel withCheckpoint(ConfiguredModel subject) {
        var checkpointFolder = options.strategy().checkpointFolderProperty().get().strip();
        if (checkpointFolder.isEmpty()) {
            return subject;
        }
        var absoluteModelPath =
                ModelPlace.in(Path.of(""), subject.modelNameOrPath())
                        .orElse(subject.modelNameOrPath());
        var flags = options.searchOptions().withoutCheckpoint().nonDefaultOptions();
        var arguments =
                commandBuilder(
                                "check",
                                absoluteModelPath,
                                claimSelection.selectedClaimsProperty().get(),
                                flags)
                        .arguments();
        return subject.withPlan(
                CheckpointSettings.withCheckpoints(
                        Path.of(checkpointFolder), arguments, subject.searchPlan()));
    }

    /// Returns an `induct` or `infer` command line.
    ///
    /// @param claimOption the option that names each of the claims
    public String inductionCommand(
            String subcommand,
            String modelNameOrPath,
            String claimOption,
            List<String> claimNames) {
        return new CommandLineBuilder(subcommand)
                .addArgument(modelNameOrPath)
                .addClassPath(classPath.get())
                .addBoundSettings(bounds.commandLineSettingsProperty().get())
                .addRepeatedOption(claimOption, claimNames)
                .addOptions(withNetworkFlag(Map.of()))
                .toString();
    }

    /// Returns a `prove` command line, which does not depend on the bounds.
    public String proofCommand(String modelNameOrPath, ProofRequest request, boolean infersLemmas) {
        var command = new CommandLineBuilder("prove").addArgument(modelNameOrPath);
        if (infersLemmas) {
            command.addArgument("--infer");
        }
        return command.addClassPath(classPath.get())
                .addRepeatedOption("--property", request.propertyNames())
                .addFlag("--assume-lemmas", request.strategy().assumesLemmas())
                .addRepeatedOption("--keep-maximum", request.scope().keptMaximums())
                .addOptions(withNetworkFlag(Map.of()))
                .toString();
    }

    /// Returns an `estimate` command line with these additional options.
    public String estimateCommand(String modelNameOrPath, Map<String, String> flags) {
        return commandBuilder("estimate", modelNameOrPath, List.of(), withNetworkFlag(flags))
                .toString();
    }

    /// Returns the command line of any command that takes the model and its bounds.
    public String modelCommand(
            String subcommand, String modelNameOrPath, Map<String, String> flags) {
        return commandBuilder(subcommand, modelNameOrPath, List.of(), withNetworkFlag(flags))
                .toString();
    }

    /// Returns a `simulate` command line with these additional options.
    public String simulationCommand(String modelNameOrPath, Map<String, String> flags) {
        var selectedClaims = claimSelection.selectedClaimsProperty().get();
        return commandBuilder("simulate", modelNameOrPath, selectedClaims, withNetworkFlag(flags))
                .toString();
    }

    /// Returns a copy of the command-line flags, with `--network` added first if the user has
    /// chosen a network type.
    private Map<String, String> withNetworkFlag(Map<String, String> flags) {
        var allFlags = new LinkedHashMap<String, String>();
        options.networkProperty()
                .get()
                .ifPresent(network -> allFlags.put("--network", network.label()));
        allFlags.putAll(flags);
        return allFlags;
    }

    /// Instantiates the model with the bounds and network type that the user has entered.
    /// Throws an `IllegalArgumentException` if symmetry reduction is switched on but the model
    /// declares no symmetry.
    private Instance instantiate(Model model) {
        var instance =
                model.within(
                        bounds.nonDefaultSettingsProperty().get(), options.networkProperty().get());
        if (options.strategy().symmetryProperty().get() == Plan.Symmetry.ON
                && instance.setup().symmetries().isEmpty()) {
            throw new IllegalArgumentException(
                    "The model %s declares no symmetry. Set Symmetry to auto,"
                                    .formatted(model.name())
                            + " or declare interchangeable hosts with .symmetric(…).");
        }
        return instance;
    }

    /// Instantiates the model with the form's bounds and a single claim.
    ///
    /// @throws IllegalArgumentException if the model rejects the bounds
    /// @throws dev.ironwright.protocols.model.MistakeException if the model has an error
    public Instance instance(Loaded model, String claimName) {
        return instantiate(model.model().claiming(List.of(claimName)));
    }

    /// Returns a `check` command line without deadlock detection.
    ///
    /// @param claimNames the claims to check; empty for all
    public String checkCommand(String modelNameOrPath, List<String> claimNames) {
        var flags = new LinkedHashMap<>(options.commandLineFlags().get());
        flags.put("--deadlock", "off");
        var searchOptions = SearchOptions.of(flags).withoutCheckpoint();
        return commandBuilder(
                        "check", modelNameOrPath, claimNames, searchOptions.nonDefaultOptions())
                .toString();
    }

    /// Builds a command line from the given claims and flags, and from the class path and
    /// bounds that are entered in the form.
    private CommandLineBuilder commandBuilder(
            String subcommand,
            String modelNameOrPath,
            List<String> selectedClaims,
            Map<String, String> flags) {
        return new CommandLineBuilder(subcommand)
                .addArgument(modelNameOrPath)
                .addClassPath(classPath.get())
                .addBoundSettings(bounds.commandLineSettingsProperty().get())
                .addRepeatedOption("--property", selectedClaims)
                .addOptions(flags);
    }

    private String buildCommandLine(String modelNameOrPath) {
        return Optional.of(modelNameOrPath)
                .filter(name -> !name.isEmpty())
                .map(name -> {
                    var selectedClaims = claimSelection.selectedClaimsProperty().get();
                    return commandBuilder(
                                    "check", name, selectedClaims, options.commandLineFlags().get())
                            .toString();
                })
                .orElse("");
    }

    private String firstValidationError() {
        return Stream.of(
                        bounds.validationErrorProperty().get(),
                        claimSelection.validationErrorProperty().get(),
                        options.validationError().get())
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
    }
}
