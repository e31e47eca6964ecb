package dev.ironwright.junit;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.Liveness;
import dev.ironwright.invariants.options.SearchOptions;
import dev.ironwright.invariants.report.Expectation;
import dev.ironwright.invariants.report.ModelBounds;
import dev.ironwright.invariants.report.Warnings;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioReplayer;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.ProtocolClass;
import dev.ironwright.protocols.loader.internal.source.InputFile;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;

import org.opentest4j.AssertionFailedError;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Model-checks a protocol from a test. The check explores every state within the bounds, and
/// fails with the counterexample if the verdict is not the expected one.
///
/// ```java
/// assertHolds(new Ticket(), new Ticket.Bounds(2));
///
/// ProtocolCheck.of(new Ticket()).network(Network.ORDERED).expect("violated:OneTicket").run();
/// ```
///
/// The protocol is compiled from its source file in the project, so the verdict matches that of
/// `ironwright check`. The fields of the given object are copied to the compiled model. Traces
/// are written to `target/ironwright`.
public final class ProtocolCheck {

    /// The loaded models, shared between tests because compiling dominates the time of a
    /// small check.
    private static final Map<CacheKey, Loaded> LOADED = new ConcurrentHashMap<>();

    private record CacheKey(ProtocolClass protocol, Optional<String> variant) {

        Loaded load() {
            return protocol.load(variant);
        }
    }

    private final ProtocolClass protocol;
    private final Map<String, String> settings = new LinkedHashMap<>();
    private Optional<Protocol<?>> protocolObject = Optional.empty();
    private Optional<String> variant = Optional.empty();
    private Optional<Network> network = Optional.empty();
    private Optional<Expectation> expected = Optional.empty();
    private List<String> properties = List.of();
    private Plan plan = Plan.DEFAULT;
    private Optional<Order> order = Optional.empty();

    private ProtocolCheck(Class<?> type) {
        this.protocol = new ProtocolClass(type);
    }

    /// Asserts that every claim of a protocol holds within its default bounds.
    public static void assertHolds(Protocol<?> protocol) {
        of(protocol).run();
    }

    /// Asserts that every claim of a protocol holds within these bounds.
    public static <B extends Record> void assertHolds(Protocol<B> protocol, B bounds) {
        of(protocol, bounds).run();
    }

    /// Asserts that the steps of a `.scenario` file can be replayed and that its assertions
    /// hold.
    public static void assertReplays(Protocol<?> protocol, Path file) throws IOException {
        var scenario = Scenario.parse(file.toString(), InputFile.SCENARIO.read(file));
        var model = ProtocolClass.configured(of(protocol).load(), protocol);
        var replayResult =
                new ScenarioReplayer(scenario.instance(model, Map.of())).follow(scenario);
        if (!replayResult.passed()) {
            throw new AssertionFailedError(String.join("\n", replayResult.problems()));
        }
    }

    /// Creates a check with the default bounds. Call [#run] to execute it.
    public static ProtocolCheck of(Protocol<?> protocol) {
        var check = new ProtocolCheck(protocol.getClass());
        check.protocolObject = Optional.of(protocol);
        return check;
    }

    /// Creates a check with the given bounds. Call [#run] to execute it.
    public static <B extends Record> ProtocolCheck of(Protocol<B> protocol, B bounds) {
        var check = of(protocol);
        BoundsType.valuesOf(bounds)
                .forEach((name, value) -> check.settings.put(name, BoundsType.setting(value)));
        return check;
    }

    static ProtocolCheck of(Class<? extends Protocol<?>> type) {
        return new ProtocolCheck(type);
    }

    /// Sets one bound as on the command line, such as `hosts=3`.
    public ProtocolCheck set(String setting) {
        var nameAndValue = setting.split("=", 2);
        if (nameAndValue.length < 2) {
            throw new IllegalArgumentException(
                    "a bound must be written as name=value, such as hosts=3, but was: " + setting);
        }
        settings.put(nameAndValue[0], nameAndValue[1]);
        return this;
    }

    /// Selects a seeded bug or configuration. For `Ticket.java`, the name `forgets` refers to
    /// `Ticket.forgets.variant` in the same folder. That file's `expect:` line becomes the
    /// default expected verdict.
    public ProtocolCheck variant(String name) {
        variant = Optional.of(name);
        return this;
    }

