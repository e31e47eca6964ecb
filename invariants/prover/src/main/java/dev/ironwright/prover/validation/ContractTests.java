package dev.ironwright.prover.validation;

import com.google.common.base.Ascii;
import com.google.common.collect.Maps;
import com.google.common.reflect.Reflection;

import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.contract.BrokenContractException;
import dev.ironwright.prover.contract.ContractFormula;
import dev.ironwright.prover.logic.Interpretation;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.validation.BoundedComparison.Agreement;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.Value;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Runs contracts on the compiled code, and compares their translations with the results.
public final class ContractTests {
    private static final Effort FULL =
            new Effort(Integer.MAX_VALUE, 10_000, 100, TestValues.Numbers.ANY);
    private static final Effort BRIEF = new Effort(200, 500, 20, TestValues.Numbers.SMALL);
    private static final Effort SEARCH =
            new Effort(Integer.MAX_VALUE, 10_000, 0, TestValues.Numbers.SMALL);
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final Duration SLOW_TRIAL = Duration.ofMillis(250);
    private static final int MAX_SHOWN_LENGTH = 600;

    /// The tests that a contract has passed.
    ///
    /// @param count the number of different instances that satisfied the precondition
    /// @param instances a sample of those
    /// @param calls the calls of opaque code in that sample
    /// @param overflowing a sample of the instances that Java cannot evaluate
    public record Passed(
            int count,
            List<Contract> instances,
            List<RealCall> calls,
            List<Contract> overflowing) {}

    /// The limits of given instances, of generated ones, and of those whose formula is compared.
    private record Effort(int examples, int trials, int comparisons, TestValues.Numbers numbers) {}

    /// The instances so far, by their results.
    private record Trials(
            List<Contract> passed, List<Contract> overflowing, List<String> problems) {
        Trials() {
            this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        }
    }

    private final Map<Class<?>, List<?>> examples;
    private final TestValues values;

    public ContractTests(List<Class<?>> contracts, Samples samples) {
        this(
                contracts,
                List.of(
                        Values.map(samples.sampledSizes(), it -> it.sampler().reachedStates()),
                        Values.map(samples.sampledSizes(), it -> it.size().instance().bounds())));
    }

    ContractTests(List<Class<?>> contracts, List<?> sampledValues) {
        examples = Maps.toMap(contracts, ContractTests::examplesOf);
        values = new TestValues(sampledValues, examples.values());
    }

    TestValues values() {
        return values;
    }

    private static List<?> examplesOf(Class<?> type) {
        try {
            var method = type.getDeclaredMethod("examples");
            method.setAccessible(true);
            return List.copyOf((List<?>) method.invoke(null));
        } catch (NoSuchMethodException _) {
            return List.of();
        } catch (ReflectiveOperationException | ClassCastException | NullPointerException e) {
            throw new BrokenContractException(
                    type,
                    "has an invalid method examples()"
                            + (e.getCause() == null ? "" : ", which throws " + e.getCause()),
                    "It must be static, and return a List of values.");
        }
    }

    /// Tests a contract with its examples and with generated values.
    ///
    /// @throws BrokenContractException if it is false, or if no test satisfies its precondition
    public Passed run(ContractFormula contract) {
        var passed = run(contract, FULL);
        if (passed.count == 0) {
            throw new BrokenContractException(
                    contract.type(),
                    "is untested, because no test satisfies its precondition",
                    "Return suitable values from a method static List<?> examples().");
        }
        return passed;
    }

    /// Runs fewer tests, with small integers. None needs to satisfy the precondition.
    ///
    /// @throws BrokenContractException if it is false
    public Passed runBriefly(ContractFormula contract) {
        return run(contract, BRIEF);
    }

    /// Searches for small components for which a contract is false.
    ///
    /// @throws BrokenContractException if it finds some
    public void search(Class<?> type) {
        var _ = runTrials(type, SEARCH);
    }

    private List<?> givenInstances(Class<?> type, Effort effort) {
        var instances = Values.filter(examples.getOrDefault(type, List.of()), type::isInstance);
        return Samples.thinned(instances, effort.examples);
    }

    private Trials runTrials(Class<?> type, Effort effort) {
        var trials = new Trials();
        var tested = new LinkedHashSet<Object>(givenInstances(type, effort));
        tested.forEach(it -> test((Contract) it, trials));
        var numbers = effort.numbers;
        for (int i = 0; i < effort.trials; i++) {
            long start = THREADS.getCurrentThreadCpuTime();
            values.instanceOf(type, numbers).filter(tested::add).ifPresent(it -> test(it, trials));
            // The code counts up to one of its arguments.
            if (THREADS.getCurrentThreadCpuTime() - start > SLOW_TRIAL.toNanos()) {
                numbers = TestValues.Numbers.SMALL;
            }
        }
        requireNoProblem(type, trials.problems);
        return trials;
    }

