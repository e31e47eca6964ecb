package dev.ironwright.junit;

import dev.ironwright.junit.internal.CoverageRecorder;
import dev.ironwright.junit.internal.DivergenceException;
import dev.ironwright.junit.internal.SystemUnderTest;
import dev.ironwright.junit.internal.TestGenerator;
import dev.ironwright.junit.internal.TraceReplayer;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.ProtocolClass;
import dev.ironwright.protocols.loader.internal.source.InputFileKind;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.reports.ModelDescriptions;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.itf.ItfFile;
import dev.ironwright.reports.itf.ItfWriter;
import dev.ironwright.reports.itf.TraceOrigin;
import dev.ironwright.reports.text.AnsiStyle;
import dev.ironwright.reports.text.TraceText;

import org.opentest4j.AssertionFailedError;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;

/// Tests an implementation against a model, through a [Driver].
///
/// ```java
/// ImplementationCheck.of(new Ticket(), new Ticket.Bounds(2), TicketDriver::new)
///         .walks(new Ticket.Bounds(5), 100, 50)
///         .run();
/// ```
///
/// The check explores the model, and runs executions that cover each host's transitions,
/// including faults. After every step, the observed values must match an outcome that the model
/// allows. A divergence is shrunk, and its trace is written to `target/ironwright`.
///
/// The check fails if an action has no covered transition, unless you [accept][#acceptUntested] it.
///
/// Only steps that the model enables are tested. Use [ProtocolCheck] to check the model's claims.
///
/// @param <B> the model's record of bounds
public final class ImplementationCheck<B extends Record> {

    /// The coverage of a passing check.
    ///
    /// @param covered the number of explored transitions that the implementation took
    /// @param transitions the number of distinct host transitions and faults explored
    /// @param exhaustive whether all states within the bounds were explored
    /// @param report the printed report, which also names the values that were not compared
    public record Coverage(int covered, int transitions, boolean exhaustive, String report) {}

    private record Walks(Record bounds, int count, int length) {}

    private final Protocol<B> protocol;
    private final ProtocolClass protocolClass;
    private final B bounds;
    private final Driver.Factory<B> factory;
    private final List<Walks> walks = new ArrayList<>();
    private final Set<String> acceptedActions = new HashSet<>();
    private long seed;
    private int maxStates = 20_000;

    private ImplementationCheck(Protocol<B> protocol, B bounds, Driver.Factory<B> factory) {
        this.protocol = protocol;
        this.protocolClass = new ProtocolClass(protocol.getClass());
        this.bounds = bounds;
        this.factory = factory;
    }

    /// Creates a check that covers the transitions within these bounds. Call [#run] or [#replay].
    public static <B extends Record> ImplementationCheck<B> of(
            Protocol<B> protocol, B bounds, Driver.Factory<B> factory) {
        return new ImplementationCheck<>(protocol, bounds, factory);
    }

    /// Adds `count` random walks of up to `length` steps, usually at larger bounds. Without any
    /// call, there are 20 walks of 50 steps at the check's own bounds.
    public ImplementationCheck<B> walks(B walkBounds, int count, int length) {
        walks.add(
                new Walks(
                        walkBounds,
                        requirePositive("count", count),
                        requirePositive("length", length)));
        return this;
    }

    /// Sets the seed of the random walks. The default is 0.
    public ImplementationCheck<B> seed(long newSeed) {
        seed = newSeed;
        return this;
    }

    /// Limits the states that are explored to find transitions. The default is 20,000.
    public ImplementationCheck<B> maxStates(int limit) {
        maxStates = requirePositive("maxStates", limit);
        return this;
    }

    /// Lets the check pass although no transition of these actions is covered.
    ///
    /// @param actionNames the simple names of the actions' records
    public ImplementationCheck<B> acceptUntested(String... actionNames) {
        acceptedActions.addAll(List.of(actionNames));
        return this;
    }

    /// Runs the executions, and prints and returns their coverage.
    ///
    /// @throws AssertionFailedError if the implementation diverges or throws an exception, if the
    ///   driver fails or never observes a change, or if an action is never covered
    public Coverage run() {
        var coverage = new CoverageRecorder();
        var lines = new ArrayList<String>();
        List<String> actionNames;
        try {
            var instance = instantiate(bounds);
            actionNames = instance.model().actions().stream().map(ActionType::name).toList();
            new TestGenerator(instance, starter(instance), coverage).coverTransitions(maxStates);
            lines.add(describe(instance) + ": no divergence.");
            var random = new Random(seed);
            for (var batch : walks.isEmpty() ? List.of(new Walks(bounds, 20, 50)) : walks) {
                var walked = instantiate(batch.bounds);
                new TestGenerator(walked, starter(walked), coverage)
                        .walk(batch.count, batch.length, random);
                lines.add(
                        "Random walks: %s of up to %s steps in %s, with seed %s."
                                .formatted(batch.count, batch.length, describe(walked), seed));
            }
        } catch (DivergenceException e) {
            throw failure(e, "Found with seed " + seed + ".");
        } catch (LoadException | MistakeException e) {
            throw new AssertionFailedError(FailureMessage.forModelError(protocolClass, e), e);
        }
        coverage.requireObservedEffect();
        lines.addAll(1, coverage.reportLines());
        var untested = actionNames.stream().filter(it -> !coverage.isCovered(it)).toList();
        coverage.describeUntested(untested).forEach(it -> lines.add("In doubt: " + it));
        var report = String.join("\n", lines);
        System.err.println(report);
        requireAccepted(untested, coverage);
        return new Coverage(
                coverage.coveredCount(),
                coverage.transitionCount(),
                coverage.isExhaustive(),
                report);
    }

