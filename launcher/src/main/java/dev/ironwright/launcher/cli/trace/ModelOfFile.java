package dev.ironwright.launcher.cli.trace;

import dev.ironwright.launcher.cli.common.ClassPathOption;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.protocols.internal.Shell;
import dev.ironwright.protocols.loader.ForeignCode;

import java.util.List;

/// Loads the model for a command of the form `COMMAND FILE [MODEL]`. Naming the model is the user's
/// consent to run [foreign code][ForeignCode].
final class ModelOfFile {
    private ModelOfFile() {}

    /// @param claimNames the claims that the file mentions; see [ModelChoice#loadForClaims]
    static LoadedModel load(ModelChoice choice, List<String> claimNames, ParsedOptions options) {
        if (options.positionalArgument(1).isPresent()) {
            return choice.loadForClaims(claimNames);
        }
        try {
            return ForeignCode.excluding(
                    choice.modelName(),
                    options.hasOption(ClassPathOption.NAME) ? List.of() : choice.classPath(),
                    () -> choice.loadForClaims(claimNames));
        } catch (ForeignCode.ConsentException e) {
            throw CommandFailure.usageError(
                    String.valueOf(e.getMessage()),
                    "If you trust that code, name the model after the file: %s %s"
                            .formatted(
                                    Shell.current()
                                            .quote(options.positionalArgument(0).orElseThrow()),
                                    Shell.current().quote(choice.modelName())));
        }
    }
}