    /// Checks only the claims with these names; all when there are none.
    public ProtocolCheck property(String... names) {
        properties = List.of(names);
        return this;
    }

    /// Overrides the network model of the protocol's setup.
    public ProtocolCheck network(Network override) {
        network = Optional.of(override);
        return this;
    }

    /// Sets the number of search threads. The default is one per processor.
    public ProtocolCheck workers(int count) {
        plan = plan.withWorkers(count);
        return this;
    }

    /// Selects the search algorithm, in place of that of the plan or the variant.
    public ProtocolCheck search(Order override) {
        order = Optional.of(override);
        return this;
    }

    /// Sets the search options, such as limits and reductions.
    public ProtocolCheck plan(Plan override) {
        plan = override;
        return this;
    }

    /// Sets the expected verdict, as in `ironwright check --expect`: `holds` (the default),
    /// `violated`, `violated:OneTicket`, `deadlock`, `liveness`, `unreached`, `holds-within` or
    /// `error`.
    public ProtocolCheck expect(String verdict) {
        expected = Optional.of(Expectation.of(verdict));
        return this;
    }

    /// Checks the protocol.
    ///
    /// @throws AssertionFailedError with the counterexample when another verdict was expected
    public void run() {
        Loaded loaded;
        Instance instance;
        try {
            loaded = load();
            instance = instance(loaded);
        } catch (LoadException | MistakeException e) {
            if (isModelError(e) && expected.filter(it -> it.label().equals("error")).isPresent()) {
                return;
            }
            throw new AssertionFailedError(FailureMessage.of(protocol, e), e);
        }
        var expectation =
                expected.or(() -> loaded.variant().flatMap(Expectation::of))
                        .orElseGet(() -> Expectation.of("holds"));
        expectation.checkAgainst(instance.model());
        loaded.warnings().forEach(warning -> System.err.println(warning.render()));
        var selectedPlan =
                order.map(plan::withOrder)
                        .orElseGet(() ->
                                SearchOptions.of(Map.of()).forVariant(plan, loaded.variant()));
        var report = check(instance, selectedPlan);
        if (!expectation.isMetBy(report.verdict())
                && report.verdict() instanceof Verdict.Failed failed) {
            var modelWithWraparound = protocol.afterOverflow(loaded, failed.mistake());
            if (modelWithWraparound.isPresent()) {
                report = check(instance(modelWithWraparound.get()), selectedPlan);
                if (!(report.verdict() instanceof Verdict.Failed)) {
                    System.err.println(modelWithWraparound.get().warnings().getLast().render());
                }
            }
        }
        Warnings.of(report).forEach(it -> System.err.println("Warning: " + it.text() + "."));
        if (!expectation.isMetBy(report.verdict())) {
            var message = new FailureMessage(modelName(), loaded, report).text(expectation);
            throw new AssertionFailedError(
                    message, expectation.toString(), Expectation.found(report.verdict()));
        }
        var bounds = new ModelBounds(instance).sentences();
        if (!bounds.isEmpty()) {
            System.err.println(modelName() + ": " + report.verdict().label() + "." + bounds);
        }
    }

    /// Returns true if the exception is caused by an error in the model's source code, and
    /// false if the test asked for a model or variant that cannot be loaded.
    private static boolean isModelError(RuntimeException thrown) {
        return !(thrown instanceof LoadException load) || !load.diagnostics().isEmpty();
    }

    private Loaded load() {
        return LOADED.computeIfAbsent(new CacheKey(protocol, variant), CacheKey::load);
    }

    private Instance instance(Loaded loaded) {
        var allSettings = new LinkedHashMap<String, String>();
        loaded.variant().ifPresent(it -> allSettings.putAll(it.settings()));
        allSettings.putAll(settings);
        var fullModel =
                protocolObject
                        .map(it -> ProtocolClass.configured(loaded, it))
                        .orElseGet(loaded::model);
        var model = properties.isEmpty() ? fullModel : fullModel.claiming(properties);
        return model.within(allSettings, network);
    }

    private static Report check(Instance instance, Plan plan) {
        return Liveness.check(instance, plan, new Control(), Progress.Listener.SILENT).report();
    }

    private String modelName() {
        return protocol.spec() + variant.map(name -> ":" + name).orElse("");
    }
}
