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
    private final ObservableValue<String> spec;
    private final Map<String, Input> inputs = new HashMap<>();
    private final ObjectProperty<List<Path>> classPath = new SimpleObjectProperty<>(List.of());
    private boolean filled;

    /// The bounds and deselected claims that are restored when a model is reopened.
    private record Input(Map<String, String> bounds, Set<String> deselected) {}

    /// @param spec what names the open model on the command line; empty when none is open
    public FormViewModel(ObservableValue<String> spec) {
        this.spec = spec;
        command =
                Bindings.createStringBinding(
                        () -> commandLine(spec.getValue()),
                        spec,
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

    /// Why a run cannot start with what is in the form; empty when it can.
    public StringBinding problem() {
        return problem;
    }

    /// The next model that fills the form is another one. What was put in for this one is there again
    /// when one comes back to it.
    public void prepareForAnotherModel() {
        if (filled) {
            inputs.put(spec.getValue(), new Input(bounds.values(), claims.deselected()));
        }
        filled = false;
    }

    /// Fills the form, keeping what the user put in for the same model.
    public void fill(Loaded model) {
        var input =
                filled
                        ? new Input(bounds.values(), claims.deselected())
                        : inputs.getOrDefault(spec.getValue(), new Input(Map.of(), Set.of()));
        var previousValues = input.bounds();
        var deselected = input.deselected();
        filled = true;
        classPath.set(Loader.classPath(model.model()));
        var initial = model.variant().map(Variant::settings).orElse(Map.of());
        var type = model.model().bounds();
        var docs =
                model.sources().doc(type.record()).map(ParameterDocs::parameters).orElse(Map.of());
        bounds.show(type, initial, previousValues, docs);
        claims.show(model, deselected);
        boolean symbolic = model.variant().filter(Variant::symbolic).isPresent();
        options.searching().setDefaultOrder(symbolic ? Order.SYMBOLIC : Plan.DEFAULT.order());
    }

    /// Empties the form, unless it is filled by the same model before it was broken.
    public void emptyUnlessFilled() {
        if (!filled) {
            bounds.clear();
            claims.clear();
        }
    }

    /// Puts everything back to what the model says.
    public void reset() {
        bounds.reset();
        claims.reset();
        options.reset();
    }

    /// The model with hosts, as the form says.
    ///
    /// @throws IllegalArgumentException when the model refuses the bounds
    /// @throws dev.ironwright.protocols.model.MistakeException when the protocol is badly written
    public Instance instance(Loaded model) {
        var selectedClaims = claims.selectedClaimsProperty().get();
        return instantiate(
                selectedClaims.isEmpty() ? model.model() : model.model().claiming(selectedClaims));
    }

    /// The model with hosts and all of its claims.
    ///
    /// @throws IllegalArgumentException when the model refuses the bounds
    public Instance instanceWithAllClaims(Loaded model) {
        return instantiate(model.model());
    }

    /// What is run, kept in a folder when the form says so. A search that is kept there, and is the
    /// same, goes on.
    ///
    /// @throws IllegalArgumentException when the folder keeps another search
    public Subject withCheckpoint(Subject subject) {
        var folder = options.searching().checkpointFolderProperty().get().strip();
        if (folder.isEmpty()) {
            return subject;
        }
        var absoluteSpec = ModelPlace.in(Path.of(""), subject.spec()).orElse(subject.spec());
        var flags = options.searchOptions().withoutCheckpoint().flags();
        var arguments =
                command("check", absoluteSpec, claims.selectedClaimsProperty().get(), flags)
                        .words();
        return subject.withPlan(
                CheckpointSettings.applyTo(Path.of(folder), arguments, subject.plan()));
    }

    /// Returns an `induct` or `infer` command line.
    ///
    /// @param option the option that names each of the claims
    public String inductionCommand(
            String command, String spec, String option, List<String> claims) {
        return new CommandLineBuilder(command)
                .parameter(spec)
                .classPath(classPath.get())
                .settings(bounds.commandLineSettingsProperty().get())
                .all(option, claims)
                .options(withNetworkFlag(Map.of()))
                .toString();
    }

    /// The command line that says how many states there are.
    ///
    /// @param flags options with their values
    public String estimateCommand(String spec, Map<String, String> flags) {
        return command("estimate", spec, List.of(), withNetworkFlag(flags)).toString();
    }

    /// The command line of another command about the model.
    ///
    /// @param flags options with their values
    public String modelCommand(String command, String spec, Map<String, String> flags) {
        return command(command, spec, List.of(), withNetworkFlag(flags)).toString();
    }

    /// The command line that takes random walks.
    ///
    /// @param flags options with their values
    public String simulationCommand(String spec, Map<String, String> flags) {
        var selectedClaims = claims.selectedClaimsProperty().get();
        return command("simulate", spec, selectedClaims, withNetworkFlag(flags)).toString();
    }

    /// These options, and the network when it is another than the protocol's own.
    private Map<String, String> withNetworkFlag(Map<String, String> flags) {
        var combined = new LinkedHashMap<String, String>();
        options.networkProperty().get().ifPresent(kind -> combined.put("--network", kind.label()));
        combined.putAll(flags);
        return combined;
    }

    /// With the bounds of the form; refused as the command line refuses it.
    private Instance instantiate(Model model) {
        var instance =
                model.within(bounds.settingsProperty().get(), options.networkProperty().get());
        if (options.searching().symmetryProperty().get() == Plan.Symmetry.ON
                && instance.setup().symmetries().isEmpty()) {
            throw new IllegalArgumentException(
                    "The model %s declares no symmetry. Set Symmetry to auto,"
                                    .formatted(model.name())
                            + " or declare interchangeable hosts with .symmetric(…).");
        }
        return instance;
    }

    /// The model with hosts, and this claim alone.
    ///
    /// @throws IllegalArgumentException when the model refuses the bounds
    /// @throws dev.ironwright.protocols.model.MistakeException when the protocol is badly written
    public Instance instance(Loaded model, String claim) {
        return instantiate(model.model().claiming(List.of(claim)));
    }

    /// The command line that looks at these claims, whether or not there are deadlocks.
    ///
    /// @param claims all when it is empty
    public String command(String spec, List<String> claims) {
        var flags = new LinkedHashMap<>(options.flags().get());
        flags.put("--deadlock", "off");
        var search = SearchOptions.of(flags).withoutCheckpoint();
        return command("check", spec, claims, search.flags()).toString();
    }

    /// A command for the model within the bounds of the form.
    private CommandLineBuilder command(
            String name, String spec, List<String> selectedClaims, Map<String, String> flags) {
        return new CommandLineBuilder(name)
                .parameter(spec)
                .classPath(classPath.get())
                .settings(bounds.commandLineSettingsProperty().get())
                .all("--property", selectedClaims)
                .options(flags);
    }

    private String commandLine(String spec) {
        return Optional.of(spec)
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
