package dev.ironwright.samples.ironrsl;

import static dev.ironwright.protocols.Values.append;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.KeyValueQuota;
import dev.ironwright.protocols.SessionTable;

import java.util.ArrayList;
import java.util.List;

/// Lists the inputs of [RslSpec] for a search.
record Workload(RslSpec.Bounds bounds) {
    /// The largest batch size for which the numbers of servers' clients are listed. They multiply
    /// the number of batches by two for each request in a batch.
    private static final int SMALL_BATCH = 3;

    List<RequestBatch> batches() {
        var batches = new ArrayList<>(List.of(new RequestBatch(List.of())));
        for (int i = 0; i < batches.size(); i++) {
            var batch = batches.get(i).requests();
            if (batch.size() == bounds.maxBatchSize()) continue;
            for (var request : requests()) {
                batches.add(new RequestBatch(append(batch, request)));
            }
        }
        return batches;
    }

    /// Returns the requests as a log holds them. With deduplication, they may also have the numbers
    /// that the clients of servers use.
    private List<Request> requests() {
        var application = bounds.application();
        var quota = new KeyValueQuota(bounds.maxStoreBytes(), bounds.quotaCountsBytes());
        var requests = new ArrayList<Request>();
        for (var client : HostId.all(Client.class, bounds.clients())) {
            for (int seqno = 1; seqno <= bounds.requests(); seqno++) {
                var command = application.request(client.index(), seqno);
                var text = application == Application.KEY_VALUE ? quota.attachTo(command) : command;
                requests.add(new Request(client, seqno, text));
                if (bounds.rememberedClients() > 0 && bounds.maxBatchSize() <= SMALL_BATCH) {
                    requests.add(new Request(client, SessionTable.FIRST_DISCARDABLE + seqno, text));
                }
            }
        }
        return requests;
    }
}
