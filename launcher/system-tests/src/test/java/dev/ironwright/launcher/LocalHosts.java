package dev.ironwright.launcher;

import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// Generated hosts in one process, and the messages between them, without a network.
final class LocalHosts {

    static final long NOW = 1_800_000_000_000L;

    private LocalHosts() {}

    /// A message in flight.
    record Letter(
            HostName from, HostName to, @SuppressWarnings("ArrayRecordComponent") byte[] message) {}

    /// The servers that the model has within its default bounds.
    static List<HostName> servers(String name, HostCode code) {
        var setup = Loader.load(name).model().within(Map.of(), Optional.empty()).setup();
        return setup.roles().stream()
                .filter(role -> code.serverRoles().contains(role.name()))
                .flatMap(role ->
                        IntStream.range(0, role.hosts())
                                .mapToObj(index -> new HostName(role.name(), index)))
                .toList();
    }

    static List<Letter> deliverAndAct(Host host, HostName self, Optional<Letter> letter, long now) {
        letter.filter(each -> each.to().equals(self))
                .ifPresent(each -> host.receive(each.from(), each.message(), now));
        host.act(now);
        return sent(host, self);
    }

    static List<Letter> sent(Host host, HostName self) {
        return host.drain().stream()
                .map(sent -> new Letter(self, sent.to(), sent.message()))
                .toList();
    }
}
