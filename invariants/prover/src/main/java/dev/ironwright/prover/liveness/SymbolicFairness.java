package dev.ironwright.prover.liveness;

import static dev.ironwright.prover.logic.Terms.and;
import static dev.ironwright.prover.logic.Terms.atMost;
import static dev.ironwright.prover.logic.Terms.not;
import static dev.ironwright.prover.logic.Terms.or;
import static dev.ironwright.prover.logic.Terms.truth;

import dev.ironwright.invariants.internal.advice.Advice;
import dev.ironwright.protocols.FairOnly;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Timely;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.NowClocks;
import dev.ironwright.prover.library.Outcomes.Certainty;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.system.Cases;
import dev.ironwright.prover.system.ConnectionSteps;
import dev.ironwright.prover.system.EnvironmentSteps;
import dev.ironwright.prover.system.SymbolicDomains.Readings;
import dev.ironwright.prover.system.SymbolicState;
import dev.ironwright.prover.system.SymbolicStep;
import dev.ironwright.prover.system.SynchronyStart;
import dev.ironwright.prover.system.TransitionSystem;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Layout;
import dev.ironwright.prover.value.Role;
import dev.ironwright.prover.value.Settings;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Marker;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The fairness of a setup, after the last fault that has a budget. A condition counts as taken if it
/// may be, and as enabled only if it certainly is. The reverse of either would be unsound.
public final class SymbolicFairness {

    /// The settings that neither force nor disable a step, and `assume`.
    private static final Set<String> NEUTRAL_SETTINGS =
            Set.of(
                    "assume",
                    "hosts",
                    "over",
                    "shared",
                    "ghost",
                    "withoutGhost",
                    "faults",
                    "withoutFaults",
                    "where",
                    "symmetric",
                    "mayStop",
                    "handlingRetries",
                    "clients",
                    "programs",
                    "boundingSessions",
                    "requestLimit",
                    "clocks",
                    "fairLoss",
                    "fairClocks",
                    "assumeLastTick",
                    "fairRestart",
                    "fairHealing");

    private final TransitionSystem system;
    private final Layout layout;
    private final Cases<Settings.Call> settings;
    private final List<FairStep> fairSteps = new ArrayList<>();
    private final AssumedConstraints constraints;

    /// The [FairOnly] assumptions, and the time limits that have a start.
    private final List<ClaimType> limits;

    public SymbolicFairness(TransitionSystem system) {
        this(system, system.settings(), List.of());
        if (new ConnectionSteps(system).canBreak()) {
            throw new UnsupportedConstructException(
                    "a liveness proof on connections that a crash or a reset can break",
                    "Check the liveness claims instead. To prove another claim, "
                            + Advice.SELECT_CLAIM.text()
                            + ".");
        }
    }

    private SymbolicFairness(
            TransitionSystem system, Cases<Settings.Call> settings, List<ClaimType> limits) {
        this.system = system;
        this.settings = settings;
        this.limits = limits;
        layout = system.layout();
        constraints = AssumedConstraints.of(system, settings.values());
        settings.values().stream().distinct().forEach(this::add);
    }

    /// Returns the fairness of only the hosts and packets that these assumptions leave fair.
    public SymbolicFairness limitedBy(List<ClaimType> assumptions) {
        return new SymbolicFairness(system, settings, assumptions);
    }

    private void add(Settings.Call call) {
        Consumer<List<ActionType>> addGroup =
                actions ->
                        fairSteps.add(
                                new FairStep(
                                        call,
                                        FairStep.Kind.HOST,
                                        call.name().startsWith("strong"),
                                        actions,
                                        Message.class));
        switch (call.name()) {
            case "weaklyFair", "stronglyFair" ->
                    actionsOf(call.arguments()).forEach(it -> addGroup.accept(List.of(it)));
            case "weaklyFairOneOf", "stronglyFairOneOf" ->
                    addGroup.accept(actionsOf(call.arguments()));
            case "weaklyFairWhen", "stronglyFairWhen" ->
                    addGroup.accept(actionsOf(call.arguments().subList(0, 1)));
            case "roundRobin" ->
                    system.model().actions().forEach(it -> addGroup.accept(List.of(it)));
            case "fairDelivery" -> addDeliveries(call);
            default -> {
                if (!NEUTRAL_SETTINGS.contains(call.name())) {
                    throw new UnsupportedConstructException(
                            "Setup."
                                    + call.name()
                                    + " in a liveness proof, because it disables steps",
                            "Limit the search with a plain Constraint, or state the limit as a"
                                    + " guard of the actions.");
                }
            }
        }
    }

