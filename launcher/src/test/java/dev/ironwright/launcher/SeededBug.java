package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.google.common.io.Resources;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.explorer.WalkReport;
import dev.ironwright.explorer.internal.simulation.RandomSearch;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.internal.random.RandomSearches;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.itf.ItfReplay;
import dev.ironwright.reports.overview.TraceReordering;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// A row of a table of bugs in the resource folder `suspects`.
///
/// @param model a file in that folder, a sample, or a variant of a sample, which needs no edit
/// @param settings the bounds; `claim` selects a claim, and `seed` a random search
/// @param correctText occurs once in the model's sources, and is replaced by `faultyText`
record SeededBug(
        String model,
        Map<String, String> settings,
        String kind,
        String correctText,
        String faultyText,
        String description) {
    private static final Plan PLAN =
            Plan.DEFAULT.withWorkers(1).withDeadlock(false).withRandomSearch(false);

    private static final Map<String, Loaded> LOADED = new HashMap<>();

    static List<SeededBug> readTable(String name) {
        return resource(name).lines().skip(1).map(SeededBug::parse).toList();
    }

    static SeededBug parse(String line) {
        var columns = line.replace("\\n", "\n").split("\t", -1);
        var settings = new HashMap<String, String>();
        for (var word : columns[1].split(" ", -1)) {
            if (!word.isEmpty()) {
                settings.put(word.split("=", 2)[0], word.split("=", 2)[1]);
            }
        }
        return new SeededBug(columns[0], settings, columns[2], columns[3], columns[4], columns[5]);
    }

    private static String resource(String name) {
        try {
            var url = Resources.getResource(SeededBug.class, "suspects/" + name);
            return Resources.toString(url, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Loaded load(String name) {
        return LOADED.computeIfAbsent(
                name,
                _ ->
                        name.endsWith(".java")
                                ? Loader.compile(List.of(new SourceFile(name, resource(name))))
                                : Loader.load(name));
    }

    Instance faultyInstance() {
        var faulty = correctText.isEmpty() ? load(model).model() : editedModel();
        var claim = settings.get("claim");
        return within(claim == null ? faulty : faulty.claiming(List.of(claim)));
    }

    private Model editedModel() {
        var files = load(model).sources().files();
        var pattern = Pattern.compile(correctText, Pattern.LITERAL);
        assertEquals(
                1,
                files.stream().flatMap(it -> pattern.matcher(it.text()).results()).count(),
                description);
        return Loader.compile(
                        Values.map(
                                files,
                                it ->
                                        new SourceFile(
                                                it.name(),
                                                it.text().replace(correctText, faultyText))))
                .model();
    }

    private Instance within(Model declared) {
        var bounds = new HashMap<String, String>();
        load(model).variant().ifPresent(it -> bounds.putAll(it.settings()));
        bounds.putAll(settings);
        bounds.keySet().removeAll(List.of("claim", "seed"));
        return declared.within(bounds, Optional.empty());
    }

    /// Searches for a counterexample, and returns it as the commands show it.
    Verdict check(Instance faulty) {
        if (settings.containsKey("seed")) {
            // The seed does not vary between runs, because it is part of the measurement.
            var report = walk(faulty, Long.parseLong(settings.get("seed")));
            return TraceReordering.applyTo(faulty, report).verdict();
        }
        var plan = PLAN.withMaxStates(150_000);
        return Checker.check(faulty, plan, new Control(), Progress.Listener.SILENT).verdict();
    }

    static WalkReport walk(Instance faulty, long seed) {
        var options = new RandomSearch.Options(seed, 3_000_000, WalkPlan.Choice.GUIDED);
        return RandomSearches.of(faulty, Optional.empty())
                .run(options, PLAN, new Control(), _ -> {});
    }

    /// Returns the state after the faulty step, which is the first that the correct model rejects.
    int faultyStateIndex(Instance faulty, Trace trace) {
        var correct = load(correctText.isEmpty() ? faulty.model().name() : model).model();
        var replay = new ItfReplay(within(correct)).replay(TraceTree.of(trace, faulty));
        return assertInstanceOf(ItfReplay.ReplayResult.Rejected.class, replay, description)
                .acceptedPrefix()
                .length();
    }
}
