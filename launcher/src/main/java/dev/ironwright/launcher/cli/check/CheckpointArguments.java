package dev.ironwright.launcher.cli.check;

import dev.ironwright.explorer.Checkpoints;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.checkpoint.CheckpointFolder;
import dev.ironwright.explorer.checkpoint.SearchIdentity;
import dev.ironwright.launcher.cli.common.ClassPathOption;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.protocols.internal.ModelArgument;
import dev.ironwright.protocols.loader.Library;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.ModelPlace;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.reports.options.SavedCheckArguments;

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
    static List<String> argumentsToSave(ParsedOptions parsedOptions) {
        var modelName = parsedOptions.positionalArgument(0).orElseThrow();
        var arguments = new ArrayList<String>();
        arguments.add(ModelPlace.in(Path.of(""), modelName).orElse(modelName));
        parsedOptions
                .valuesByOption()
                .forEach((optionName, optionValues) -> {
                    if (optionName.equals(ClassPathOption.NAME)) {
                        addOption(
                                arguments,
                                optionName,
                                List.of(ClassPathOption.absoluteClassPath(parsedOptions)));
                    } else if (!UNSAVED_OPTIONS.contains(optionName)) {
                        var absoluteValues =
                                FILE_OPTIONS.contains(optionName)
                                        ? optionValues.stream()
                                                .map(CheckpointArguments::absolutePath)
                                        : optionValues.stream();
                        addOption(arguments, optionName, absoluteValues.toList());
                    }
                });
        return arguments;
    }

    /// Tells the user when a resumed search starts with a recheck, which can take long.
    ///
    /// @throws dev.ironwright.explorer.CheckpointException if the checkpoint is of another search
    static void announceRecheck(Instance instance, Plan plan, Console console) {
        var checkpointSubject =
                plan.storage()
                        .checkpoints()
                        .filter(it -> it.origin() == Checkpoints.Origin.SAVED)
                        .map(it -> CheckpointFolder.readManifest(it.folder()).searchProperties());
        if (checkpointSubject.isPresent()
                && SearchIdentity.codeMayHaveChanged(
                        checkpointSubject.get(), SearchIdentity.describeSearch(instance, plan))) {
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
    public static List<String> argumentsToResume(
            List<String> savedArguments,
            String modelClassName,
            Map<String, List<String>> overridingOptions) {
        var arguments = new ArrayList<>(new SavedCheckArguments(savedArguments).arguments());
        arguments.set(0, modelNameToResume(savedArguments.getFirst(), modelClassName));
        overridingOptions.forEach(
                (optionName, optionValues) -> addOption(arguments, optionName, optionValues));
        return arguments;
    }

    private static void addOption(
            List<String> arguments, String optionName, List<String> optionValues) {
        if (optionValues.isEmpty()) {
            arguments.add(optionName);
        }
        for (var value : optionValues) {
            arguments.add(optionName);
            arguments.add(value);
        }
    }

    /// Returns the name of the model to load when resuming from a checkpoint. This is normally
    /// `savedModelName`. If an earlier release saved a built-in model's name as an absolute
    /// path, returns the plain name instead.
    private static String modelNameToResume(String savedModelName, String modelClassName) {
        var argument = ModelArgument.parse(savedModelName);
        if (argument.variantName().isPresent()) {
            return savedModelName;
        }
        var path = Path.of(argument.location());
        var fileName = String.valueOf(path.getFileName());
        boolean isBuiltInModelName =
                path.isAbsolute()
                        && Library.builtIn()
                                .entry(fileName)
                                .filter(entry -> entry.type().getName().equals(modelClassName))
                                .isPresent();
        return isBuiltInModelName && !(Files.exists(path) && isLoadableModel(savedModelName))
                ? fileName
                : savedModelName;
    }

    private static boolean isLoadableModel(String modelName) {
        try {
            return !Loader.load(modelName).name().isEmpty();
        } catch (LoadException | MistakeException _) {
            return false;
        }
    }
}