    /// Actions are accepted by name, so that accepting one does not hide a later gap.
    private void requireAccepted(List<String> untested, CoverageRecorder coverage) {
        var names = untested.stream().filter(it -> !acceptedActions.contains(it)).toList();
        if (!names.isEmpty()) {
            throw new AssertionFailedError(
                    "In doubt: %s\nTo accept the result as it is, add acceptUntested(\"%s\")."
                            .formatted(
                                    String.join("\nIn doubt: ", coverage.describeUntested(names)),
                                    String.join("\", \"", names)));
        }
    }

    /// Replays the steps of a saved divergence or counterexample (an `.itf.json` file) on the
    /// implementation, with the file's bounds and network.
    ///
    /// Outcomes are compared with the current model, so the trace may predate a fix. If a changed
    /// outcome disables a later step, the replay ends there, and prints the number of steps taken.
    ///
    /// @throws AssertionFailedError if the implementation diverges, if it follows the model to the
    ///   violation of a safety claim, or if a step is disabled for another reason
    public void replay(Path traceFile) throws IOException {
        var file = ItfFile.read(InputFileKind.TRACE.read(traceFile));
        try {
            var instance = instantiate(bounds, file.boundSettings(), file.recordedNetwork());
            var lines = new TraceReplayer(instance, file.trace()).replay(starter(instance));
            System.err.println(traceFile + ": no divergence.\n" + String.join("\n", lines));
        } catch (DivergenceException e) {
            throw failure(e, "Found by replaying " + traceFile + ".");
        } catch (LoadException | MistakeException e) {
            throw new AssertionFailedError(FailureMessage.forModelError(protocolClass, e), e);
        }
    }

    private Loaded loadModel() {
        return ProtocolCheck.loadModel(protocolClass, Optional.empty());
    }

    private Instance instantiate(Record values) {
        return instantiate(values, Map.of(), Optional.empty());
    }

    private Instance instantiate(
            Record values, Map<String, String> overrides, Optional<Network> network) {
        var settings = BoundsType.settingsOf(values);
        settings.putAll(overrides);
        return ProtocolClass.configured(loadModel(), protocol).within(settings, network);
    }

    private Callable<SystemUnderTest> starter(Instance instance) {
        return () -> DriverAdapter.start(factory, protocol, instance);
    }

    private AssertionFailedError failure(DivergenceException divergence, String howFound) {
        var instance = divergence.instance();
        var name = instance.model().name();
        var trace = TraceTree.of(divergence.trace(), instance);
        int steps = trace.steps().size();
        var lines = new ArrayList<String>();
        lines.add(
                "%s %s after %s %s: %s."
                        .formatted(
                                divergence.isDriverFailure()
                                        ? "Driver error in the test of"
                                        : "The implementation diverges from",
                                name,
                                steps,
                                steps == 1 ? "step" : "steps",
                                divergence.getMessage()));
        lines.addAll(divergence.notes());
        lines.addAll(List.of("", "The execution of the model " + describe(instance) + ":", ""));
        lines.addAll(new TraceText(AnsiStyle.NONE).formatLines(trace));
        lines.addAll(List.of("", howFound));
        var origin =
                TraceOrigin.of(
                        protocolClass.spec(),
                        loadModel(),
                        instance,
                        "divergence",
                        Optional.empty());
        lines.addAll(
                new SavedTrace(protocolClass.spec(), ItfWriter.traceJson(origin, trace))
                        .save(name + "-divergence"));
        if (!divergence.isDriverFailure()) {
            lines.add(
                    "For a regression test, keep the file and pass it to"
                            + " ImplementationCheck.replay.");
        }
        return new AssertionFailedError(String.join("\n", lines), divergence.getCause());
    }

    private static String describe(Instance instance) {
        var boundsText = ModelDescriptions.formatBounds(ModelDescriptions.boundValues(instance));
        return instance.model().name() + (boundsText.isEmpty() ? "" : " (" + boundsText + ")");
    }

    private static int requirePositive(String name, int value) {
        if (value < 1) {
            throw new IllegalArgumentException("%s is %s; use 1 or more".formatted(name, value));
        }
        return value;
    }
}