    private Passed run(ContractFormula contract, Effort effort) {
        var type = contract.type();
        var given = givenInstances(type, effort);
        var trials = runTrials(type, effort);
        for (var example : examples.getOrDefault(type, List.of())) {
            if (!type.isInstance(example) && !values.canUse(example)) {
                throw new BrokenContractException(
                        type,
                        "has an example of the type "
                                + example.getClass().getSimpleName()
                                + ", which fits no component",
                        "Correct its type in examples().");
            }
        }
        var passed = trials.passed;
        var sample = Samples.thinned(passed, effort.comparisons);
        var passedExamples = passed.stream().takeWhile(new HashSet<>(given)::contains).toList();
        var compared = Values.concat(Samples.thinned(passedExamples, effort.comparisons), sample);
        var fact = contract.fact(contract.unknownComponents());
        var calls =
                compared.stream()
                        .distinct()
                        .flatMap(it -> compare(fact, it).stream())
                        .distinct()
                        .toList();
        return new Passed(
                passed.size(),
                sample,
                calls,
                Samples.thinned(trials.overflowing, effort.comparisons));
    }

    /// Returns the instance that a model of the solver describes, if that is a Java value.
    public static Optional<Contract> decode(Value instance, Interpretation solution) {
        try {
            return Optional.of((Contract) new ValueDecoder(solution).decode(instance));
        } catch (IllegalArgumentException | MistakeException _) {
            return Optional.empty();
        }
    }

    /// Tests one instance.
    ///
    /// @throws BrokenContractException if the contract is false for it
    public static void replay(Contract contract) {
        var trials = new Trials();
        test(contract, trials);
        requireNoProblem(contract.getClass(), trials.problems);
    }

    private static void test(Contract instance, Trials trials) {
        Translation.checkDeadline();
        try {
            if (!instance.requires()) {
                return;
            }
            if (instance.holds()) {
                trials.passed.add(instance);
            } else {
                trials.problems.add("is false" + describe(instance));
            }
        } catch (VirtualMachineError e) {
            // Further trials would be as slow.
            throw new BrokenContractException(
                    instance.getClass(),
                    "throws " + e + describe(instance),
                    "Limit the values in requires(), or prove the contract. Recursive code needs"
                            + " @Proof(byInduction = true).");
        } catch (RuntimeException | AssertionError e) {
            // The JIT compiler drops the message of a frequent overflow.
            boolean overflows =
                    e instanceof ArithmeticException
                            && (e.getMessage() == null || e.toString().contains("overflow"));
            if (overflows) {
                trials.overflowing.add(instance);
            } else {
                trials.problems.add("throws " + e + describe(instance) + originOf(e, instance));
            }
        }
    }

    /// Returns the innermost line of the model that an exception passed through. A contract is in
    /// the package of the code that it describes, or in a subpackage.
    private static String originOf(Throwable error, Contract instance) {
        var contractPackage = instance.getClass().getPackageName() + ".";
        return Stream.of(error.getStackTrace())
                .filter(it ->
                        contractPackage.startsWith(
                                Reflection.getPackageName(it.getClassName()) + "."))
                .map(it -> ", at " + it.getFileName() + ":" + it.getLineNumber())
                .findFirst()
                .orElse("");
    }

    /// Returns the components as a phrase, such as ` for key=1`.
    public static String describe(Contract instance) {
        var components =
                Values.map(
                        Records.components(instance.getClass()),
                        it -> {
                            var value = Records.get(it, instance);
                            return it.getName()
                                    + "="
                                    + (value instanceof String ? "\"" + value + "\"" : value);
                        });
        return components.isEmpty()
                ? ""
                : " for " + Ascii.truncate(String.join(", ", components), MAX_SHOWN_LENGTH, "…");
    }

    private static void requireNoProblem(Class<?> type, List<String> problems) {
        if (!problems.isEmpty()) {
            throw new BrokenContractException(
                    type,
                    Collections.min(problems, Comparator.comparingInt(String::length)),
                    "Fix the code or the contract, or exclude these values in requires().");
        }
    }

    private static List<RealCall> compare(Term fact, Contract instance) {
        var comparison = new BoundedComparison();
        var agreement =
                comparison.run(real -> {
                    real.encoder()
                            .encode(instance.getClass(), ContractFormula.PATH, List.of(), instance);
                    return Agreement.of(real.interpretation().satisfies(fact));
                });
        if (agreement == Agreement.DIFFERS) {
            throw new IllegalStateException(
                    "the translation disagrees with the compiled model, so nothing is proved: "
                            + instance
                            + " should be true");
        }
        return comparison.calls();
    }
}
