package dev.ironwright.workbench.bounds;

import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.options.CommandLineBuilder;
import dev.ironwright.invariants.options.SearchOptions;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.ModelPlace;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.workbench.run.Subject;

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
public final class FormViewModel {

    private final BoundsViewModel bounds = new BoundsViewModel();
    private final ClaimSelectionViewModel claims = new ClaimSelectionViewModel();
    private final OptionsViewModel options = new OptionsViewModel();
    private final StringBinding command;
    private final StringBinding problem;
    private final ObservableValue<String> modelNameOrPath;
    private final Map<String, Input> inputs = new HashMap<>();
    private final ObjectProperty<List<Path>> classPath = new SimpleObjectProperty<>(List.of());
    private boolean formFilled;

    /// The bounds and deselected claims that are restored when a model is reopened.
    private record Input(Map<String, String> bounds, Set<String> deselected) {}

    /// @param modelNameOrPath the open model's command-line name, or an empty string
    public FormViewModel(ObservableValue<String> modelNameOrPath) {
        this.modelNameOrPath = modelNameOrPath;
        command =
                Bindings.createStringBinding(
                        () -> commandLine(modelNameOrPath.getValue()),
                        modelNameOrPath,
                        bounds.commandLineSettingsProperty(),
                        classPath,
                        claims.selectedClaimsProperty(),
                        options.flags());
        problem =
                Bindings.createStringBinding(
                        this::firstProblem,
                        bounds.problemProperty(),
                        claims.problemProperty(),
                        options.problem());
    }

    public BoundsViewModel bounds() {
        return bounds;
    }

    public ClaimSelectionViewModel claims() {
        return claims;
    }

    public OptionsViewModel options() {
        return options;
    }

    /// The command line that does the same as Run; empty while nothing is open.
    public StringBinding command() {
        return command;
    }

    /// The form's first validation error, or an empty string.
    public StringBinding problem() {
        return problem;
    }

    /// Saves the current model's input, so that it is restored when that model is reopened.
    public void prepareForAnotherModel() {
        if (formFilled) {
            inputs.put(modelNameOrPath.getValue(), new Input(bounds.values(), claims.deselected()));
        }
        formFilled = false;
    }

    /// Fills the form, keeping what the user put in for the same model.
    public void showModel(Loaded model) {
        var input =
                formFilled
                        ? new Input(bounds.values(), claims.deselected())
                        : inputs.getOrDefault(
                                modelNameOrPath.getValue(), new Input(Map.of(), Set.of()));
        var previousValues = input.bounds();
        var deselected = input.deselected();
        formFilled = true;
        classPath.set(Loader.classPath(model.model()));
        var variantSettings = model.variant().map(Variant::settings).orElse(Map.of());
        var type = model.model().bounds();
        var docs =
                model.sources().doc(type.record()).map(ParameterDocs::parameters).orElse(Map.of());
        bounds.show(type, variantSettings, previousValues, docs);
        claims.show(model, deselected);
        boolean prefersSymbolicSearch = model.variant().filter(Variant::symbolic).isPresent();
        options.strategy()
                .setDefaultOrder(prefersSymbolicSearch ? Order.SYMBOLIC : Plan.DEFAULT.order());
    }

    /// Empties the form, unless an earlier version of the same model has filled it.
    public void emptyUnlessFilled() {
        if (!formFilled) {
            bounds.clear();
            claims.clear();
        }
    }

    /// Restores the default bounds, claims and options.
    public void reset() {
        bounds.reset();
        claims.reset();
        options.reset();
    }

