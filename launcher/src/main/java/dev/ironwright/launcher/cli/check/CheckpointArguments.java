package dev.ironwright.launcher.cli.check;

import dev.ironwright.explorer.Checkpoints;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.checkpoint.CheckpointFolder;
import dev.ironwright.explorer.checkpoint.Subject;
import dev.ironwright.invariants.options.SavedCheckArguments;
import dev.ironwright.launcher.cli.common.ClassPathOption;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.protocols.loader.Library;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.ModelPlace;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Converts the arguments of a check to and from the form stored in its checkpoint.
public final class CheckpointArguments {

    /// The options that are not saved: the checkpoint folder may move, and `--force` applies
    /// only to the first run.
    private static final List<String> UNSAVED_OPTIONS = List.of("--checkpoint", "--force");

    private static final List<String> FILE_OPTIONS = List.of("--trace", "--scenario");

    private CheckpointArguments() {}

    /// Returns the arguments with absolute paths, so that they work from any folder.
    static List<String> savedArguments(ParsedOptions parsedOptions) {
        var model = parsedOptions.parameter(0).orElseThrow();
        var arguments = new ArrayList<String>();
        arguments.add(ModelPlace.in(Path.of(""), model).orElse(model));
        parsedOptions
                .options()
                .forEach((name, values) -> {
                    if (name.equals(ClassPathOption.NAME)) {
                        add(arguments, name, List.of(ClassPathOption.absolute(parsedOptions)));
                    } else if (!UNSAVED_OPTIONS.contains(name)) {
                        var absoluteValues =
                                FILE_OPTIONS.contains(name)
                                        ? values.stream().map(CheckpointArguments::absolutePath)
                                        : values.stream();
                        add(arguments, name, absoluteValues.toList());
                    }
                });
        return arguments;
    }

    /// Tells the user when a resumed search starts with a recheck, which can take long.
    ///
    /// @throws dev.ironwright.explorer.CheckpointException if the checkpoint is of another search
    static void announceRecheck(Instance instance, Plan plan, Console console) {
        var savedSubject =
                plan.storage()
                        .checkpoints()
                        .filter(it -> it.origin() == Checkpoints.Origin.SAVED)
                        .map(it -> CheckpointFolder.read(it.folder()).subject());
        if (savedSubject.isPresent()
                && Subject.needsRecheck(savedSubject.get(), Subject.of(instance, plan))) {
            console.printErr(
                    "Rechecking the saved states, because the model or Ironwright may have"
                            + " changed.");
            console.printErr(
                    "This can take as long as the saved search did, and counts toward --max-time.");
        }
    }

    private static String absolutePath(String file) {
        return file.equals("-") ? file : Path.of(file).toAbsolutePath().toString();
    }

    /// Returns the saved arguments, followed by options that override them.
    public static List<String> savedArguments(
            List<String> saved, String type, Map<String, List<String>> options) {
        var arguments = new ArrayList<>(new SavedCheckArguments(saved).words());
        arguments.set(0, model(saved.getFirst(), type));
        options.forEach((name, values) -> add(arguments, name, values));
        return arguments;
    }

    private static void add(List<String> arguments, String name, List<String> values) {
        if (values.isEmpty()) {
            arguments.add(name);
        }
        for (var value : values) {
            arguments.add(name);
            arguments.add(value);
        }
    }

    /// Returns the model name with which to resume a search. Earlier releases could save the
    /// name of a built-in model as an absolute path. This method converts such a path back to
    /// the name.
    private static String model(String savedModel, String type) {
        var path = Path.of(savedModel);
        var name = String.valueOf(path.getFileName());
        boolean namesBuiltIn =
                path.isAbsolute()
                        && Library.builtIn()
                                .entry(name)
                                .filter(entry -> entry.type().getName().equals(type))
                                .isPresent();
        return namesBuiltIn && !(Files.exists(path) && isModel(savedModel)) ? name : savedModel;
    }

    private static boolean isModel(String modelName) {
        try {
            return !Loader.load(modelName).name().isEmpty();
        } catch (LoadException | MistakeException _) {
            return false;
        }
    }
}
