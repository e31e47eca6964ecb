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
    private final Queue<LocalCell> uncheckedResults = new ArrayDeque<>();
    private final Queue<LocalCell> images = new ArrayDeque<>();
    private final Set<LocalCell.Key> queued = new HashSet<>();
    private final Set<LocalCell.Key> comparedKeys = new HashSet<>();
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

    private void reached(LocalCell stepResult) {
        if (!comparedKeys.contains(stepResult.key())) {
            queued.add(stepResult.key());
            uncheckedResults.add(stepResult);
        }
    }

    /// Returns the number of cells that were compared with their images under each generator.
    public int compared() {
        return comparedKeys.size();
    }

    /// Returns the number of permuted cells that remain unchecked.
    public int left() {
        return (int)
                images.stream()
                        .filter(stepResult -> !comparedKeys.contains(stepResult.key()))
                        .count();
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
        while (!uncheckedResults.isEmpty()) {
            compare(uncheckedResults.remove());
        }
        while (!images.isEmpty() && unreachedChecked < MAX_UNREACHED) {
            unreachedChecked++;
            compare(images.remove());
        }
        ghosts.check();
        tables.rowTable().checkCrashes(exchanges);
    }

    private void compare(LocalCell stepResult) {
        if (comparedKeys.add(stepResult.key())) {
            for (var exchange : exchanges) {
                var image = image(stepResult, exchange);
                if (!matchesImage(stepResult, image, exchange.images)) {
                    throw differs(stepResult, exchange, describe(image));
                }
                if (tables.hasGhost()) {
                    ghosts.pair(exchange, events(stepResult, exchange.images), events(image));
                }
                if (queued.add(image.key())) {
                    images.add(image);
                }
            }
        }
    }

    private Map<ImmutableIntArray, Event> events(LocalCell stepResult) {
        var events = new HashMap<ImmutableIntArray, Event>();
        stepResult.moves().forEach(move -> events.put(effect(move), move.event()));
        return events;
    }

    private Map<ImmutableIntArray, Event> events(LocalCell stepResult, Images images) {
        var events = new HashMap<ImmutableIntArray, Event>();
        stepResult
                .moves()
                .forEach(m -> events.put(renamedEffect(stepResult, m, images), m.event()));
        return events;
    }

    private LocalCell image(LocalCell stepResult, Exchange exchange) {
        var images = exchange.images;
        int action = images.action(stepResult.key().action());
        if (action < 0) {
            throw differs(
                    stepResult,
                    exchange,
                    "there is no action " + images.of(stepResult.action().action()));
        }
        try {
            return image(stepResult, images, action);
        } catch (MistakeException e) {
            throw differs(stepResult, exchange, e.mistake().what());
        }
    }

    private LocalCell image(LocalCell stepResult, Images images, int action) {
        var key = stepResult.key();
        int host = key.host() < 0 ? -1 : images.host(key.host());
        int state = images.id(key.host() < 0 ? tables.sharedSlot() : key.host(), key.state());
        var ownState = host < 0 ? tables.shared(state) : tables.state(host, state);
        return switch (stepResult.action().action()) {
            case HostAction<?> _, SharedAction<?> _ ->
                    cell(action, host, state, -1, ownState, ownState);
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
                        ownState,
                        tables.rowTable().hostsReader(action).value(hostStates));
            }
            case HostSharedAction<?, ?> _ -> {
                int shared = images.id(tables.sharedSlot(), (int) key.read());
                yield cell(action, host, state, shared, ownState, tables.shared(shared));
            }
            case PairAction<?, ?> _ -> {
                int partner = tables.cellTable().otherHost(key);
                int partnerImage = images.host(partner);
                int id = images.id(partner, (int) key.read());
                var partnerInput =
                        new At<>(
                                tables.instance().hosts().get(partnerImage),
                                tables.state(partnerImage, id));
                yield cell(
                        action,
                        host,
                        state,
                        HostPair.key(partnerImage, id),
                        ownState,
                        partnerInput);
            }
            case Receive<?, ?> _ -> {
                var channel = tables.channelAt((int) (key.read() >> Integer.SIZE));
                var channelImage = tables.channelAt(images.slot(channel.slot()));
                int message = images.message(channel, (int) key.read());
                long inputKey = (long) channelImage.slot() << Integer.SIZE | message;
                yield cell(action, host, state, inputKey, ownState, channelImage.packet(message));
            }
            case ReadInbox<?, ?> _ -> {
                var readerImage = filters.reader(action, host);
                int inbox =
                        filters.reader(key.action(), key.host())
                                .image((int) key.read(), images, readerImage);
                yield cell(action, host, state, inbox, ownState, readerImage.value(inbox));
            }
        };
    }

    private LocalCell cell(
            int action, int host, int state, long inputKey, Object ownState, Object input) {
        var key = new LocalCell.Key(action, host, state, inputKey);
        return tables.cellTable().cell(key, ownState, input);
    }

    /// Returns true if permuting the outcomes of `stepResult` gives exactly the outcomes of
    /// `image`, the result of the permuted action.
    private boolean matchesImage(LocalCell stepResult, LocalCell image, Images images) {
        if (stepResult.moves().size() != image.moves().size()) {
            return false;
        }
        return switch (stepResult.moves().size()) {
            case 0 -> true;
            case 1 ->
                    renamedEffect(stepResult, stepResult.moves().getFirst(), images)
                            .equals(effect(image.moves().getFirst()));
            default -> renamedEffects(stepResult, images).equals(effects(image));
        };
    }

    /// Applies a permutation to the list of host states that a `ReadHosts` action reads.
    /// Returns the id of the permuted list, for use as the input of the permuted action.
    private int image(HostsReader hostsReader, int states, Images images, int action) {
        var permutedStates = new int[tables.hosts()];
        var hosts = hostsReader.hosts();
        for (int index = 0; index < hosts.length; index++) {
            permutedStates[images.host(hosts[index])] =
                    images.id(hosts[index], hostsReader.state(states, index));
        }
        return tables.rowTable().hostsReader(action).id(permutedStates);
    }

    /// Returns the encoded outcomes of an action evaluation as a multiset, so that their order
    /// is ignored.
    private Multiset<ImmutableIntArray> effects(LocalCell stepResult) {
        var effects = HashMultiset.<ImmutableIntArray>create();
        stepResult.moves().forEach(move -> effects.add(effect(move)));
        return effects;
    }

    /// Encodes an outcome as ids, ignoring the order of sends to different hosts.
    private ImmutableIntArray effect(LocalCell.LocalMove move) {
        if (move.sends().isEmpty()) {
            return ImmutableIntArray.of(move.next(), move.shared());
        }
        var sentContents = new TreeMap<Integer, Integer>();
        var sends = move.sends();
        for (int i = 0; i < sends.length(); i += 2) {
            sentContents.put(sends.get(i), content(sends.get(i), sends.get(i + 1)));
        }
        return effect(move.next(), move.shared(), sentContents);
    }

    private Multiset<ImmutableIntArray> renamedEffects(LocalCell stepResult, Images images) {
        var effects = HashMultiset.<ImmutableIntArray>create();
        stepResult.moves().forEach(move -> effects.add(renamedEffect(stepResult, move, images)));
        return effects;
    }

    private ImmutableIntArray renamedEffect(
            LocalCell stepResult, LocalCell.LocalMove move, Images images) {
        int shared = tables.sharedSlot();
        int partnerHost = tables.cellTable().otherHost(stepResult.key());
        int writtenId =
                move.shared() < 0
                        ? -1
                        : images.id(partnerHost < 0 ? shared : partnerHost, move.shared());
        int next =
                images.id(
                        stepResult.key().host() < 0 ? shared : stepResult.key().host(),
                        move.next());
        if (move.sends().isEmpty()) {
            return ImmutableIntArray.of(next, writtenId);
        }
        var sent = new TreeMap<Integer, Integer>();
        var sends = move.sends();
        for (int i = 0; i < sends.length(); i += 2) {
            int slot = sends.get(i);
            sent.put(images.slot(slot), images.id(slot, content(slot, sends.get(i + 1))));
        }
        return effect(next, writtenId, sent);
    }

    private int content(int slot, int bundle) {
        return tables.channelAt(slot).contentOfBundle(bundle);
    }

    private static ImmutableIntArray effect(
            int next, int shared, Map<Integer, Integer> sentContents) {
        var encoding = ImmutableIntArray.builder().add(next).add(shared);
        sentContents.forEach((slot, content) -> encoding.add(slot).add(content));
        return encoding.build();
    }

    private MistakeException differs(LocalCell stepResult, Exchange exchange, String image) {
        return AsymmetryMistake.differs(
                stepResult.action().action().getClass(),
                "a step treats interchangeable hosts or values differently",
                exchange.words,
                describe(stepResult),
                image);
    }

    private String describe(LocalCell stepResult) {
        int host = stepResult.key().host();
        var hostName = host < 0 ? "shared" : tables.instance().hosts().get(host).toString();
        var inputText =
                stepResult.read().equals(stepResult.state())
                        ? ""
                        : ", reading " + stepResult.read();
        return "%s at %s in state %s%s: %s"
                .formatted(
                        stepResult.action().action(),
                        hostName,
                        stepResult.state(),
                        inputText,
                        StepMistakes.describe(stepResult.outcome()));
    }
}