    /// Instantiates the model with the form's bounds and selected claims.
    ///
    /// @throws IllegalArgumentException if the model rejects the bounds
    /// @throws dev.ironwright.protocols.model.MistakeException if the model has an error
    public Instance instance(Loaded model) {
        var selectedClaims = claims.selectedClaimsProperty().get();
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
    public Subject withCheckpoint(Subject subject) {
        var folder = options.strategy().checkpointFolderProperty().get().strip();
        if (folder.isEmpty()) {
            return subject;
        }
        var absoluteModelPath =
                ModelPlace.in(Path.of(""), subject.modelNameOrPath())
                        .orElse(subject.modelNameOrPath());
        var flags = options.searchOptions().withoutCheckpoint().flags();
        var arguments =
                command("check", absoluteModelPath, claims.selectedClaimsProperty().get(), flags)
                        .words();
        return subject.withPlan(
                CheckpointSettings.applyTo(Path.of(folder), arguments, subject.plan()));
    }

    /// Returns an `induct` or `infer` command line.
    ///
    /// @param option the option that names each of the claims
    public String inductionCommand(
            String command, String modelNameOrPath, String option, List<String> claims) {
        return new CommandLineBuilder(command)
                .parameter(modelNameOrPath)
                .classPath(classPath.get())
                .settings(bounds.commandLineSettingsProperty().get())
                .all(option, claims)
                .options(withNetworkFlag(Map.of()))
                .toString();
    }

    /// Returns an `estimate` command line with these additional options.
    public String estimateCommand(String modelNameOrPath, Map<String, String> flags) {
        return command("estimate", modelNameOrPath, List.of(), withNetworkFlag(flags)).toString();
    }

    /// Returns the command line of any command that takes the model and its bounds.
    public String modelCommand(String command, String modelNameOrPath, Map<String, String> flags) {
        return command(command, modelNameOrPath, List.of(), withNetworkFlag(flags)).toString();
    }

    /// Returns a `simulate` command line with these additional options.
    public String simulationCommand(String modelNameOrPath, Map<String, String> flags) {
        var selectedClaims = claims.selectedClaimsProperty().get();
        return command("simulate", modelNameOrPath, selectedClaims, withNetworkFlag(flags))
                .toString();
    }

    /// Returns a copy of the command-line flags, with `--network` added first if the user has
    /// chosen a network type.
    private Map<String, String> withNetworkFlag(Map<String, String> flags) {
        var allFlags = new LinkedHashMap<String, String>();
        options.networkProperty().get().ifPresent(kind -> allFlags.put("--network", kind.label()));
        allFlags.putAll(flags);
        return allFlags;
    }

    /// Instantiates a model with the form's bounds. Like the command line, it rejects symmetry
    /// reduction for a model that declares no symmetry.
    private Instance instantiate(Model model) {
        var instance =
                model.within(bounds.settingsProperty().get(), options.networkProperty().get());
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
    public Instance instance(Loaded model, String claim) {
        return instantiate(model.model().claiming(List.of(claim)));
    }

    /// Returns a `check` command line without deadlock detection.
    ///
    /// @param claims the claims to check; empty for all
    public String command(String modelNameOrPath, List<String> claims) {
        var flags = new LinkedHashMap<>(options.flags().get());
        flags.put("--deadlock", "off");
        var search = SearchOptions.of(flags).withoutCheckpoint();
        return command("check", modelNameOrPath, claims, search.flags()).toString();
    }

    /// Builds a command line from the given claims and flags, and from the class path and
    /// bounds that are entered in the form.
    private CommandLineBuilder command(
            String name,
            String modelNameOrPath,
            List<String> selectedClaims,
            Map<String, String> flags) {
        return new CommandLineBuilder(name)
                .parameter(modelNameOrPath)
                .classPath(classPath.get())
                .settings(bounds.commandLineSettingsProperty().get())
                .all("--property", selectedClaims)
                .options(flags);
    }

    private String commandLine(String modelNameOrPath) {
        return Optional.of(modelNameOrPath)
                .filter(name -> !name.isEmpty())
                .map(name -> {
                    var selectedClaims = claims.selectedClaimsProperty().get();
                    return command("check", name, selectedClaims, options.flags().get()).toString();
                })
                .orElse("");
    }

    private String firstProblem() {
        return Stream.of(
                        bounds.problemProperty().get(),
                        claims.problemProperty().get(),
                        options.problem().get())
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
    }
}
