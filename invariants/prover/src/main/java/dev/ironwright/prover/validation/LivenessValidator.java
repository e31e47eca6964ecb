package dev.ironwright.prover.validation;

import static dev.ironwright.prover.logic.Terms.and;
import static dev.ironwright.prover.logic.Terms.equal;
import static dev.ironwright.prover.logic.Terms.or;
import static dev.ironwright.prover.validation.CompiledFairness.identityOf;
import static dev.ironwright.prover.validation.CompiledFairness.subjectOf;
import static dev.ironwright.prover.validation.TimelySteps.isAlwaysTimely;

import com.google.common.collect.Maps;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.AlwaysEventually;
import dev.ironwright.protocols.Assumed;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Chain;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Eventually;
import dev.ironwright.protocols.EventuallyAlways;
import dev.ironwright.protocols.FairOnly;
import dev.ironwright.protocols.Fairness;
import dev.ironwright.protocols.LeadsTo;
import dev.ironwright.protocols.Link;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.Timely;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.internal.TimelyPackets;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.protocols.model.UsualCause;
import dev.ironwright.prover.library.Links;
import dev.ironwright.prover.library.Outcomes.Certainty;
import dev.ironwright.prover.liveness.FairStep;
import dev.ironwright.prover.liveness.SymbolicFairness;
import dev.ironwright.prover.liveness.TemporalClaim;
import dev.ironwright.prover.logic.Aggregates;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.system.SymbolicState;
import dev.ironwright.prover.system.SymbolicStep;
import dev.ironwright.prover.system.TransitionSystem;
import dev.ironwright.prover.validation.Samples.SampledSize;
import dev.ironwright.prover.validation.StateSampler.Transition;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.Value;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/// Compares what a liveness proof adds to the translation with the compiled model: the conditions of
/// the claims, and which fairness conditions are enabled and taken. Unlike those of
/// [TranslationValidator], its states have ordered queues, crashed hosts and partitions.
public final class LivenessValidator {
    private static final int WALK_COUNT = 3;
    private static final int WALK_LENGTH = 30;
    private static final int SMALL_STATE_COUNT = 12;
    private static final int LARGE_STATE_COUNT = 3;
    private static final int SUBJECTS_PER_STATE = 4;

    /// The number of partitions grows exponentially with that of the hosts.
    private static final int MAX_PARTITIONED_HOSTS = 6;

    private final TransitionSystem system;
    private final SymbolicFairness fairness;
    private final List<TemporalClaim> claims;
    private final Samples samples;
    private final SymbolicState current;
    private final SymbolicState next;
    private final Map<List<Object>, Term> formulas = new HashMap<>();
    private final Map<ClaimType, List<String>> exampleLinks = new HashMap<>();
    private int comparisonCount;

    public LivenessValidator(
            TransitionSystem system,
            SymbolicFairness fairness,
            List<TemporalClaim> claims,
            Samples samples) {
        this.system = system;
        this.fairness = fairness;
        this.claims = claims;
        this.samples = samples;
        current = system.arbitraryState("", Map.of());
        next = system.arbitraryState(Samples.SUCCESSOR_PREFIX, Map.of());
    }

    /// Returns the number of comparisons.
    ///
    /// @throws IllegalStateException if a formula disagrees with the compiled model
    public int validate() {
        for (var sampled : samples.sampledSizes()) {
            var instance = sampled.size().instance();
            boolean keepsEnvironment =
                    instance.setup().faults().partitions() == 0
                            || instance.hosts().size() <= MAX_PARTITIONED_HOSTS;
            if (keepsEnvironment) {
                var sampler =
                        new StateSampler(
                                instance, true, sampled.isLarge() ? 1 : WALK_COUNT, WALK_LENGTH);
                sampler.firstError(List.of())
                        .filter(it -> !UsualCause.isOverflow(it))
                        .ifPresent(it -> samples.noteError(sampled.size(), it.what()));
                validate(new SampledSize(sampled.size(), sampler, sampled.isLarge()));
            }
        }
        return comparisonCount;
    }

    /// Returns sentences that list the links of a chain at the first size that has any.
    public List<String> exampleLinksOf(ClaimType claim) {
        return exampleLinks.getOrDefault(claim, List.of());
    }

