package dev.ironwright.operations.generate;

import com.google.common.collect.Lists;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.steps.Watchdog;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.generator.cells.Comparison;
import dev.ironwright.protocols.generator.cells.Target;
import dev.ironwright.protocols.generator.internal.equivalence.CodeProof;
import dev.ironwright.protocols.model.Cell;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Records;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Searches for inputs on which edited code that is not proved differs from the model. It varies
/// the inputs of recorded steps, and runs the model, the edited code and the generated code on each.
final class EditRefutation {

    private static final int MAX_STEPS_PER_ACTION = 200;
    private static final int RANDOM_TRIALS = 3_000;
    private static final int TRIALS_PER_CLUSTER = 300;
    private static final List<Integer> CLUSTER_SIZES = List.of(8, 34, 70);

    /// The model may loop for as long as a large number says.
    private static final Duration TIME_LIMIT = Duration.ofSeconds(30);

    private static final List<Long> BOUNDARIES =
            List.of(
                    1L << 8,
                    1L << 15,
                    1L << 16,
                    (long) Integer.MAX_VALUE,
                    1L << 31,
                    1L << 32,
                    Long.MAX_VALUE);

    private final Instance checked;
    private final Target edited;
    private final Target generated;
    private final Control control;
    private final SplittableRandom random = new SplittableRandom(1);
    private final List<Map<String, Long>> examples = new ArrayList<>();
    private final List<Long> numbers = new ArrayList<>(BOUNDARIES);
    private final ObservedRelations relations = new ObservedRelations();
    private final List<List<Cell>> stepsByAction = new ArrayList<>();

    EditRefutation(Instance checked, Target edited, Target generated, Control control) {
        this.checked = checked;
        this.edited = edited;
        this.generated = generated;
        this.control = new Control(control);
    }

