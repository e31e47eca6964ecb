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
    private record Input(Map<String, String> bounds, Set<String> without) {}

    /// @param spec what names the open model on the command line; empty when none is open
    public FormViewModel(ObservableValue<String> spec) {
        this.spec = spec;
        command =
                Bindings.createStringBinding(
                        () -> commandLine(spec.getValue()),
                        spec,
                        bounds.wordsProperty(),
                        classPath,
                        claims.onlyProperty(),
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
    public void anotherModel() {
        if (filled) {
            inputs.put(spec.getValue(), new Input(bounds.values(), claims.without()));
        }
        filled = false;
    }

    /// Fills the form, keeping what the user put in for the same model.
    public void fill(Loaded model) {
        var input =
                filled
                        ? new Input(bounds.values(), claims.without())
                        : inputs.getOrDefault(spec.getValue(), new Input(Map.of(), Set.of()));
        var keep = input.bounds();
        var without = input.without();
        filled = true;
        classPath.set(Loader.classPath(model.model()));
        var initial = model.variant().map(Variant::settings).orElse(Map.of());
        var type = model.model().bounds();
        var docs =
                model.sources().doc(type.record()).map(ParameterDocs::parameters).orElse(Map.of());
        bounds.show(type, initial, keep, docs);
        claims.show(model, without);
        boolean symbolic = model.variant().filter(Variant::symbolic).isPresent();
        options.searching().prefer(symbolic ? Order.SYMBOLIC : Plan.DEFAULT.order());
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
        var only = claims.onlyProperty().get();
        return within(only.isEmpty() ? model.model() : model.model().claiming(only));
    }

    /// The model with hosts and all of its claims.
    ///
    /// @throws IllegalArgumentException when the model refuses the bounds
    public Instance whole(Loaded model) {
        return within(model.model());
    }

    /// What is run, kept in a folder when the form says so. A search that is kept there, and is the
    /// same, goes on.
    ///
    /// @throws IllegalArgumentException when the folder keeps another search
    public Subject kept(Subject subject) {
        var folder = options.searching().folderProperty().get().strip();
        if (folder.isEmpty()) {
            return subject;
        }
        var place = ModelPlace.in(Path.of(""), subject.spec()).orElse(subject.spec());
        var flags = options.search().withoutCheckpoint().flags();
        var words = command("check", place, claims.onlyProperty().get(), flags).words();
        return subject.with(CheckpointSettings.in(Path.of(folder), words, subject.plan()));
    }

    /// Returns an `induct` or `infer` command line.
    ///
    /// @param option the option that names each of the claims
    public String induction(String command, String spec, String option, List<String> claims) {
        return new CommandLineBuilder(command)
                .parameter(spec)
                .classPath(classPath.get())
                .settings(bounds.wordsProperty().get())
                .all(option, claims)
                .options(network(Map.of()))
                .toString();
    }

    /// The command line that says how many states there are.
    ///
    /// @param flags options with their values
    public String estimate(String spec, Map<String, String> flags) {
        return command("estimate", spec, List.of(), network(flags)).toString();
    }

    /// The command line of another command about the model.
    ///
    /// @param flags options with their values
    public String about(String command, String spec, Map<String, String> flags) {
        return command(command, spec, List.of(), network(flags)).toString();
    }

    /// The command line that takes random walks.
    ///
    /// @param flags options with their values
    public String simulation(String spec, Map<String, String> flags) {
        var only = claims.onlyProperty().get();
        return command("simulate", spec, only, network(flags)).toString();
    }

    /// These options, and the network when it is another than the protocol's own.
    private Map<String, String> network(Map<String, String> flags) {
        var all = new LinkedHashMap<String, String>();
        options.networkProperty().get().ifPresent(kind -> all.put("--network", kind.label()));
        all.putAll(flags);
        return all;
    }

    /// With the bounds of the form; refused as the command line refuses it.
    private Instance within(Model model) {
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
        return within(model.model().claiming(List.of(claim)));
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
            String name, String spec, List<String> only, Map<String, String> flags) {
        return new CommandLineBuilder(name)
                .parameter(spec)
                .classPath(classPath.get())
                .settings(bounds.wordsProperty().get())
                .all("--property", only)
                .options(flags);
    }

    private String commandLine(String spec) {
        return Optional.of(spec)
                .filter(name -> !name.isEmpty())
                .map(name -> {
                    var only = claims.onlyProperty().get();
                    return command("check", name, only, options.flags().get()).toString();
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
