package dev.ironwright.prover.value;

import dev.ironwright.protocols.Clock;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/// The readings of all clocks in one state, by role and index.
public record SymbolicClocks(BiFunction<Role, Term, Term> ticks) {
    public static final SymbolicClocks ZERO = new SymbolicClocks((_, _) -> Terms.ZERO);

    /// Lets clocks pass the last tick. A proof covers both values. It is false in sampled states,
    /// so validation compares ticks exactly with those of the checker.
    public static final Term IS_ENDLESS = Term.function("time!endless", true, List.of());

    /// The arguments of `Setup.clocks`.
    ///
    /// @param maxSkew is empty for `clocks(last)`, whose skew only the last tick limits
    public record Limits(Term lastTick, Optional<Term> maxSkew) {
        /// `clocks(last)` is short for `clocks(last, last)`. Two constants, which may be fixed
        /// bounds, can be equal by accident.
        public static Limits of(Term lastTick, Term maxSkew) {
            boolean isUnlimited = maxSkew.equals(lastTick) && !maxSkew.isNumber();
            return new Limits(lastTick, isUnlimited ? Optional.empty() : Optional.of(maxSkew));
        }

        /// Returns the condition that the constructor of `Faults` accepts the skew.
        public Term hasValidSkew() {
            return maxSkew.map(it -> Terms.atMost(Terms.ZERO, it)).orElse(Terms.TRUE);
        }

        /// Returns the condition that the skew lets the slowest clock tick.
        public Term allowTicks() {
            return maxSkew.map(it -> Terms.atMost(Terms.ONE, it)).orElse(Terms.TRUE);
        }
    }

    /// An `Environment`, of which a claim may read only the clocks.
    ///
    /// @param timeliness translates `isTimely`, and is empty unless the claim has time limits
    public record View(
            Layout layout, SymbolicClocks clocks, Optional<Function<Value, Term>> timeliness) {
        public static final String REMEDY =
                "A proof can read only the clocks of an Environment. Record crashes in the host's"
                        + " state, or leave this claim to a check.";

        public View(Layout layout, SymbolicClocks clocks) {
            this(layout, clocks, Optional.empty());
        }

        public Term isTimely(Value packet) {
            return timeliness
                    .orElseThrow(() ->
                            new UnsupportedConstructException(
                                    "Environment.isTimely in a claim without time limits",
                                    "Name the Timely assumption in its @Proof(uses = …)."))
                    .apply(packet);
        }

        /// Returns a host's reading, or 0 if there is no such host.
        public Term tickOf(Value host) {
            var tick = Terms.ZERO;
            var index = Role.indexOf(host);
            for (var role : layout.roles()) {
                var isMember =
                        Terms.and(
                                Equality.of(host, role.host(index)),
                                Terms.below(index, role.size()));
                tick = Terms.conditional(isMember, clocks.ticks.apply(role, index), tick);
            }
            return tick;
        }

        public Value clockOf(Value host) {
            return Choices.mapAlternatives(host, it -> reading(tickOf(it)));
        }

        public SymbolicMap clocksByHost() {
            return new SymbolicMap(layout.hosts().toSet(), this::clockOf);
        }
    }

    public static Value reading(Term tick) {
        return Value.composite(Clock.class, Value.of(tick));
    }

    public static String pathOf(String roleName) {
        return "clock!" + roleName;
    }

    public static SymbolicClocks arbitrary(String prefix) {
        return new SymbolicClocks((role, index) ->
                Term.function(
                        prefix + pathOf(Role.nameOf(role.stateClass())), false, List.of(index)));
    }

    public Term of(Role role, Value host) {
        return ticks.apply(role, Role.indexOf(host));
    }

    public SymbolicCollection all(Layout layout) {
        return layout.roles().stream()
                .map(role -> role.hosts().map(it -> Value.of(of(role, it))))
                .reduce(SymbolicCollection::concat)
                .orElse(SymbolicCollection.EMPTY);
    }

    /// Returns the condition that a reading is within the skew of the slowest clock.
    private Term isWithinSkew(Layout layout, Term tick) {
        return layout.clocks()
                .flatMap(Limits::maxSkew)
                .map(skew ->
                        all(layout).allMatch(it -> Terms.atMost(tick, Terms.plus(it.term(), skew))))
                .orElse(Terms.TRUE);
    }

    /// Returns the checker's guard of a tick, which ignores crashes and partitions.
    public Term canTick(Layout layout, Role role, Value host) {
        var nextTick = Terms.plus(of(role, host), Terms.ONE);
        var isWithinLastTick = Terms.atMost(nextTick, layout.clocks().orElseThrow().lastTick());
        return Terms.and(Terms.or(IS_ENDLESS, isWithinLastTick), isWithinSkew(layout, nextTick));
    }

    /// Returns the condition that no clock is negative, or too far ahead of another.
    public Term areValid(Layout layout) {
        return all(layout)
                .allMatch(it ->
                        Terms.and(
                                Terms.atMost(Terms.ZERO, it.term()),
                                isWithinSkew(layout, it.term())));
    }

    public SymbolicClocks afterTick(Role tickingRole, Value host) {
        return new SymbolicClocks((role, index) -> {
            var tick = ticks.apply(role, index);
            return role.stateClass() == tickingRole.stateClass()
                    ? Terms.conditional(
                            Terms.equal(index, Role.indexOf(host)),
                            Terms.plus(tick, Terms.ONE),
                            tick)
                    : tick;
        });
    }
}