    private void validate(SampledSize size) {
        var states =
                Samples.thinned(
                        size.sampler().reachedStates(),
                        size.isLarge() ? LARGE_STATE_COUNT : samples.shareOf(SMALL_STATE_COUNT));
        // Encoding a state takes longer than comparing one tuple in it.
        var encodings =
                Maps.toMap(states, it -> samples.interpret(size, new Aggregates(), Map.of("", it)));
        for (var claim :
                Values.filter(
                        claims,
                        it ->
                                it.type().record().isAnnotationPresent(Assumed.class)
                                        || size.size()
                                                .instance()
                                                .model()
                                                .claims()
                                                .contains(it.type()))) {
            for (var tuple :
                    Samples.thinned(size.sampler().tuplesOf(claim.type()), SUBJECTS_PER_STATE)
                            .reversed()) {
                encodings.forEach((state, encoding) -> {
                    var comparison = new Comparison(size, state, encoding.withSameStates());
                    notingErrors(
                            size, () -> comparison.compareInEarlyState(claim, tuple.apply(state)));
                });
            }
        }
        for (var state : states) {
            notingErrors(
                    size,
                    () ->
                            size.sampler()
                                    .changesFrom(state)
                                    .ifPresent(
                                            new Comparison(size, state, state)::compareFairness));
        }
    }

    private void notingErrors(SampledSize size, Runnable comparison) {
        try {
            comparison.run();
        } catch (CompiledCode.FailedException e) {
            if (!e.isOverflow()) {
                samples.noteError(size.size(), String.valueOf(e.getMessage()));
            }
        } catch (StateSampler.OverflowException _) {
            // A proof assumes that this does not happen.
        }
    }

    private static boolean isTriggered(Claim instance, boolean arePacketsInFlight) {
        return CompiledCode.run(
                instance.getClass().getSimpleName(),
                () ->
                        switch (instance) {
                            case LeadsTo it -> arePacketsInFlight && it.from();
                            case Chain it ->
                                    arePacketsInFlight && it.links().stream().anyMatch(Link::in);
                            default -> true;
                        });
    }

    private static boolean isReached(Claim instance) {
        return CompiledCode.run(
                instance.getClass().getSimpleName(),
                () ->
                        switch ((Temporal) instance) {
                            case LeadsTo it -> it.to();
                            case Chain it -> it.reached();
                            case Eventually it -> it.holds();
                            case AlwaysEventually it -> it.holds();
                            case EventuallyAlways it -> it.holds();
                        });
    }

    /// The comparisons for concrete values of the current and the next state.
    private final class Comparison {
        private final SampledSize size;
        private final GlobalState state;
        private final CompiledFairness compiled;
        private final RealCalls calls;
        private final SampledConstants constants;

        Comparison(SampledSize size, GlobalState state, GlobalState nextState) {
            this(
                    size,
                    state,
                    samples.interpret(
                            size,
                            new Aggregates(),
                            Map.of("", state, Samples.SUCCESSOR_PREFIX, nextState)));
        }

        Comparison(SampledSize size, GlobalState state, RealCalls calls) {
            this.calls = calls;
            this.size = size;
            this.state = state;
            compiled = new CompiledFairness(size.size().instance().setup().fairness(), state);
            constants = new SampledConstants(calls);
        }

        /// An encoded state has no late copies of packets. [TimelyWalks] test their history.
        void compareInEarlyState(TemporalClaim claim, Claim instance) {
            var limits =
                    Values.map(
                            claim.type().timeLimits(),
                            it -> (Timely) TimelyWalks.valueOf(it, size.size().instance()));
            TimelyPackets.<Packet<?>>with(
                            packet -> limits.stream().allMatch(it -> isAlwaysTimely(it, packet)))
                    .run(() -> compareClaim(claim, instance));
        }

