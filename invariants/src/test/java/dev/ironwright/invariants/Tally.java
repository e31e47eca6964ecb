package dev.ironwright.invariants;

import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.Specification;

/// A specification of a counter that only increases.
final class Tally implements Specification<Tally.None> {

    record None() {}

    record Total(long count) {}

    @Override
    public Setup setup(None bounds) {
        return new Setup().shared(new Total(0));
    }

    record Add() implements SharedAction<Total> {
        @Override
        public Outcome<Total> step(Total total) {
            return to(new Total(total.count + 1));
        }
    }
}
