package dev.ironwright.explorer;

import dev.ironwright.protocols.HostId;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The number of distinct values found in each component of the state, which shows the causes
/// of state explosion.
///
/// @param hosts the counts for each host
/// @param messages the number of distinct packets of each message type
/// @param channels the number of distinct contents of each channel, with keys such as
///   `host0→host1`
public record Shares(List<Host> hosts, Map<String, Long> messages, Map<String, Long> channels) {

    /// The number of distinct states and field values found for one host.
    ///
    /// @param states the number of distinct host states
    /// @param fields the number of distinct values of each field
    public record Host(HostId id, long states, Map<String, Long> fields) {

        public Host {
            fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
        }
    }

    public Shares {
        hosts = List.copyOf(hosts);
        messages = Collections.unmodifiableMap(new LinkedHashMap<>(messages));
        channels = Collections.unmodifiableMap(new LinkedHashMap<>(channels));
    }
}
