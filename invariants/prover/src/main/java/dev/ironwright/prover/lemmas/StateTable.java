package dev.ironwright.prover.lemmas;

import com.google.common.collect.Lists;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.invariants.induction.learner.Datum;
import dev.ironwright.invariants.induction.learner.DatumTable;
import dev.ironwright.invariants.induction.learner.Sort;
import dev.ironwright.invariants.induction.learner.State;
import dev.ironwright.invariants.induction.learner.ValueDomain;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.Ghosts;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.system.TransitionSystem;
import dev.ironwright.prover.validation.CounterexampleReader;
import dev.ironwright.prover.validation.ModelSizes.SizedInstance;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/// Converts between the checker's states and the learner's.
final class StateTable {
    private final DatumTable data = new DatumTable();
    private final List<Sort> sorts = new ArrayList<>();
    private final Map<Class<?>, Sort> sortsByType = new HashMap<>();
    private final Map<Datum, SizedInstance> sizes = new HashMap<>();
    private final Optional<Sort> shared;
    private final List<Sort> ghosts;
    private final boolean keepsCopies;
    private final boolean hasClocks;
    private final boolean keepsOrder;

    StateTable(TransitionSystem system) {
        hasClocks = system.layout().clocks().isPresent();
        keepsOrder = system.layout().network().ordered();
        system.messageClasses().forEach(it -> addSort(Sort.Kind.PACKET, it, false));
        system.layout()
                .roles()
                .forEach(it ->
                        addSort(Sort.Kind.HOST, it.stateClass(), it.size().equals(Terms.ONE)));
        shared = system.sharedClass().map(it -> addSort(Sort.Kind.VARIABLES, it, true));
        ghosts = Values.map(system.ghostClasses(), it -> addSort(Sort.Kind.VARIABLES, it, true));
        keepsCopies = system.layout().network().consumes();
    }

    private Sort addSort(Sort.Kind kind, Class<?> type, boolean isSingle) {
        sorts.add(
                new Sort(
                        sorts.size(),
                        kind,
                        type,
                        isSingle,
                        hasClocks && kind == Sort.Kind.HOST,
                        keepsOrder && kind == Sort.Kind.PACKET));
        sortsByType.put(type, sorts.getLast());
        return sorts.getLast();
    }

    List<Sort> sorts() {
        return sorts;
    }

    Optional<Sort> shared() {
        return shared;
    }

    List<Sort> ghosts() {
        return ghosts;
    }

    boolean keepsCopies() {
        return keepsCopies;
    }

    boolean keepsOrder() {
        return keepsOrder;
    }

    boolean hasClocks() {
        return hasClocks;
    }

    /// Returns the reading of a host's clock, or 0 if the model has none.
    int tickOf(Datum host) {
        return hasClocks ? (int) host.part(Sort.CLOCK_PART).number() : 0;
    }

    Datum withTick(Datum host, int tick) {
        return hasClocks ? data.withClock(host, tick) : host;
    }

    /// Returns a host with another state and the same clock.
    Datum withState(Datum host, Object newState) {
        return withTick(data.of(new At<>((HostId) idOf(host).object(), newState)), tickOf(host));
    }

    private Datum hostIn(GlobalState state, At<?> host) {
        int tick = state.environment().map(it -> it.clock(host.id()).tick()).orElse(0);
        return withTick(data.of(host), tick);
    }

    Sort sortOf(Class<?> type) {
        return Objects.requireNonNull(sortsByType.get(type));
    }

    Datum datumOf(Object value) {
        return data.of(value);
    }

    /// Returns the collections in the bounds over which a lemma can range.
    List<ValueDomain> domainsOf(Instance example) {
        Function<Datum, Instance> instances =
                it -> Objects.requireNonNull(sizes.get(it)).instance();
        return ValueDomain.parametersOf(example).stream()
                .filter(it -> it.type() != HostId.class)
                .map(it -> ValueDomain.of(it, Set.of(), data, instances))
                .toList();
    }

    SizedInstance sizeOf(State state) {
        return Objects.requireNonNull(sizes.get(state.bounds()));
    }

    State encode(SizedInstance size, GlobalState state) {
        var members = new Datum[sorts.size()][0];
        for (var role : Values.filter(sorts, Sort::isHost)) {
            members[role.index()] =
                    state.hosts().stream()
                            .filter(it -> role.type().isInstance(it.state()))
                            .map(it -> hostIn(state, it))
                            .toArray(Datum[]::new);
        }
        state.network().forEach(it -> send(members, data.of(it)));
        shared.ifPresent(
                it -> members[it.index()] = new Datum[] {data.of(state.shared().orElseThrow())});
        ghosts.forEach(it ->
                members[it.index()] =
                        new Datum[] {
                            data.of(Ghosts.select(state.ghost().orElseThrow(), it.type()))
                        });
        var bounds = data.of(size.instance().bounds());
        sizes.putIfAbsent(bounds, size);
        return new State(data, bounds, members, null);
    }

