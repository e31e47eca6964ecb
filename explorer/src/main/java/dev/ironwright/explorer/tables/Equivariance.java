package dev.ironwright.explorer.tables;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.rows.LocalCell;
import dev.ironwright.explorer.steps.StepMistakes;
import dev.ironwright.explorer.tables.Journal.EntryKind;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostSharedAction;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.ReadHosts;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.model.MistakeException;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;

/// Verifies a declared symmetry: permuting an action's inputs must permute its result in the
/// same manner.
///
/// Every reached action evaluation is compared with its image under each generator of the
/// symmetry group. The images are then checked in turn, up to a limit.
public final class Equivariance {

    /// The maximum number of unreached cells to check.
    private static final int MAX_UNREACHED = 100_000;

    private final Tables tables;
    private final List<Exchange> exchanges;
    private final Queue<LocalCell> reached = new ArrayDeque<>();
    private final Queue<LocalCell> images = new ArrayDeque<>();
    private final Set<LocalCell.Key> queued = new HashSet<>();
    private final Set<LocalCell.Key> compared = new HashSet<>();
    private final InboxFilters filters;
    private final GhostSymmetryCheck ghosts;
    private int unreachedChecked;

    /// A generator of the symmetry group, which swaps two hosts or values.
    ///
    /// @param words the names of the two, for messages
    public record Exchange(String words, Images images) {}

    /// Starts observing the tables, in which no cell may have been reached yet.
    public Equivariance(Tables tables, List<Exchange> exchanges) {
        this.tables = tables;
        this.exchanges = List.copyOf(exchanges);
        filters = new InboxFilters(tables, exchanges);
        ghosts = new GhostSymmetryCheck(tables, exchanges);
        synchronized (tables) {
            tables.cellTable().onReached(this::reached);
            tables.journal().setSymmetryCheck(this::check);
        }
    }

    private void reached(LocalCell cell) {
        if (!compared.contains(cell.key())) {
            queued.add(cell.key());
            reached.add(cell);
        }
    }

    /// Returns the number of cells that were compared with their images under each generator.
    public int compared() {
        return compared.size();
    }

    /// Returns the number of permuted cells that remain unchecked.
    public int left() {
        return (int) images.stream().filter(cell -> !compared.contains(cell.key())).count();
    }

    /// Checks the cells reached since the last call.
    ///
    /// @throws MistakeException if a step is not symmetric
    public void check() {
        synchronized (tables) {
            tables.journal().recordAsOne(EntryKind.SYMMETRY_CHECK, this::compareAll);
        }
    }

    private void compareAll() {
        filters.check();
        while (!reached.isEmpty()) {
            compare(reached.remove());
        }
        while (!images.isEmpty() && unreachedChecked < MAX_UNREACHED) {
            unreachedChecked++;
            compare(images.remove());
        }
        ghosts.check();
        tables.rowTable().checkCrashes(exchanges);
    }

    private void compare(LocalCell cell) {
        if (compared.add(cell.key())) {
            for (var exchange : exchanges) {
                var image = image(cell, exchange);
                if (!matchesImage(cell, image, exchange.images)) {
                    throw differs(cell, exchange, describe(image));
                }
                if (tables.hasGhost()) {
                    ghosts.pair(exchange, events(cell, exchange.images), events(image));
                }
                if (queued.add(image.key())) {
                    images.add(image);
                }
            }
        }
    }

    private Map<ImmutableIntArray, Event> events(LocalCell cell) {
        var events = new HashMap<ImmutableIntArray, Event>();
        cell.moves().forEach(move -> events.put(effect(move), move.event()));
        return events;
    }

    private Map<ImmutableIntArray, Event> events(LocalCell cell, Images images) {
        var events = new HashMap<ImmutableIntArray, Event>();
        cell.moves().forEach(m -> events.put(renamedEffect(cell, m, images), m.event()));
        return events;
    }

    private LocalCell image(LocalCell cell, Exchange exchange) {
        var images = exchange.images;
        int action = images.action(cell.key().action());
        if (action < 0) {
            throw differs(
                    cell, exchange, "there is no action " + images.of(cell.action().action()));
        }
        try {
            return image(cell, images, action);
        } catch (MistakeException e) {
            throw differs(cell, exchange, e.mistake().what());
        }
    }