    private void addDeliveries(Settings.Call call) {
        var receivers =
                Values.filter(
                        system.model().actions(),
                        it -> Receive.class.isAssignableFrom(it.record()));
        for (var message : system.messageClasses()) {
            var actions =
                    Values.filter(
                            receivers, it -> it.message().orElseThrow().isAssignableFrom(message));
            fairSteps.add(new FairStep(call, FairStep.Kind.PACKET, true, actions, message));
        }
        if (layout.network().ordered() && !layout.network().loses()) {
            fairSteps.add(
                    new FairStep(call, FairStep.Kind.CHANNEL, true, receivers, Message.class));
        }
    }

    private List<ActionType> actionsOf(List<Value> classes) {
        return Values.filter(
                system.model().actions(),
                action ->
                        classes.stream()
                                .anyMatch(it -> it.payloadAs(Class.class) == action.record()));
    }

    public List<FairStep> fairSteps() {
        return List.copyOf(fairSteps);
    }

    private Term declares(String name) {
        return settings.anyMatch(it -> truth(it.name().equals(name)));
    }

    /// Returns the condition that the setup makes a declaration, in some iteration of its loops that
    /// satisfies a condition. [#isEnabled] and [#mayBeTakenBy] must be called within that condition.
    public Term anyDeclaration(FairStep fairStep, Supplier<Term> condition) {
        return settings.anyMatch(it -> it.equals(fairStep.call()) ? condition.get() : Terms.FALSE);
    }

    /// Returns true for the bounds with which a partition may last forever.
    public Term mayStayPartitioned() {
        return and(layout.faults().allowsPartitions(), not(declares("fairHealing")));
    }

    /// Returns the steps that can occur infinitely often: the actions, ticks, and losses without a budget.
    public List<String> recurringSteps() {
        boolean keepsLosing = layout.network().loses() || !mayStayPartitioned().isFalse();
        return Values.filter(
                system.stepNames(),
                it ->
                        system.model().action(it).isPresent()
                                || it.equals(EnvironmentSteps.TICK)
                                || (keepsLosing && it.equals(EnvironmentSteps.PACKET_LOSS)));
    }

    /// Returns the function that tells whether a host of a role never restarts after its last crash.
    public static String downFunction(String roleName) {
        return "down!" + roleName;
    }

    private Term staysUp(Value host) {
        return and(Values.map(layout.roles(), role -> not(staysDown(host, role))));
    }

    private Term staysDown(Value host, Role role) {
        var function = downFunction(Role.nameOf(role.stateClass()));
        var isDown = Term.function(function, true, List.of(Role.indexOf(host)));
        return and(mayCrash(host, role), not(declares("fairRestart")), isDown);
    }

    /// Returns true only if the steps of a host are fair.
    public Term keepsRunning(Value host) {
        return host == Marker.UNDEFINED
                ? Terms.TRUE
                : and(staysUp(host), isWithinLimits("runs", host));
    }

    FairClocks clocks() {
        // A setup cannot declare the fairness of clocks that only a proof adds.
        var keepTicking = or(declares("fairClocks"), truth(NowClocks.isBound(system.model())));
        var areFair = and(keepTicking, truth(!constraints.mayStopClocks()));
        return new FairClocks(system, areFair, declares("assumeLastTick"));
    }

    /// Returns the condition that the network does not keep losing a packet that is never received.
    Term isLossFair() {
        return or(declares("fairLoss"), truth(!layout.network().loses()));
    }

    /// Returns the assumptions that limit this fairness.
    List<ClaimType> limits() {
        return limits;
    }

    /// Returns true only if the receipt of a packet is fair.
    public Term isDelivered(SymbolicState state, Value packet) {
        return and(keepsRunning(packet.field(1)), mustArrive(state, packet));
    }

