package dev.ironwright.launcher.cli.analysis;

import dev.ironwright.diagrams.FileFormat;
import dev.ironwright.diagrams.FileFormats;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.OptionSpecs;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.operations.prove.ProofDocument;
import dev.ironwright.operations.summary.SummaryBuilder;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.reports.document.ModelSummary;
import dev.ironwright.reports.options.OptionException;

import picocli.CommandLine.Model.OptionSpec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// Implements `prove --save-as`, which exports the result of a proof attempt as a web page.
record ProofPageFile(OutputFile file, FileFormat<ModelSummary> format) {

    private static final String OPTION = "--save-as";

    static OptionSpec optionSpec() {
        return OptionSpecs.valueOption(
                OPTION, "FILE", "exports the claims, proof and code as a web page (.html)");
    }

    /// Reads the option, and validates the path before a long proof starts.
    static Optional<ProofPageFile> of(ParsedOptions options) {
        return options.stringValue(OPTION)
                .map(fileName -> {
                    var format =
                            FileFormats.SUMMARY_FORMATS
                                    .findForFile(Path.of(fileName))
                                    .orElseThrow(() ->
                                            OptionException.invalidValue(
                                                    OPTION,
                                                    fileName,
                                                    "a name that ends with .html"));
                    return new ProofPageFile(OutputFile.of(OPTION, fileName, options), format);
                });
    }

    void write(
            ModelChoice.LoadedModel model,
            ProofRequest request,
            ProofDocument document,
            Console console)
            throws IOException {
        var summary = new SummaryBuilder(model.compiledModel(), model.instance());
        summary.addProof(request, document);
        file.write(format.exportSingleFile(summary.build()));
        console.printErr("Saved to " + file.path() + ".");
    }
}