        private void compareClaim(TemporalClaim claim, Claim instance) {
            boolean arePacketsInFlight = true;
            for (var component : Records.components(instance.getClass())) {
                var value = Records.get(component, instance);
                arePacketsInFlight &=
                        !(value instanceof Packet<?> packet) || state.network().contains(packet);
                var constant = claim.constants().get(component.getName());
                if (constant != null) {
                    constants.assign(constant, value instanceof At<?> host ? host.id() : value);
                }
            }
            require(claim, "the tuple exists", true, claim::applies);
            if (calls.interpretation()
                    .satisfies(
                            formulas.computeIfAbsent(List.of(claim), _ -> claim.fails(current)))) {
                return;
            }
            boolean isTriggered = isTriggered(instance, arePacketsInFlight);
            boolean isReached = isReached(instance);
            if (calls.hasThrown()) {
                return;
            }
            require(claim, "the claim is triggered", isTriggered, () -> claim.trigger(current));
            require(claim, "the goal holds", isReached, () -> claim.goal(current));
            if (instance instanceof FairOnly limit) {
                compareHosts(claim, limit);
            }
            if (instance instanceof FairOnly || instance instanceof Timely) {
                comparePackets(claim, instance);
            }
            if (instance instanceof Chain chain) {
                compareLinks(claim, CompiledCode.run(claim.type().name(), chain::links));
            }
        }

        /// A host that an assumption leaves out must not count as fair.
        private void compareHosts(TemporalClaim claim, FairOnly limit) {
            var limited = fairness.limitedBy(List.of(claim.type()));
            var name = claim.type().name();
            for (var host : Values.map(state.hosts(), At::id)) {
                if (!CompiledCode.run(name, () -> limit.runs(host))) {
                    var subject = constants.of("subject", Optional.of(host));
                    require(claim, "a host runs", false, () -> limited.keepsRunning(subject));
                }
            }
        }

        /// Neither must such a packet.
        private void comparePackets(TemporalClaim claim, Claim assumption) {
            var limited = fairness.limitedBy(List.of(claim.type()));
            for (var packet : Samples.thinned(state.network(), SUBJECTS_PER_STATE)) {
                Supplier<Boolean> isExempt =
                        () ->
                                (assumption instanceof FairOnly limit && !limit.delivers(packet))
                                        || (assumption instanceof Timely times
                                                && !isAlwaysTimely(times, packet));
                if (CompiledCode.run(claim.type().name(), isExempt)) {
                    var subject = constants.of("subject", Optional.of(packet));
                    var key = List.of(claim, packet.message().getClass());
                    require(
                            key,
                            "a packet is delivered",
                            false,
                            () -> limited.isDelivered(current, subject));
                }
            }
        }

        private void compareLinks(TemporalClaim claim, List<Link> links) {
            require(
                    claim,
                    "there are " + links.size() + " links",
                    true,
                    () -> equal(claim.links(current).size(), Term.number(links.size())));
            var sentences =
                    new ArrayList<>(
                            List.of(
                                    ("The links of one tuple at " + size.size().description())
                                                    .replaceFirst(" at $", "")
                                            + ":"));
            for (var link : links) {
                int number = sentences.size();
                Supplier<Value> translated =
                        () -> claim.links(current).elementAt(Term.number(number - 1));
                require(
                        claim,
                        "link " + number + " holds",
                        link.in(),
                        () -> translated.get().field(1).condition());
                var helper =
                        switch (link.helper()) {
                            case Link.Helper.Act(var action, var host) ->
                                    Map.entry(
                                            action.getSimpleName()
                                                    + host.map(it -> " at " + it).orElse(""),
                                            Links.action(action, constants.of("helper", host)));
                            case Link.Helper.Deliver(var packet) ->
                                    Map.entry(
                                            "delivery of " + packet,
                                            Links.delivery(
                                                    constants.of("helper", Optional.of(packet))));
                            case Link.Helper.Pass(var ticks, var host) ->
                                    Map.entry(
                                            "time, within %s ticks of %s".formatted(ticks, host),
                                            Links.time(
                                                    Value.constant(ticks),
                                                    constants.of("helper", Optional.of(host))));
                        };
                require(
                        claim,
                        "link " + number + " has the helpful step " + helper.getKey(),
                        true,
                        () -> Equality.of(translated.get().field(2), helper.getValue()));
                sentences.add(
                        number + ". " + link.name() + ": progress by " + helper.getKey() + ".");
            }
            if (!links.isEmpty()) {
                exampleLinks.putIfAbsent(claim.type(), sentences);
            }
        }