    GlobalState decode(State state) {
        var clocks = new LinkedHashMap<HostId, Clock>();
        var hosts = new ArrayList<At<?>>();
        var packets = new ArrayList<Datum>();
        for (var sort : sorts) {
            for (var member : state.membersOf(sort)) {
                if (member.object() instanceof At<?> host) {
                    hosts.add(host);
                    clocks.put(host.id(), new Clock(tickOf(member)));
                } else if (member.object() instanceof Packet<?>) {
                    packets.add(member);
                }
            }
        }
        packets.sort(Comparator.comparingInt(this::positionOf));
        Function<Sort, Object> variables = it -> state.membersOf(it)[0].object();
        return new GlobalState(
                hosts,
                Values.<Datum, Packet<?>>map(packets, it -> (Packet<?>) it.object()),
                shared.map(variables),
                Ghosts.of(Values.map(ghosts, it -> (Ghost<?>) variables.apply(it)))
                        .map(Object.class::cast),
                hasClocks
                        ? Optional.of(CounterexampleReader.environmentWith(clocks))
                        : Optional.empty());
    }

    static Datum idOf(Datum host) {
        return host.part(0);
    }

    static Datum sourceOf(Datum packet) {
        return packet.part(0);
    }

    static Datum destinationOf(Datum packet) {
        return packet.part(1);
    }

    static Datum messageOf(Datum packet) {
        return packet.part(2);
    }

    Sort sortOfPacket(Datum packet) {
        return sortOf(messageOf(packet).object().getClass());
    }

    /// Returns the number of packets that must be delivered before this one.
    int positionOf(Datum packet) {
        return keepsOrder ? (int) packet.part(Sort.POSITION_PART).number() : 0;
    }

    Datum withoutPosition(Datum packet) {
        return keepsOrder ? data.withoutPosition(packet) : packet;
    }

    /// Changes the list of the packets in one channel of an ordered network.
    void changeChannel(
            Datum[][] members, Datum source, Datum destination, Consumer<List<Datum>> change) {
        Predicate<Datum> isInChannel =
                it -> sourceOf(it).equals(source) && destinationOf(it).equals(destination);
        var channel = new ArrayList<Datum>();
        for (var sort : sorts) {
            if (sort.isPacket() && Arrays.stream(members[sort.index()]).anyMatch(isInChannel)) {
                Arrays.stream(members[sort.index()]).filter(isInChannel).forEach(channel::add);
                members[sort.index()] =
                        Arrays.stream(members[sort.index()])
                                .filter(isInChannel.negate())
                                .toArray(Datum[]::new);
            }
        }
        channel.sort(Comparator.comparingInt(this::positionOf));
        change.accept(channel);
        var classes = data.of(Values.map(channel, it -> messageOf(it).object().getClass()));
        for (int i = 0; i < channel.size(); i++) {
            add(members, data.withPosition(channel.get(i), i, classes));
        }
    }

    void send(Datum[][] members, Datum packet) {
        if (keepsOrder) {
            changeChannel(members, sourceOf(packet), destinationOf(packet), it -> it.add(packet));
        } else {
            add(members, packet);
        }
    }

    void duplicate(Datum[][] members, Datum packet) {
        if (keepsOrder) {
            changeChannel(
                    members,
                    sourceOf(packet),
                    destinationOf(packet),
                    it -> it.add(positionOf(packet), packet));
        } else {
            add(members, packet);
        }
    }

    private void add(Datum[][] members, Datum packet) {
        int sort = sortOfPacket(packet).index();
        if (keepsCopies || !Arrays.asList(members[sort]).contains(packet)) {
            members[sort] = Arrays.copyOf(members[sort], members[sort].length + 1);
            members[sort][members[sort].length - 1] = packet;
        }
    }

    void remove(Datum[][] members, Datum packet) {
        if (keepsOrder) {
            changeChannel(
                    members, sourceOf(packet), destinationOf(packet), it -> it.remove(packet));
            return;
        }
        int sort = sortOfPacket(packet).index();
        var rest = Lists.newArrayList(members[sort]);
        rest.remove(packet);
        members[sort] = rest.toArray(Datum[]::new);
    }

    static void replace(Datum[][] members, Sort sort, int index, Datum value) {
        if (!members[sort.index()][index].equals(value)) {
            members[sort.index()] = members[sort.index()].clone();
            members[sort.index()][index] = value;
        }
    }
}
