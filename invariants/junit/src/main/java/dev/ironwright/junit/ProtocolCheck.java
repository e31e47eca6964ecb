package dev.ironwright.junit;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Doubt;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.LivenessChecker;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioReplayer;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.ProtocolClass;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.protocols.loader.internal.source.InputFileKind;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.reports.AssumptionText;
import dev.ironwright.reports.CheckWarnings;
import dev.ironwright.reports.ExpectedVerdict;
import dev.ironwright.reports.SearchBounds;
import dev.ironwright.reports.document.CheckDoubts;
import dev.ironwright.reports.options.SearchOptions;

import org.opentest4j.AssertionFailedError;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
    private static final Map<CacheKey, Loaded> LOADED_MODELS = new ConcurrentHashMap<>();

    private record CacheKey(ProtocolClass protocol, Optional<String> variant) {

        Loaded loadModel() {
            return protocol.load(variant);
        }
    }

    private final ProtocolClass protocol;
    private final Map<String, String> boundSettings = new LinkedHashMap<>();
    private final Set<Doubt.Kind> acceptedDoubts = EnumSet.noneOf(Doubt.Kind.class);
    private Optional<Protocol<?>> protocolObject = Optional.empty();
    private Optional<String> variant = Optional.empty();
    private Optional<Network> network = Optional.empty();
    private Optional<ExpectedVerdict> expectedVerdict = Optional.empty();
    private List<String> propertyNames = List.of();
    private Plan searchPlan = Plan.DEFAULT;
    private Optional<Order> searchOrder = Optional.empty();

    private ProtocolCheck(Class<?> protocolClass) {
        this.protocol = new ProtocolClass(protocolClass);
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
        var scenario = Scenario.parse(file.toString(), InputFileKind.SCENARIO.read(file));
        var model = ProtocolClass.configured(of(protocol).loadModel(), protocol);
        var replayResult =
                new ScenarioReplayer(scenario.instantiate(model, Map.of())).replay(scenario);
        if (!replayResult.passed()) {
            throw new AssertionFailedError(String.join("\n", replayResult.failureMessages()));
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
        check.boundSettings.putAll(BoundsType.settingsOf(bounds));
        return check;
    }

    static ProtocolCheck of(Class<? extends Protocol<?>> protocolClass) {
        return new ProtocolCheck(protocolClass);
    }

    /// Sets one bound as on the command line, such as `hosts=3`.
    public ProtocolCheck set(String setting) {
        addBoundSetting(setting, boundSettings);
        return this;
    }

    static void addBoundSetting(String setting, Map<String, String> settings) {
        var nameAndValue = setting.split("=", 2);
        if (nameAndValue.length < 2) {
            throw new IllegalArgumentException(
                    "a bound must be written as name=value, such as hosts=3, but was: " + setting);
        }
        settings.put(nameAndValue[0], nameAndValue[1]);
    }

    /// Selects a seeded bug or configuration. For `Ticket.java`, the name `forgets` refers to
    /// `Ticket.forgets.variant` in the same folder. That file's `expect:` line becomes the
    /// default expected verdict.
    public ProtocolCheck variant(String selectedVariant) {
        variant = Optional.of(selectedVariant);
        return this;
    }

    /// Checks only the claims with these names; all when there are none.
    public ProtocolCheck property(String... claimNames) {
        propertyNames = List.of(claimNames);
        return this;
    }

    /// Overrides the network model of the protocol's setup.
    public ProtocolCheck network(Network networkModel) {
        network = Optional.of(networkModel);
        return this;
    }

    /// Sets the number of search threads. The default is one per processor.
    public ProtocolCheck workers(int workerCount) {
        searchPlan = searchPlan.withWorkers(workerCount);
        return this;
    }

    /// Selects the search algorithm, in place of that of the plan or the variant. Otherwise a large
    /// breadth-first search gives way to a search over sets of states where that is faster.
    public ProtocolCheck search(Order algorithm) {
        searchOrder = Optional.of(algorithm);
        return this;
    }

    /// Sets the search options, such as limits and reductions.
    public ProtocolCheck plan(Plan newPlan) {
        searchPlan = newPlan;
        return this;
    }

    /// Sets the expected verdict, as in `ironwright check --expect`: `holds` (the default),
    /// `violated`, `violated:OneTicket`, `deadlock`, `liveness`, `unreached`, `holds-within` or
    /// `error`.
    public ProtocolCheck expect(String verdict) {
        expectedVerdict = Optional.of(ExpectedVerdict.of(verdict));
        return this;
    }

    /// Lets the test pass despite doubts of these kinds, as `ironwright check --accept` does.
    public ProtocolCheck accept(Doubt.Kind... kinds) {
        acceptedDoubts.addAll(List.of(kinds));
        return this;
    }

    /// Checks the protocol.
    ///
    /// @throws AssertionFailedError with the counterexample when another verdict was expected, or
    ///     if the result is in doubt
    public void run() {
        Loaded loadedModel;
        Instance instance;
        try {
            loadedModel = loadModel();
            instance = createInstance(loadedModel);
        } catch (LoadException | MistakeException e) {
            if (isModelError(e)
                    && expectedVerdict
                            .filter(it -> it.verdictLabel().equals("error"))
                            .isPresent()) {
                return;
            }
            throw new AssertionFailedError(FailureMessage.forModelError(protocol, e), e);
        }
        var expectation =
                expectedVerdict
                        .or(() -> loadedModel.variant().flatMap(ExpectedVerdict::of))
                        .orElseGet(() -> ExpectedVerdict.of("holds"));
        expectation.requireDeclaredProperty(instance.model());
        loadedModel.warnings().forEach(warning -> System.err.println(warning.render()));
        var selectedPlan = selectedPlan(loadedModel.variant());
        var result = runModelCheck(instance, selectedPlan);
        var report = result.report();
        if (!expectation.isMetBy(report.verdict())
                && report.verdict() instanceof Verdict.Failed failedVerdict) {
            var modelWithWraparound = afterOverflow(loadedModel, failedVerdict.mistake());
            if (modelWithWraparound.isPresent()) {
                result = runModelCheck(createInstance(modelWithWraparound.get()), selectedPlan);
                report = result.report();
                if (!(report.verdict() instanceof Verdict.Failed)) {
                    System.err.println(modelWithWraparound.get().warnings().getLast().render());
                }
            }
        }
        CheckWarnings.of(report).forEach(it -> System.err.println("Warning: " + it.text() + "."));
        if (!expectation.isMetBy(report.verdict())) {
            var message = new FailureMessage(modelName(), loadedModel, report).text(expectation);
            throw new AssertionFailedError(
                    message,
                    expectation.toString(),
                    ExpectedVerdict.formatVerdict(report.verdict()));
        }
        // An incomplete search passes only if that weaker verdict is expected.
        if (!(report.verdict() instanceof Verdict.HoldsWithin)) {
            DoubtAssertions.assertAccepted(CheckDoubts.of(loadedModel, result), acceptedDoubts);
        }
        var boundsText =
                AssumptionText.sentencesFor(instance.model().claims())
                        + new SearchBounds(instance).describeAllBounds();
        if (!boundsText.isEmpty()) {
            System.err.println(modelName() + ": " + report.verdict().label() + "." + boundsText);
        }
    }

    /// Returns true if the exception is caused by an error in the model's source code, and
    /// false if the test asked for a model or variant that cannot be loaded.
    private static boolean isModelError(RuntimeException exception) {
        return !(exception instanceof LoadException loadException)
                || !loadException.diagnostics().isEmpty();
    }

    private Loaded loadModel() {
        return searchPlan.optimizations().enabled()
                ? loadModel(protocol, variant)
                : Loader.withOptimizations(false, () -> protocol.load(variant));
    }

    static Loaded loadModel(ProtocolClass protocol, Optional<String> variant) {
        return LOADED_MODELS.computeIfAbsent(new CacheKey(protocol, variant), CacheKey::loadModel);
    }

    private Optional<Loaded> afterOverflow(Loaded loadedModel, Mistake failure) {
        return Loader.withOptimizations(
                searchPlan.optimizations().enabled(),
                () -> protocol.afterOverflow(loadedModel, failure));
    }

    private Instance createInstance(Loaded loadedModel) {
        var allSettings = new LinkedHashMap<String, String>();
        loadedModel.variant().ifPresent(it -> allSettings.putAll(it.settings()));
        allSettings.putAll(boundSettings);
        var fullModel =
                protocolObject
                        .map(it -> ProtocolClass.configured(loadedModel, it))
                        .orElseGet(loadedModel::model);
        var model = propertyNames.isEmpty() ? fullModel : fullModel.claiming(propertyNames);
        return model.within(allSettings, network);
    }

    private Plan selectedPlan(Optional<Variant> variant) {
        var plan = searchPlan.withSelectedSets(searchOrder.isEmpty());
        return searchOrder
                .map(plan::withOrder)
                .orElseGet(() -> SearchOptions.of(Map.of()).applyVariantSearch(plan, variant));
    }

    /// Runs the check, and prints the warnings about its liveness claims.
    private static LivenessReport runModelCheck(Instance instance, Plan plan) {
        var result = LivenessChecker.check(instance, plan, new Control(), Progress.Listener.SILENT);
        for (var claim : result.claimResults()) {
            claim.warnings()
                    .forEach(it ->
                            System.err.println("Warning: " + claim.claimName() + " " + it + "."));
        }
        return result;
    }

    private String modelName() {
        return protocol.spec() + variant.map(name -> ":" + name).orElse("");
    }
}
