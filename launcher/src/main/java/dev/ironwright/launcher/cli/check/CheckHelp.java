package dev.ironwright.launcher.cli.check;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;

import dev.ironwright.protocols.Values;

import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

import java.util.stream.Stream;

/// Groups the options of `check` in its help.
final class CheckHelp {
    private enum Group {
        MODEL(
                "Model and claims",
                "--set --property --lemmas --goal --network --deadlock --from --class-path"),
        LIMITS("Limits", "--max-depth --max-states --max-time --memory --keep-going"),
        OUTPUT(
                "Output",
                "--expect --accept --format --trace --scenario --force --coverage --suspects"
                        + " --watch --help"),
        /// Has all other options.
        SEARCH("Large searches", "");

        private final String heading;
        private final ImmutableSet<String> names;

        Group(String heading, String names) {
            this.heading = heading;
            this.names = ImmutableSet.copyOf(Splitter.on(' ').split(names));
        }

        static Group of(OptionSpec option) {
            return Stream.of(values())
                    .filter(it -> it.names.contains(option.longestName()))
                    .findFirst()
                    .orElse(SEARCH);
        }
    }

    private CheckHelp() {}

    static CommandSpec grouped(CommandSpec command) {
        command.usageMessage()
                .sectionMap()
                .put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, CheckHelp::render);
        return command;
    }

    private static String render(Help help) {
        var text = new StringBuilder();
        for (var group : Group.values()) {
            var options =
                    Values.filter(
                            help.commandSpec().options(),
                            it -> !it.hidden() && Group.of(it) == group);
            text.append("%n%s:%n".formatted(group.heading));
            text.append(help.optionListExcludingGroups(options));
        }
        return text.toString();
    }
}
