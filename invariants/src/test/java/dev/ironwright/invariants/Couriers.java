package dev.ironwright.invariants;

import dev.ironwright.protocols.*;

import java.util.List;
import java.util.Optional;

/// A test model whose hosts have many fields, of which each claim reads only a few.
public final class Couriers implements Protocol<Couriers.Bounds> {

    record Bounds(@Default("3") int couriers) {}

    record Position(int x, int y) {}

    sealed interface Mood {}

    record Calm() implements Mood {}

    record Angry(Position about, int degree) implements Mood {}

    record Bag(List<Position> visited, Optional<Position> goal) {}

    record Courier(Position at, Bag bag, Mood mood, int steps) {}

    record Shout(Position from) implements Message {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(
                        Courier.class,
                        bounds.couriers,
                        at ->
                                Outcome.to(
                                        new Courier(
                                                new Position(at.index(), 0),
                                                new Bag(List.of(), Optional.empty()),
                                                new Calm(),
                                                0)));
    }

    record Walk() implements HostAction<Courier> {
        @Override
        public Outcome<Courier> step(Courier self, Local at) {
            if (self.steps == 2) return skip("is tired");
            var next = new Position((self.at.x + 1) % 3, self.at.y);
            return to(
                    new Courier(
                            next,
                            new Bag(List.of(self.at), self.bag.goal),
                            self.mood,
                            self.steps + 1));
        }
    }

    record Shouting() implements HostAction<Courier> {
        @Override
        public Outcome<Courier> step(Courier self, Local at) {
            return self.steps == 1 ? to(self).send(at.next(), new Shout(self.at)) : skip("is calm");
        }
    }

    record Hear() implements Receive<Courier, Shout> {
        @Override
        public Outcome<Courier> step(Courier self, Packet<Shout> in, Local at) {
            var about = in.message().from();
            return switch (self.mood) {
                case Calm() -> to(with(self, new Angry(about, 1)));
                case Angry(var _, var degree) when degree < 2 ->
                        to(with(self, new Angry(about, degree + 1)));
                case Angry _ -> skip("cannot be angrier");
            };
        }

        private static Courier with(Courier self, Mood mood) {
            return new Courier(self.at, self.bag, mood, self.steps);
        }
    }

    /// False in some states, as most here are: the answers are to be the same.
    record NotAllInOnePlace(Hosts<Courier> couriers) implements Invariant {
        @Override
        public boolean holds() {
            return couriers.states().map(Courier::at).distinct().count() > 1;
        }
    }

    record AngryOnesAreApart(At<Courier> one, At<Courier> other) implements Invariant {
        @Override
        public boolean holds() {
            return one.equals(other)
                    || !(one.state().mood instanceof Angry(var _, var degree) && degree == 2)
                    || !(other.state().mood instanceof Angry)
                    || !one.state().at.equals(other.state().at);
        }
    }

    record SomebodyIsWhereTheShoutWas(Packet<Shout> shout) implements Witnessed<At<Courier>> {
        @Override
        public Optional<At<Courier>> witness(Iterable<At<Courier>> couriers) {
            for (var each : couriers) {
                var state = each.state();
                if (state.at.equals(shout.message().from())
                        || state.bag.visited.contains(shout.message().from())) {
                    return Optional.of(each);
                }
            }
            return Optional.empty();
        }
    }

    record ShoutsAreHeard(Packet<Shout> shout, Hosts<Courier> couriers) implements Invariant {
        @Override
        public boolean holds() {
            return couriers.states().mapToInt(Courier::steps).sum() < 5
                    || couriers.states()
                            .anyMatch(it -> it.mood.equals(new Angry(shout.message().from(), 1)))
                    || couriers.state(shout.destination()).mood instanceof Angry;
        }
    }

    record OneActs(Change<Courier> one, Change<Courier> other) implements StepInvariant {
        @Override
        public boolean holds() {
            return one.id().equals(other.id())
                    || one.before().equals(one.after())
                    || other.before().equals(other.after());
        }
    }

    record NobodyWalksPastAnAngryOne(Change<Courier> walker, Hosts<Courier> couriers)
            implements StepInvariant {
        @Override
        public boolean holds() {
            return walker.before().at.equals(walker.after().at)
                    || couriers.states()
                            .noneMatch(it ->
                                    it.mood instanceof Angry angry
                                            && angry.degree == 2
                                            && it.at.equals(walker.after().at));
        }
    }

    record EverybodyIsTired(Hosts<Courier> couriers) implements Reachable {
        @Override
        public boolean holds() {
            return couriers.states().allMatch(it -> it.steps == 2);
        }
    }
}
