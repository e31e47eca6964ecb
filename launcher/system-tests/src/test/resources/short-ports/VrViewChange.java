import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.*;

/// Normal operation and view changes of Viewstamped Replication.
/// After VR_ASSUME_NEWVIEWCHANGE.tla of Vanlightly/vsr-tlaplus, with no paused replicas and no VIEW.
public class VrViewChange implements Protocol<VrViewChange.Bounds> {

    record Bounds(
            @Default("3") int replicas, @Default("1") int requests, @Default("1") int timeouts) {
        List<Value> values() {
            return map(range(0, requests - 1), Value::new);
        }
    }

    record Value(int id) {}

    record Entry(int view, Value value) {}

    record Prepare(int view, Entry entry, int op, int commit) implements Message {}

    record PrepareOk(int view, int op) implements Message {}

    record StartViewChange(int view) implements Message {}

    record DoViewChange(int view, List<Entry> log, int lastNormal, int commit) implements Message {}

    record StartView(int view, List<Entry> log, int commit) implements Message {}

    /// The specification remembers every processed message, and counts quorums among them.
    record Replica(boolean normal, int view, int lastNormal, List<Entry> log, int commit,
            Map<HostId, Integer> acked, boolean sentDvc, boolean sentSv, Set<Packet<?>> processed) implements Copyable<Replica> {
        Replica after(Packet<?> packet) {
            return with(Replica::processed, plus(processed, packet));
        }

        Replica changingTo(int next) {
            return new Replica(false, next, lastNormal, log, commit, acked, false, false, processed);
        }

        <M> List<M> seen(Class<M> type) {
            return only(map(List.copyOf(processed), Packet::message), type);
        }

        boolean has(Value value) {
            return log.stream().anyMatch(entry -> entry.value.equals(value));
        }
    }

    /// The timeouts so far, and whether each submitted value has been acknowledged.
    record Outside(int timeouts, Map<Value, Boolean> answered) {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .shared(new Outside(0, Map.of()))
                .hosts(Replica.class, bounds.replicas(),
                        _ -> Outcome.to(new Replica(true, 1, 1, List.of(), 0, Map.of(), false, false, Set.of())))
                .over(Network.UNORDERED)
                .symmetric(bounds.values())
                .roundRobin().mayStop();
    }

    static HostId primary(int view, Local at) {
        return at.role().get((view - 1) % at.role().size());
    }

    static boolean leads(Replica self, Local at) {
        return self.normal && primary(self.view, at).equals(at.self());
    }

    record Submit(Value value) implements HostSharedAction<Replica, Outside> {
        @Override
        public Outcome<Replica> step(Replica self, Outside outside, Local at) {
            if (!leads(self, at)) return skip("does not lead");
            if (outside.answered.containsKey(value)) return skip("already submitted");
            var entry = new Entry(self.view, value);
            return to(self.with(Replica::log, append(self.log, entry)))
                    .broadcast(at.peers(), new Prepare(self.view, entry, self.log.size() + 1, self.commit))
                    .write(new Outside(outside.timeouts, put(outside.answered, value, false)));
        }
    }

