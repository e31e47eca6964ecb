package dev.ironwright.explorer.hostsets;

import com.google.common.primitives.ImmutableIntArray;
import com.google.common.primitives.ImmutableLongArray;

import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.tables.InboxReader;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Packet;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/// Lists the packets of one type that one host has sent. Not thread-safe.
final class PacketProjection {

    private final Tables tables;
    private final InboxReader reader;
    private final int sender;
    private final TupleIds tuples = new TupleIds();
    private final Map<Integer, Views> viewsById = new HashMap<>();
    private @Nullable IdVector lastCentre;
    private Views lastViews = new Views(0, new int[0], new long[0]);

    PacketProjection(Tables tables, InboxReader reader, int sender) {
        this.tables = tables;
        this.reader = reader;
        this.sender = sender;
    }

    /// Returns one view for each packet of a centre.
    Views viewsOf(IdVector centre) {
        if (!Objects.equals(centre, lastCentre)) {
            int id = 0;
            for (var channel : tables.channels()) {
                if (channel.from() == sender && contentOf(channel, centre) != 0) {
                    id = tuples.extend(id, contentOf(channel, centre));
                }
            }
            lastViews = viewsById.computeIfAbsent(id, it -> listPackets(it, centre));
            lastCentre = centre;
        }
        return lastViews;
    }

    private int contentOf(Channel channel, IdVector centre) {
        int content = centre.get(channel.slot());
        return content == 0 ? 0 : reader.filteredContentId(channel, content);
    }

    private Views listPackets(int id, IdVector centre) {
        var viewIds = ImmutableIntArray.builder();
        var examples = ImmutableLongArray.builder();
        for (var channel : tables.channels()) {
            if (channel.from() == sender) {
                for (int message :
                        reader.distinctMessageIds(contentOf(channel, centre)).toArray()) {
                    viewIds.add(message * tables.hosts() + channel.to());
                    examples.add((long) channel.slot() << Integer.SIZE | message);
                }
            }
        }
        return new Views(id, viewIds.build().toArray(), examples.build().toArray());
    }

    /// Returns the packet of one of [Views#examples].
    Packet<?> packetOf(long example) {
        return tables.channelAt((int) (example >>> Integer.SIZE)).packet((int) example);
    }
}