        void compareFairness(List<Transition> transitions) {
            for (var transition : Samples.thinned(transitions, SUBJECTS_PER_STATE)) {
                new Comparison(size, state, transition.successor().get()).compareTaken(transition);
            }
            var down = state.environment().map(Environment::down).orElse(Set.of());
            boolean isPartitioned =
                    state.environment().filter(it -> !it.groups().isEmpty()).isPresent();
            if ((!down.isEmpty() && compiled.declarations().contains(new Fairness.Restart()))
                    || (isPartitioned
                            && compiled.declarations().contains(new Fairness.Healing()))) {
                return; // No suffix after the last fault has this state.
            }
            down.forEach(it ->
                    calls.interpretation()
                            .tableOf(SymbolicFairness.downFunction(it.role()))
                            .put(List.of((long) it.index()), 1L));
            require(fairness, "few hosts stay down", true, fairness::fewStayDown);
            fairness.fairSteps().forEach(it -> compareEnabled(it, transitions));
        }

        /// A condition without a real step must not count as enabled.
        private void compareEnabled(FairStep fairStep, List<Transition> transitions) {
            var enabled =
                    transitions.stream()
                            .filter(it -> compiled.covers(fairStep, it.step()))
                            .map(it -> identityOf(fairStep, subjectOf(fairStep, it.step())))
                            .toList();
            var subjects = new ArrayList<Optional<?>>();
            if (fairStep.kind() == FairStep.Kind.HOST) {
                subjects.add(Optional.empty());
                state.hosts().forEach(it -> subjects.add(Optional.of(it.id())));
            } else {
                state.network().stream()
                        .filter(it -> fairStep.message().isInstance(it.message()))
                        .forEach(it -> subjects.add(Optional.of(it)));
            }
            subjects.removeIf(it -> enabled.contains(identityOf(fairStep, it)));
            for (var value : Samples.thinned(subjects, SUBJECTS_PER_STATE)) {
                var subject = constants.of("subject", value);
                require(
                        List.of(fairStep, classOf(value)),
                        fairStep.fairness() + " is enabled",
                        false,
                        () ->
                                fairness.anyDeclaration(
                                        fairStep,
                                        () ->
                                                fairness.isEnabled(
                                                        fairStep,
                                                        current,
                                                        it -> fairStep.areSame(it, subject))));
            }
        }

        /// A real step must count as taking the conditions that cover it.
        private void compareTaken(Transition transition) {
            for (var fairStep :
                    Values.filter(
                            fairness.fairSteps(), it -> compiled.covers(it, transition.step()))) {
                var value = subjectOf(fairStep, transition.step());
                var subject = constants.of("subject", value);
                var alike =
                        Values.filter(
                                fairness.fairSteps(),
                                it ->
                                        it.kind() == fairStep.kind()
                                                && it.fairness().equals(fairStep.fairness()));
                Function<SymbolicStep, Term> takes =
                        step ->
                                and(
                                        system.areEqual(step.after(), next),
                                        or(Values.map(alike, it -> isTaken(it, subject, step))));
                require(
                        List.of(fairStep, classOf(value)),
                        transition.stepName() + " satisfies " + fairStep.fairness(),
                        true,
                        () ->
                                system.anyStep(
                                        current, transition.stepName(), Certainty.POSSIBLE, takes));
            }
        }

        private Term isTaken(FairStep fairStep, Value subject, SymbolicStep step) {
            Function<Value, Term> isSubject = it -> fairStep.areSame(it, subject);
            return fairness.anyDeclaration(
                    fairStep, () -> fairness.mayBeTakenBy(fairStep, current, step, isSubject));
        }

        private void require(
                Object subject, String name, boolean expected, Supplier<Term> translation) {
            Translation.checkDeadline();
            comparisonCount++;
            if (calls.interpretation()
                                    .satisfies(
                                            formulas.computeIfAbsent(
                                                    List.of(subject, name),
                                                    _ -> Failures.ignored(translation)))
                            != expected
                    && !ChosenOrders.mayDifferFromJava(calls.interpretation())) {
                throw new IllegalStateException(
                        "the translation disagrees with the compiled model, so nothing is proved: \"%s\" should be %s for %s in %s"
                                .formatted(name, expected, size.size().description(), state));
            }
        }
    }

    private static Object classOf(Optional<?> subject) {
        return subject.map(
                it -> it instanceof Packet<?> packet ? packet.message().getClass() : it.getClass());
    }
}
