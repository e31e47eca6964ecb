package dev.ironwright.launcher;

import com.google.common.io.Resources;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.operations.check.ModelCheck;
import dev.ironwright.protocols.loader.Loader;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The training run for the ahead-of-time cache. It checks one small model for each kind of
/// successor generation, one each with host sets, symmetry, liveness claims and a counterexample, and a file in
/// the style of users' models, so that the JVM starts with their classes and method profiles.
public final class Training {

    private static final List<String> BUILT_IN_CHECK_ARGUMENTS =
            List.of(
                    "raft --set candidates=0",
                    "raft --set entries=1 --search host-sets",
                    "ring-buffer --set writers=3 --set size=4 --set numbers=200",
                    "lamport-mutex --set lastTime=6",
                    "open-addressing --symmetry on",
                    "alternating-bit",
                    "lock:keeps-the-lock --expect violated");

    private Training() {}

    /// Checks the models, and exits with status 0 if all have the expected verdict.
    ///
    /// @param args the source folder of `two-phase-commit`, which makes the compiler run too
    public static void main(String[] args) throws IOException {
        int exitCode = runCheck(args[0], "--set", "resourceManagers=6", "--format", "json");
        for (var checkArguments : BUILT_IN_CHECK_ARGUMENTS) {
            exitCode = Math.max(exitCode, runCheck(checkArguments.split(" ", -1)));
        }
        exitCode = Math.max(exitCode, checkFile("Gossip.java"));
        System.exit(checkDirectlyUnderSymmetry() ? exitCode : 1);
    }

    private static int checkFile(String resourceName) throws IOException {
        var file = Files.createTempDirectory("ironwright-training").resolve(resourceName);
        try {
            Files.write(
                    file,
                    Resources.toByteArray(Resources.getResource(Training.class, resourceName)));
            return Math.max(
                    runCheck(file.toString(), "--max-time", "1m"),
                    runCheck(file.toString(), "--symmetry", "on"));
        } finally {
            Files.deleteIfExists(file);
            Files.delete(file.getParent());
        }
    }

    /// No small sample is evaluated directly under symmetry, so this check forces that path.
    private static boolean checkDirectlyUnderSymmetry() {
        var instance =
                Loader.load("paxos-votes")
                        .model()
                        .within(Map.of("maxBallot", "1"), Optional.empty());
        var plan =
                Plan.DEFAULT.withSymmetry(Plan.Symmetry.ON).withOptimizations(Optimizations.DIRECT);
        var result = new ModelCheck(instance, plan).run(new Control(), Progress.Listener.SILENT);
        return result.report().verdict() instanceof Verdict.Holds;
    }

    private static int runCheck(String... options) {
        var commandLine = Stream.concat(Stream.of("check"), Stream.of(options));
        return Main.runOnStandardStreams(commandLine.toList());
    }
}