    /// Returns a difference that was replayed, if one is found.
    Optional<Comparison.Difference> search(CodeProof proof, Iterable<Cell> steps) {
        for (var obligation : proof.unproved()) {
            examples.addAll(obligation.gap().orElseThrow().examples());
        }
        examples.forEach(it -> numbers.addAll(it.values()));
        collectSteps(proof, steps);
        try {
            return Watchdog.callWithTimeout("edit-refutation", TIME_LIMIT, this::search)
                    .flatMap(Function.identity());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (ExecutionException _) {
            return Optional.empty(); // The edit stays undecided.
        } finally {
            control.stop();
        }
    }

    private void collectSteps(CodeProof proof, Iterable<Cell> steps) {
        var byAction = new TreeMap<String, List<Cell>>();
        for (var step : steps) {
            var name = step.action().getClass().getSimpleName();
            if (edited.methods().containsKey(name)
                    && (proof.obstacleOf(name).isPresent() || !proof.provesCodec())) {
                byAction.computeIfAbsent(name, _ -> new ArrayList<>()).add(step);
                relations.add(step);
            }
        }
        for (var all : byAction.values()) {
            int stride = Math.ceilDiv(all.size(), MAX_STEPS_PER_ACTION);
            var kept =
                    new ArrayList<>(Lists.transform(Lists.partition(all, stride), List::getFirst));
            // The order of recorded steps depends on timing.
            kept.sort(Comparator.comparing(Cell::toString));
            stepsByAction.add(kept);
        }
    }

    private Optional<Comparison.Difference> search() {
        var fromExamples =
                stepsByAction.stream()
                        .flatMap(steps ->
                                examples.stream()
                                        .flatMap(example ->
                                                steps.stream()
                                                        .map(it ->
                                                                replay(
                                                                        checked,
                                                                        it,
                                                                        StepVariation.assigning(
                                                                                example)))));
        var fromRandomSteps =
                randomSteps(RANDOM_TRIALS).map(it -> replay(checked, it, randomVariation()));
        return firstOf(fromExamples)
                .or(() -> firstOf(fromRandomSteps))
                .or(() -> firstOf(CLUSTER_SIZES.stream().map(this::searchCluster)));
    }

    private Optional<Comparison.Difference> firstOf(
            Stream<Optional<Comparison.Difference>> trials) {
        return trials.takeWhile(_ -> !control.stopped()).flatMap(Optional::stream).findFirst();
    }

    /// Combines the state of one recorded step with the input of another.
    private Stream<Cell> randomSteps(int count) {
        return Stream.generate(
                        () -> {
                            var steps = pick(stepsByAction);
                            var first = pick(steps);
                            var second = random.nextBoolean() ? first : pick(steps);
                            return first.host().equals(second.host())
                                    ? new Cell(
                                            first.host(),
                                            second.action(),
                                            first.state(),
                                            second.read(),
                                            first.outcome(),
                                            first.answer())
                                    : first;
                        })
                .limit(stepsByAction.isEmpty() ? 0 : count);
    }

    private <T> T pick(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private StepVariation randomVariation() {
        long number = pick(numbers);
        return switch (random.nextInt(4)) {
            case 0 -> StepVariation.ofNumbers((_, value) -> value + number - 1);
            case 1 ->
                    StepVariation.ofNumbers(
                            (_, value) -> random.nextInt(3) == 0 ? value + number : value);
            case 2 ->
                    StepVariation.ofNumbers((_, value) ->
                            random.nextInt(3) == 0 ? number + random.nextInt(-1, 2) : value);
            default -> StepVariation.ofNumbers((_, value) -> value + random.nextInt(3));
        };
    }

    private Optional<Comparison.Difference> searchCluster(int size) {
        for (var role : checked.setup().roles()) {
            var hosts = IntStream.range(0, size).mapToObj(i -> new HostId(role.name(), i)).toList();
            var instance = attempt(() -> Optional.of(checked.joinedBy(hosts)));
            var difference =
                    instance.flatMap(it ->
                            attempt(() -> differenceOnlyOfEdits(it, Comparison::compareStarts))
                                    .or(() ->
                                            firstOf(
                                                    randomSteps(TRIALS_PER_CLUSTER)
                                                            .map(step ->
                                                                    replay(
                                                                            it,
                                                                            step,
                                                                            StepVariation.ofQuorums(
                                                                                    hosts.subList(
                                                                                            0,
                                                                                            random
                                                                                                            .nextInt(
                                                                                                                    size)
                                                                                                    + 1)))))));
            if (difference.isPresent()) {
                return difference.map(it ->
                        new Comparison.Difference(
                                it.where()
                                        + ", with %s hosts of the role %s"
                                                .formatted(size, role.name()),
                                it.expected(),
                                it.got()));
            }
        }
        return Optional.empty();
    }

    /// The model may reject a value that was made up, or fail on it.
    private static <T> Optional<T> attempt(Supplier<Optional<T>> trial) {
        try {
            return trial.get();
        } catch (RuntimeException | AssertionError | StackOverflowError _) {
            return Optional.empty();
        }
    }

    private Optional<Comparison.Difference> replay(
            Instance instance, Cell recorded, StepVariation variation) {
        return attempt(() -> {
            var inputs = variation.applyTo(recorded);
            if (!relations.allow(inputs) || violatesInvariant(inputs)) {
                return Optional.empty();
            }
            Outcome<?> outcome;
            try {
                outcome = runModel(instance, inputs);
            } catch (ArithmeticException _) {
                return new Comparison(edited, instance)
                        .stepDespiteOverflow(inputs)
                        .filter(_ ->
                                new Comparison(generated, instance)
                                        .stepDespiteOverflow(inputs)
                                        .isEmpty());
            }
            var step =
                    new Cell(
                            inputs.host(),
                            inputs.action(),
                            inputs.state(),
                            inputs.read(),
                            outcome,
                            outcome);
            return differenceOnlyOfEdits(instance, it -> it.compare(step));
        });
    }

    /// If the generated code differs too, the input cannot be translated faithfully.
    private Optional<Comparison.Difference> differenceOnlyOfEdits(
            Instance instance, Consumer<Comparison> test) {
        Function<Target, Optional<Comparison.Difference>> differenceOf =
                target -> {
                    var comparison = new Comparison(target, instance).ignoringReasonsIf(true);
                    test.accept(comparison);
                    return comparison.reportedDifferences().stream().findFirst();
                };
        return differenceOf.apply(edited).filter(_ -> differenceOf.apply(generated).isEmpty());
    }

    @SuppressWarnings("unchecked") // The cell has the action's types of state and input.
    private static Outcome<?> runModel(Instance instance, Cell inputs) {
        var at = instance.local(instance.indexOf(inputs.host().orElseThrow()));
        return switch (inputs.action()) {
            case HostAction<?> it -> ((HostAction<Object>) it).step(inputs.state(), at);
            case Receive<?, ?> it ->
                    ((Receive<Object, Message>) it)
                            .step(
                                    inputs.state(),
                                    (Packet<Message>) inputs.read().orElseThrow(),
                                    at);
            default -> {
                var action = (ReadInbox<Object, Message>) inputs.action();
                var inbox = (Inbox<Message>) inputs.read().orElseThrow();
                var packets = Values.filter(inbox.packets(), it -> action.reads(it.message()));
                yield action.step(inputs.state(), new Inbox<>(inbox.host(), packets), at);
            }
        };
    }

    /// An edit may rely on an invariant about one host or one packet.
    private boolean violatesInvariant(Cell inputs) {
        var host = new At<>(inputs.host().orElseThrow(), inputs.state());
        for (var claim : checked.model().claims()) {
            var arguments = new ArrayList<>();
            for (var component : claim.components()) {
                switch (component) {
                    case Component.Hosts it when it.state().isInstance(host.state()) ->
                            arguments.add(host);
                    case Component.Packets it
                            when inputs.read().orElse(null) instanceof Packet<?> packet
                                    && it.message().isInstance(packet.message()) ->
                            arguments.add(packet);
                    default -> {}
                }
            }
            // The bounds are only those of one search.
            if (claim.is(Invariant.class)
                    && claim.assumptions().isEmpty()
                    && !arguments.isEmpty()
                    && arguments.size() == claim.components().size()
                    && arguments.stream().distinct().count() == arguments.size()
                    && !((Invariant) Records.construct(claim.record(), arguments.toArray()))
                            .holds()) {
                return true;
            }
        }
        return false;
    }
}