    private LocalCell image(LocalCell cell, Images images, int action) {
        var key = cell.key();
        int host = key.host() < 0 ? -1 : images.host(key.host());
        int state = images.id(key.host() < 0 ? tables.sharedSlot() : key.host(), key.state());
        var self = host < 0 ? tables.shared(state) : tables.state(host, state);
        return switch (cell.action().action()) {
            case HostAction<?> _, SharedAction<?> _ -> cell(action, host, state, -1, self, self);
            case ReadHosts<?, ?> _ -> {
                int hostStates =
                        image(
                                tables.rowTable().hostsReader(key.action()),
                                (int) key.read(),
                                images,
                                action);
                yield cell(
                        action,
                        -1,
                        state,
                        hostStates,
                        self,
                        tables.rowTable().hostsReader(action).value(hostStates));
            }
            case HostSharedAction<?, ?> _ -> {
                int shared = images.id(tables.sharedSlot(), (int) key.read());
                yield cell(action, host, state, shared, self, tables.shared(shared));
            }
            case PairAction<?, ?> _ -> {
                int partner = tables.cellTable().otherHost(key);
                int other = images.host(partner);
                int id = images.id(partner, (int) key.read());
                var read = new At<>(tables.instance().hosts().get(other), tables.state(other, id));
                yield cell(action, host, state, HostPair.key(other, id), self, read);
            }
            case Receive<?, ?> _ -> {
                var channel = tables.channelAt((int) (key.read() >> Integer.SIZE));
                var other = tables.channelAt(images.slot(channel.slot()));
                int message = images.message(channel, (int) key.read());
                long read = (long) other.slot() << Integer.SIZE | message;
                yield cell(action, host, state, read, self, other.packet(message));
            }
            case ReadInbox<?, ?> _ -> {
                var other = filters.reader(action, host);
                int inbox =
                        filters.reader(key.action(), key.host())
                                .image((int) key.read(), images, other);
                yield cell(action, host, state, inbox, self, other.value(inbox));
            }
        };
    }

    private LocalCell cell(int action, int host, int state, long read, Object self, Object input) {
        var key = new LocalCell.Key(action, host, state, read);
        return tables.cellTable().cell(key, self, input);
    }

    /// Returns true if `image` has exactly the permuted outcomes of `cell`.
    private boolean matchesImage(LocalCell cell, LocalCell image, Images images) {
        if (cell.moves().size() != image.moves().size()) {
            return false;
        }
        return switch (cell.moves().size()) {
            case 0 -> true;
            case 1 ->
                    renamedEffect(cell, cell.moves().getFirst(), images)
                            .equals(effect(image.moves().getFirst()));
            default -> renamedEffects(cell, images).equals(effects(image));
        };
    }

    /// Permutes the host states that a `ReadHosts` action reads, and returns their combined id
    /// for the permuted action.
    private int image(HostsReader hostsReader, int states, Images images, int action) {
        var renamed = new int[tables.hosts()];
        var hosts = hostsReader.hosts();
        for (int index = 0; index < hosts.length; index++) {
            renamed[images.host(hosts[index])] =
                    images.id(hosts[index], hostsReader.state(states, index));
        }
        return tables.rowTable().hostsReader(action).id(renamed);
    }

    /// Returns a cell's encoded outcomes as a multiset, so that their order is ignored.
    private Multiset<ImmutableIntArray> effects(LocalCell cell) {
        var effects = HashMultiset.<ImmutableIntArray>create();
        cell.moves().forEach(move -> effects.add(effect(move)));
        return effects;
    }

    /// Encodes an outcome as ids, ignoring the order of sends to different hosts.
    private ImmutableIntArray effect(LocalCell.LocalMove move) {
        if (move.sends().isEmpty()) {
            return ImmutableIntArray.of(move.next(), move.shared());
        }
        var sent = new TreeMap<Integer, Integer>();
        var sends = move.sends();
        for (int i = 0; i < sends.length(); i += 2) {
            sent.put(sends.get(i), content(sends.get(i), sends.get(i + 1)));
        }
        return effect(move.next(), move.shared(), sent);
    }

    private Multiset<ImmutableIntArray> renamedEffects(LocalCell cell, Images images) {
        var effects = HashMultiset.<ImmutableIntArray>create();
        cell.moves().forEach(move -> effects.add(renamedEffect(cell, move, images)));
        return effects;
    }

    private ImmutableIntArray renamedEffect(
            LocalCell cell, LocalCell.LocalMove move, Images images) {
        int shared = tables.sharedSlot();
        int other = tables.cellTable().otherHost(cell.key());
        int written = move.shared() < 0 ? -1 : images.id(other < 0 ? shared : other, move.shared());
        int next = images.id(cell.key().host() < 0 ? shared : cell.key().host(), move.next());
        if (move.sends().isEmpty()) {
            return ImmutableIntArray.of(next, written);
        }
        var sent = new TreeMap<Integer, Integer>();
        var sends = move.sends();
        for (int i = 0; i < sends.length(); i += 2) {
            int slot = sends.get(i);
            sent.put(images.slot(slot), images.id(slot, content(slot, sends.get(i + 1))));
        }
        return effect(next, written, sent);
    }

    private int content(int slot, int bundle) {
        return tables.channelAt(slot).contentOfBundle(bundle);
    }

    private static ImmutableIntArray effect(int next, int shared, Map<Integer, Integer> sent) {
        var all = ImmutableIntArray.builder().add(next).add(shared);
        sent.forEach((slot, content) -> all.add(slot).add(content));
        return all.build();
    }

    private MistakeException differs(LocalCell cell, Exchange exchange, String image) {
        return AsymmetryMistake.differs(
                cell.action().action().getClass(),
                "a step treats interchangeable hosts or values differently",
                exchange.words,
                describe(cell),
                image);
    }

    private String describe(LocalCell cell) {
        int host = cell.key().host();
        var self = host < 0 ? "shared" : tables.instance().hosts().get(host).toString();
        var read = cell.read().equals(cell.state()) ? "" : ", reading " + cell.read();
        return "%s at %s in state %s%s: %s"
                .formatted(
                        cell.action().action(),
                        self,
                        cell.state(),
                        read,
                        StepMistakes.describe(cell.outcome()));
    }
}
