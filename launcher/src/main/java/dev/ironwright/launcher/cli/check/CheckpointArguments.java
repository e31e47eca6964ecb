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

    /// Where the checkpoint is may change, and what was to be replaced was replaced.
    private static final List<String> NOT_KEPT = List.of("--checkpoint", "--force");

    private static final List<String> FILES = List.of("--trace", "--scenario");

    private CheckpointArguments() {}

    /// Returns the arguments with absolute paths, so that they work from any folder.
    static List<String> words(ParsedOptions given) {
        var model = given.parameter(0).orElseThrow();
        var words = new ArrayList<String>();
        words.add(ModelPlace.in(Path.of(""), model).orElse(model));
        given.options()
                .forEach((name, values) -> {
                    if (name.equals(ClassPathOption.NAME)) {
                        add(words, name, List.of(ClassPathOption.absolute(given)));
                    } else if (!NOT_KEPT.contains(name)) {
                        var whole =
                                FILES.contains(name)
                                        ? values.stream().map(CheckpointArguments::whole)
                                        : values.stream();
                        add(words, name, whole.toList());
                    }
                });
        return words;
    }

    /// Tells the user when a resumed search starts with a recheck, which can take long.
    ///
    /// @throws dev.ironwright.explorer.CheckpointException if the checkpoint is of another search
    static void announceRecheck(Instance instance, Plan plan, Console console) {
        var saved =
                plan.storage()
                        .checkpoints()
                        .filter(it -> it.origin() == Checkpoints.Origin.SAVED)
                        .map(it -> CheckpointFolder.read(it.folder()).subject());
        if (saved.isPresent() && Subject.needsRecheck(saved.get(), Subject.of(instance, plan))) {
            console.note(
                    "Rechecking the saved states, because the model or Ironwright may have"
                            + " changed.");
            console.note(
                    "This can take as long as the saved search did, and counts toward --max-time.");
        }
    }

    private static String whole(String file) {
        return file.equals("-") ? file : Path.of(file).toAbsolutePath().toString();
    }

    /// Returns the saved arguments, followed by options that override them.
    public static List<String> words(
            List<String> saved, String type, Map<String, List<String>> options) {
        var words = new ArrayList<>(new SavedCheckArguments(saved).words());
        words.set(0, model(saved.getFirst(), type));
        options.forEach((name, values) -> add(words, name, values));
        return words;
    }

    private static void add(List<String> words, String name, List<String> values) {
        if (values.isEmpty()) {
            words.add(name);
        }
        for (var value : values) {
            words.add(name);
            words.add(value);
        }
    }

    /// A folder of a built-in protocol's name was once kept in place of the protocol.
    private static String model(String saved, String type) {
        var path = Path.of(saved);
        var name = String.valueOf(path.getFileName());
        boolean namesake =
                path.isAbsolute()
                        && Library.builtIn()
                                .entry(name)
                                .filter(entry -> entry.type().getName().equals(type))
                                .isPresent();
        return namesake && !(Files.exists(path) && isModel(saved)) ? name : saved;
    }

    private static boolean isModel(String spec) {
        try {
            return !Loader.load(spec).name().isEmpty();
        } catch (LoadException | MistakeException _) {
            return false;
        }
    }
}
