package dev.ironwright.launcher.ci;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Identifies a check in a CI report.
///
/// @param model the model as named on the command line
/// @param arguments the command line
public record CheckSubject(String model, List<String> arguments) {

    /// The options that change which results a check can have, other than by limiting it.
    private static final Set<String> DISTINGUISHING = Set.of("--set", "--property", "--network");

    public CheckSubject {
        arguments = List.copyOf(arguments);
    }

    /// Returns SARIF's `automationDetails.id`. GitHub takes the text before the last slash as the
    /// category, and an upload replaces the earlier results of its category.
    String automationId() {
        var choices = new ArrayList<String>();
        for (int i = 0; i < arguments.size(); i++) {
            var nameAndValue = arguments.get(i).split("=", 2);
            if (DISTINGUISHING.contains(nameAndValue[0]) && nameAndValue.length == 2) {
                choices.add(nameAndValue[1]);
            } else if (DISTINGUISHING.contains(nameAndValue[0]) && i + 1 < arguments.size()) {
                choices.add(arguments.get(i + 1));
            }
        }
        var suffix = choices.stream().sorted().map(choice -> "," + choice).toList();
        return "ironwright/"
                + portablePath(model).replaceAll("^/+|/+$", "")
                + String.join("", suffix)
                + "/";
    }

    /// Returns the model's file or folder, without its variant.
    String path() {
        return model.replaceFirst("(?<=.):[^/\\\\:]*$", "");
    }

    /// Returns a path with forward slashes and without a leading `./`.
    static String portablePath(String path) {
        return path.replace('\\', '/').replaceFirst("^(\\./+)+(?=.)", "");
    }
}
