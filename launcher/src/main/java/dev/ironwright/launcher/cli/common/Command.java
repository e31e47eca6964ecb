package dev.ironwright.launcher.cli.common;

import dev.ironwright.launcher.console.Console;

import picocli.CommandLine.Model.CommandSpec;

import java.io.IOException;

/// A subcommand of the command line, such as `check`.
public interface Command {

    /// Returns a new specification of the options. The caller adds the name and `--help`.
    CommandSpec commandSpec();

    /// Runs the command. The caller reports exceptions in the requested output format.
    ExitCode run(ParsedOptions parsedOptions, Console console) throws IOException;
}
