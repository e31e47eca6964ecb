package dev.ironwright.prover.validation;

import dev.ironwright.prover.logic.Aggregates;
import dev.ironwright.prover.logic.Interpretation;
import dev.ironwright.prover.value.Translation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/// One comparison of formulas with the compiled code, with limited work.
final class BoundedComparison {
    /// The limit of evaluated subterms and of elements in results.
    private static final long MAX_WORK = 200_000;

    private static final int MAX_ORDERS = 24;

    /// The result of a comparison.
    enum Agreement {
        AGREES,
        DIFFERS,
        /// The comparison is no evidence either way.
        UNDECIDED;

        static Agreement of(boolean agrees) {
            return agrees ? AGREES : DIFFERS;
        }
    }

    private static final class WorkLimitException extends RuntimeException {
        private static final long serialVersionUID = 1;

        WorkLimitException() {
            super("the comparison is too large", null, false, false);
        }
    }

    private final Interpretation.Monitor monitor;
    private final List<RealCall> calls = new ArrayList<>();
    private long work;

    BoundedComparison() {
        this((_, _) -> {});
    }

    BoundedComparison(Interpretation.Monitor monitor) {
        this.monitor = monitor;
    }

    /// Runs a test. It differs only if it does so for all [ElementOrders].
    Agreement run(Function<RealCalls, Agreement> test) {
        try {
            long orderCount = 1;
            for (int i = 0; i < Math.min(orderCount, MAX_ORDERS); i++) {
                var orders = new ElementOrders(i);
                var agreement = run(test, orders);
                if (agreement != Agreement.DIFFERS) {
                    return agreement;
                }
                orderCount = Math.max(orderCount, orders.count());
            }
            return orderCount > MAX_ORDERS ? Agreement.UNDECIDED : Agreement.DIFFERS;
        } catch (WorkLimitException _) {
            return Agreement.UNDECIDED;
        }
    }

    private Agreement run(Function<RealCalls, Agreement> test, ElementOrders orders) {
        Translation.resetWork();
        Translation.checkDeadline();
        var real = new RealCalls(new Aggregates(), this::add, orders);
        real.interpretation()
                .setMonitor((term, value) -> {
                    charge(1);
                    monitor.evaluated(term, value);
                });
        var agreement = test.apply(real);
        return agreement == Agreement.DIFFERS && real.lacksValue()
                ? Agreement.UNDECIDED
                : agreement;
    }

    private void add(RealCall call) {
        charge(call.result() instanceof Collection<?> elements ? elements.size() : 1);
        calls.add(call);
    }

    private void charge(long amount) {
        work += amount;
        if (work > MAX_WORK) {
            throw new WorkLimitException();
        }
    }

    /// Returns the calls of opaque code that the formulas have made.
    List<RealCall> calls() {
        return calls;
    }

    long work() {
        return work;
    }
}