    private Term mustArrive(SymbolicState state, Value packet) {
        var starts = Values.filter(limits, it -> it.is(Timely.class));
        return and(
                isWithinLimits("delivers", packet),
                and(
                        Values.map(
                                starts,
                                it -> new SynchronyStart(system, it).isTimely(state, packet))));
    }

    private Term isWithinLimits(String method, Value subject) {
        var evaluator = system.evaluator();
        var conditions = new ArrayList<Term>();
        for (var limit :
                Values.filter(
                        limits,
                        it -> it.is(FairOnly.class) && implementsItself(it.record(), method))) {
            var bounds = Values.map(limit.components(), _ -> system.domains().bounds());
            var instance = evaluator.construct(limit.record(), bounds);
            conditions.add(
                    Failures.holdsWithoutFailure(() ->
                            evaluator.call(instance, FairOnly.class, method, subject).condition()));
        }
        return and(conditions);
    }

    private static boolean implementsItself(Class<?> limit, String method) {
        return Stream.of(limit.getMethods())
                .anyMatch(it ->
                        it.getName().equals(method) && it.getDeclaringClass() != FairOnly.class);
    }

    private Term mayCrash(Value host, Role role) {
        return and(
                Equality.of(host.field(0), role.host(Terms.ZERO).field(0)),
                layout.faults().allowsCrashesOf(role.stateClass()));
    }

    /// Returns the condition that no fault ever keeps a host from taking one of the steps.
    Term isNeverInterrupted(FairStep fairStep, Value host) {
        boolean receives = fairStep.actions().stream().anyMatch(it -> it.message().isPresent());
        return not(
                or(
                        and(truth(receives), layout.faults().allowsPartitions()),
                        or(Values.map(layout.roles(), role -> mayCrash(host, role)))));
    }

    /// Returns the fact that the hosts which stay down do not exceed the crash budget.
    public Term fewStayDown() {
        var facts = new ArrayList<Term>();
        for (var role : layout.roles()) {
            var declarations = layout.faults().crashesOf(role.stateClass());
            if (!declarations.isEmpty() && !declares("fairRestart").isTrue()) {
                var budget =
                        declarations.stream()
                                .map(it ->
                                        Terms.conditional(it.isAllowed(), it.budget(), Terms.ZERO))
                                .reduce(Terms.ZERO, Terms::plus);
                facts.add(
                        atMost(
                                Terms.minus(role.size(), budget),
                                role.hosts().count(this::staysUp)));
            }
        }
        return and(facts);
    }

    /// Returns the sentences that state how long faults last, and which steps are never due.
    public List<String> describeConditions() {
        var sentences = new ArrayList<String>();
        if (!constraints.types().isEmpty()) {
            var names = String.join(", ", Values.map(constraints.types(), Class::getSimpleName));
            sentences.add(
                    "A step that an assumed constraint excludes may be taken, but need not be: "
                            + names
                            + ".");
        }
        if (!constraints.limitsOnCopies().isEmpty()) {
            var names =
                    String.join(", ", Values.map(constraints.limitsOnCopies(), ClaimType::name));
            sentences.add(
                    "The network holds any number of copies, because the proof ignores "
                            + names
                            + ".");
        }
        if (!EnvironmentSteps.describeFaults(system).isEmpty()) {
            sentences.add("For liveness, the faults stay within their budgets.");
        }
        if (!declares("fairClocks").isFalse()) {
            sentences.add("Fair clocks tick forever, unless the setup declares assumeLastTick.");
        }
        if (!declares("fairRestart").isFalse()) {
            sentences.add("Where the setup declares fairRestart, every crashed host restarts.");
        }
        if (!declares("fairHealing").isFalse()) {
            sentences.add("Where the setup declares fairHealing, every partition heals.");
        }
        return sentences;
    }

    boolean mayDeclareFairLoss() {
        return layout.network().loses() && !declares("fairLoss").isFalse();
    }

    /// Returns the condition that the condition of a declaration throws.
    Term fails(SymbolicState state) {
        return or(
                fairSteps.stream()
                        .filter(FairStep::isConditional)
                        .map(it ->
                                anyDeclaration(
                                        it,
                                        () ->
                                                Failures.attempt(() ->
                                                                anyCertainStep(
                                                                        it, state, _ -> Terms.TRUE))
                                                        .failure()))
                        .toList());
    }