    record OnPrepare() implements Receive<Replica, Prepare> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<Prepare> in, Local at) {
            var m = in.message();
            if (!self.normal || leads(self, at)) return skip("is no backup");
            if (m.view != self.view || m.op != self.log.size() + 1) return skip("not the next entry");
            return to(self.after(in).with(Replica::log, append(self.log, m.entry)).with(Replica::commit, m.commit))
                    .send(in.source(), new PrepareOk(self.view, m.op));
        }
    }

    record OnPrepareOk() implements Receive<Replica, PrepareOk> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<PrepareOk> in, Local at) {
            var m = in.message();
            if (!leads(self, at) || m.view != self.view) return skip("does not lead this view");
            if (m.op <= self.acked.getOrDefault(in.source(), 0)) return skip("nothing new");
            return to(self.after(in).with(Replica::acked, put(self.acked, in.source(), m.op)));
        }
    }

    record Execute() implements HostSharedAction<Replica, Outside> {
        @Override
        public Outcome<Replica> step(Replica self, Outside outside, Local at) {
            if (!leads(self, at) || self.commit >= self.log.size()) return skip("nothing to execute");
            long copies = self.acked.values().stream().filter(op -> op > self.commit).count();
            if (copies < at.role().size() / 2) return skip("no quorum");
            return to(self.with(Replica::commit, self.commit + 1))
                    .write(new Outside(outside.timeouts, put(outside.answered, self.log.get(self.commit).value, true)));
        }
    }

    record Timeout(Bounds bounds) implements HostSharedAction<Replica, Outside> {
        @Override
        public Outcome<Replica> step(Replica self, Outside outside, Local at) {
            if (outside.timeouts >= bounds.timeouts) return skip("no timeouts left");
            if (primary(self.view, at).equals(at.self())) return skip("is the primary");
            return to(self.changingTo(self.view + 1))
                    .broadcast(at.peers(), new StartViewChange(self.view + 1))
                    .write(new Outside(outside.timeouts + 1, outside.answered));
        }
    }

    record OnStartViewChange() implements Receive<Replica, StartViewChange> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<StartViewChange> in, Local at) {
            int view = in.message().view;
            if (view > self.view) return to(self.after(in).changingTo(view)).broadcast(at.peers(), new StartViewChange(view));
            return view == self.view && !self.normal ? to(self.after(in)) : skip("that change is over");
        }
    }

    record OnDoViewChange() implements Receive<Replica, DoViewChange> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<DoViewChange> in, Local at) {
            int view = in.message().view;
            if (view > self.view) return to(self.after(in).changingTo(view)).broadcast(at.peers(), new StartViewChange(view));
            return view == self.view && !self.normal ? to(self.after(in)) : skip("that change is over");
        }
    }

    record OfferLog() implements HostAction<Replica> {
        @Override
        public Outcome<Replica> step(Replica self, Local at) {
            if (self.normal || self.sentDvc) return skip("has nothing to offer");
            long agreed = self.seen(StartViewChange.class).stream().filter(m -> m.view == self.view).count();
            if (agreed < at.role().size() / 2) return skip("no quorum");
            var offer = new DoViewChange(self.view, self.log, self.lastNormal, self.commit);
            var primary = primary(self.view, at);
            if (!primary.equals(at.self())) return to(self.with(Replica::sentDvc, true)).send(primary, offer);
            return to(self.with(Replica::sentDvc, true).after(new Packet<>(primary, primary, offer)));
        }
    }

    record AnnounceView() implements HostAction<Replica> {
        @Override
        public Outcome<Replica> step(Replica self, Local at) {
            if (self.normal || self.sentSv) return skip("has nothing to announce");
            var offers = self.seen(DoViewChange.class).stream().filter(m -> m.view == self.view).toList();
            if (offers.size() <= at.role().size() / 2) return skip("no quorum");
            var log = Collections.max(offers,
                    Comparator.comparingInt(DoViewChange::lastNormal).thenComparingInt(m -> m.log.size())).log;
            int commit = offers.stream().mapToInt(DoViewChange::commit).max().orElseThrow();
            return to(new Replica(true, self.view, self.view, log, commit, Map.of(), self.sentDvc, true, self.processed))
                    .broadcast(at.peers(), new StartView(self.view, log, commit));
        }
    }

    record OnStartView() implements Receive<Replica, StartView> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<StartView> in, Local at) {
            var m = in.message();
            if (m.view < self.view) return skip("an old view");
            var move = to(new Replica(true, m.view, m.view, m.log, m.commit, self.acked, false, false, self.processed).after(in));
            return self.commit < m.log.size() ? move.send(primary(m.view, at), new PrepareOk(m.view, m.log.size())) : move;
        }
    }

    record CommittedEntriesAgree(At<Replica> a, At<Replica> b) implements Invariant {
        @Override
        public boolean holds() {
            Replica x = a.state(), y = b.state();
            int common = Math.min(Math.min(x.commit, x.log.size()), Math.min(y.commit, y.log.size()));
            return x.log.subList(0, common).equals(y.log.subList(0, common));
        }
    }

    record AnsweredOnMajority(Value value, Outside outside, Hosts<Replica> all) implements Invariant {
        @Override
        public boolean holds() {
            return !outside.answered.getOrDefault(value, false) || 2 * all.states().filter(r -> r.has(value)).count() > all.size();
        }
    }

    record ViewsConverge(Hosts<Replica> all) implements AlwaysEventually {
        @Override
        public boolean holds() {
            return all.states().allMatch(Replica::normal) && all.states().map(Replica::view).distinct().count() == 1;
        }
    }

    record AllOrNothing(Value value, Outside outside, Hosts<Replica> all) implements LeadsTo {
        @Override
        public boolean from() {
            return outside.answered.containsKey(value);
        }

        @Override
        public boolean to() {
            return all.states().allMatch(r -> r.has(value)) || all.states().noneMatch(r -> r.has(value));
        }
    }
}
