package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.model.Instance;

/// Small protocols for the tests of eventual assumptions.
final class Workshops {
    private Workshops() {}

    record Bounds(@Default("false") boolean clocks, @Default("false") boolean fairFlicker) {}

    record Worker(boolean isNoisy, boolean isDone) {}

    record Job() implements Message {}

    /// Two workers start noisy, and each finishes the other's job in a quiet moment.
    public static final class Workshop implements Protocol<Bounds> {
        @Override
        public Setup setup(Bounds bounds) {
            var setup =
                    new Setup()
                            .hosts(
                                    Worker.class,
                                    2,
                                    at ->
                                            Outcome.to(new Worker(true, false))
                                                    .send(at.next(), new Job()))
                            .over(Network.UNORDERED_DUPLICATING)
                            .weaklyFair(Finish.class);
            setup = bounds.fairFlicker ? setup.weaklyFair(Flicker.class) : setup;
            return bounds.clocks ? setup.clocks(1).fairClocks() : setup;
        }

        record Flicker() implements HostAction<Worker> {
            @Override
            public Outcome<Worker> step(Worker self, Local at) {
                return to(new Worker(!self.isNoisy(), self.isDone()));
            }
        }

        record Finish() implements Receive<Worker, Job> {
            @Override
            public Outcome<Worker> step(Worker self, Packet<Job> in, Local at) {
                return self.isNoisy() ? skip("is noisy") : to(new Worker(false, true));
            }
        }
    }

    /// Each worker finishes the job of the first worker, and is only distracted by the other.
    public static final class Office implements Protocol<Bounds> {
        @Override
        public Setup setup(Bounds bounds) {
            return new Setup()
                    .hosts(
                            Worker.class,
                            2,
                            at ->
                                    Outcome.to(new Worker(false, false))
                                            .send(at.self(), new Job())
                                            .send(at.next(), new Job()))
                    .over(Network.UNORDERED_DUPLICATING)
                    .weaklyFair(Handle.class);
        }

        record Handle() implements Receive<Worker, Job> {
            @Override
            public Outcome<Worker> step(Worker self, Packet<Job> in, Local at) {
                return in.source().index() == 0
                        ? to(new Worker(self.isNoisy(), true))
                        : to(new Worker(!self.isNoisy(), self.isDone()));
            }
        }
    }

    /// Has a single variable, which may change freely.
    public static final class Switch implements Specification<Bounds> {
        record Position(boolean isOn) {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup().shared(new Position(true), new Position(false)).mayStop();
        }
    }

    record RefinesSwitch(Bounds bounds) implements Refinement<Switch.Position> {
        @Override
        public Specified specification() {
            return new Switch().within(bounds);
        }

        @Override
        public Switch.Position abstraction() {
            return new Switch.Position(true);
        }
    }

    static LivenessReport check(Instance instance) {
        var plan = Plan.DEFAULT.withWorkers(2);
        return LivenessChecker.check(instance, plan, new Control(), Progress.Listener.SILENT);
    }
}