    /// Returns true if a step may satisfy a selected condition. It may change nothing but ghost
    /// variables, which may be opaque, or the order of a queue, a set or a map.
    public Term mayBeTakenBy(
            FairStep fairStep,
            SymbolicState state,
            SymbolicStep step,
            Function<Value, Term> isSelected) {
        var changesGhost =
                layout.initialGhosts().isEmpty() || system.evaluator().opaqueCode().mayOmitGhost()
                        ? declares("ghost")
                        : or(
                                Values.map(
                                        system.ghostClasses(),
                                        it ->
                                                StepChanges.differ(
                                                        state.ghost(it), step.after().ghost(it))));
        boolean mayReorder = layout.network().ordered() && step.received() != Marker.UNDEFINED;
        return Failures.and(
                fairStep.covers(step),
                () ->
                        and(
                                isSelected.apply(fairStep.subjectOf(step)),
                                or(
                                        StepChanges.changes(system, state, step),
                                        changesGhost,
                                        truth(mayReorder),
                                        StepChanges.mayReorderCollection(system, state, step))));
    }

    /// Returns true only if a selected condition is enabled.
    public Term isEnabled(
            FairStep fairStep, SymbolicState state, Function<Value, Term> isSelected) {
        return anyCertainStep(
                fairStep,
                state,
                step ->
                        and(
                                isSelected.apply(fairStep.subjectOf(step)),
                                StepChanges.changes(system, state, step),
                                isDue(fairStep, state, step)));
    }

    /// Like [#isEnabled] within its declaration, but the step may change nothing, and its clock
    /// has the given readings.
    Term canTake(
            FairStep fairStep,
            SymbolicState state,
            Readings readings,
            Function<Value, Term> isSelected) {
        Function<SymbolicStep, Term> isTaken =
                step ->
                        and(
                                isSelected.apply(fairStep.subjectOf(step)),
                                isDue(fairStep, state, step));
        return anyDeclaration(
                fairStep,
                () -> anyCertainStep(system.withReadings(readings), fairStep, state, isTaken));
    }

    /// Returns true only if no fault or assumption relieves the system of a step.
    private Term isDue(FairStep fairStep, SymbolicState state, SymbolicStep step) {
        return step.received() == Marker.UNDEFINED
                ? keepsRunning(step.host())
                : and(
                        keepsRunning(step.host()),
                        mustArrive(state, step.received()),
                        canArrive(fairStep, state, step.received()));
    }

    private Term anyCertainStep(
            FairStep fairStep, SymbolicState state, Function<SymbolicStep, Term> condition) {
        return anyCertainStep(system, fairStep, state, condition);
    }

    private Term anyCertainStep(
            TransitionSystem steps,
            FairStep fairStep,
            SymbolicState state,
            Function<SymbolicStep, Term> condition) {
        Function<SymbolicStep, Term> matches =
                step ->
                        Failures.and(
                                fairStep.covers(step),
                                () -> and(condition.apply(step), constraints.allow(state, step)));
        return or(
                Values.map(
                        fairStep.actions(),
                        it -> steps.anyStep(state, it.name(), Certainty.CERTAIN, matches)));
    }

    /// The order of a queue is unknown, so the condition must be enabled whichever packet is its head.
    private Term canArrive(FairStep fairStep, SymbolicState state, Value packet) {
        if (!layout.network().ordered()) {
            return not(mayStayPartitioned());
        }
        var channel =
                system.packetsTo(state, Message.class, packet.field(1))
                        .filter(it -> Equality.of(it.field(0), packet.field(0)));
        return and(
                not(mayStayPartitioned()),
                channel.allMatch(head ->
                        fairStep.kind() == FairStep.Kind.PACKET
                                ? Equality.of(head, packet)
                                : anyCertainStep(
                                        fairStep,
                                        state,
                                        step ->
                                                and(
                                                        Equality.of(step.received(), head),
                                                        mustArrive(state, head),
                                                        StepChanges.changes(
                                                                system, state, step)))));
    }
}
