package dev.ironwright.runtime.internal.machine;

import com.google.gson.Gson;
import com.google.gson.reflect.TypeToken;

import dev.ironwright.runtime.HostCode;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The machines that a service can run, as the one machine that the protocol replicates: "the first
/// until an upgrade entry, and then the next". That is deterministic, so IronRSL's theorem applies.
///
/// A state of the first machine is stored as if there were no other, so a server can return to a
/// jar with only that one. From the entry on, a state names its machines, in memory and as text:
///
/// ```
/// \0upgraded DIGEST DIGEST…
/// the MachineFormat of the last one, as JSON
/// the text that the last one saves
/// ```
public final class MachineVersions implements MachineBinding<Object> {
    /// Starts the request that upgrades the machine. The current and the next digest follow.
    public static final String UPGRADE_PREFIX = "\0upgrade ";

    /// The reply to an upgrade that has succeeded.
    public static final String UPGRADED = "upgraded";

    private static final String STATE_PREFIX = "\0upgraded ";

    /// One machine.
    ///
    /// @param code gives the code of a service that has only this machine
    /// @param digester returns the digest of the machine in that code
    public record Version(
            MachineBinding<Object> binding,
            Supplier<HostCode> code,
            Function<HostCode, String> digester) {
        public String digest() {
            return digester.apply(code.get());
        }

        public String name() {
            return binding.initial().getClass().getName();
        }
    }

    /// A state after an upgrade entry.
    ///
    /// @param digests the cluster's first machine, and that of each upgrade entry
    private record Upgraded(List<String> digests, Object machine) {}

    /// Stands for a state whose machine this process lacks. The protocol would turn an exception
    /// into a reply, so the runtime looks for this value, and stops before it journals or sends
    /// anything that depends on it.
    private record Missing(String digest, String saved) {}

    private final List<Version> versions;

    /// @param versions the machine in which a cluster starts, and optionally the next
    public MachineVersions(List<Version> versions) {
        assert versions.size() == 1 || versions.size() == 2;
        this.versions = List.copyOf(versions);
    }

    /// Returns the request for the log entry that replaces one machine with another.
    public static String upgradeRequest(String fromDigest, String toDigest) {
        return UPGRADE_PREFIX + fromDigest + " " + toDigest;
    }

    /// Returns the application's object in a state.
    static Object machineIn(Object state) {
        return state instanceof Upgraded it ? it.machine : state;
    }

    /// Returns whether a state is from after an upgrade entry.
    public static boolean isUpgraded(Object state) {
        return state instanceof Upgraded;
    }

    /// Returns the digest of a state's machine, if this process lacks it.
    public static Optional<String> missingMachineOf(Object state) {
        return state instanceof Missing it ? Optional.of(it.digest) : Optional.empty();
    }

    public List<Version> versions() {
        return versions;
    }

    private MachineBinding<Object> first() {
        return versions.getFirst().binding;
    }

    /// Returns the machine of a state.
    public Version versionOf(Object state) {
        return state instanceof Upgraded it
                ? find(it.digests.getLast()).orElseThrow()
                : versions.getFirst();
    }

    /// Returns the machine to which a state can be upgraded.
    public Optional<Version> nextVersionOf(Object state) {
        return Optional.of(versions.getLast()).filter(it -> !it.equals(versionOf(state)));
    }

    /// Returns the digest of the machine that has executed the entries before the first upgrade.
    public String originOf(Object state) {
        return digestsOf(state).getFirst();
    }

    private List<String> digestsOf(Object state) {
        return state instanceof Upgraded it ? it.digests : List.of(versions.getFirst().digest());
    }

    private Optional<Version> find(String digest) {
        for (var version : versions) {
            if (version.digest().equals(digest)) {
                return Optional.of(version);
            }
        }
        return Optional.empty();
    }

    /// Returns a state as an object of the last machine, which may take a conversion.
    ///
    /// @throws IllegalArgumentException if the conversion fails
    public Object asLatest(Object state) {
        return nextVersionOf(state).map(it -> convert(state, it)).orElse(machineIn(state));
    }

    private Object convert(Object state, Version next) {
        var current = versionOf(state).binding;
        return read(next, current.save(machineIn(state)), Optional.of(current.format()));
    }

    /// @param format that of the text, if another machine has saved it
    private static Object read(
            Version version, String saved, Optional<Map<String, String>> format) {
        return MachineFormat.reading(
                format.map(MachineFormat::new),
                () -> Objects.requireNonNull(version.binding.restore(saved), "the state is null"));
    }

    @Override
    public Object initial() {
        return first().initial();
    }

    @Override
    public Result<Object> apply(Object state, String request) {
        if (state instanceof Missing || request.equals(NO_OP)) {
            return new Result<>(state, "");
        }
        if (request.startsWith(SEAL_PREFIX)) {
            return new Result<>(state, request);
        }
        if (request.startsWith(UPGRADE_PREFIX)) {
            return upgrade(state, request);
        }
        var result = ServiceText.execute(versionOf(state).binding, machineIn(state), request);
        return state instanceof Upgraded it
                ? new Result<>(new Upgraded(it.digests, result.next()), result.reply())
                : result;
    }

    private Result<Object> upgrade(Object state, String request) {
        var digests = digestsOf(state);
        var target = request.substring(request.lastIndexOf(' ') + 1);
        if (!request.equals(upgradeRequest(digests.getLast(), target))) {
            // Replicas store this reply, so its text must not change.
            throw new IllegalStateException("another upgrade has replaced the machine");
        }
        var next = find(target);
        if (next.isEmpty()) {
            return new Result<>(new Missing(target, ""), "");
        }
        var history = Stream.concat(digests.stream(), Stream.of(target)).toList();
        return new Result<>(new Upgraded(history, convert(state, next.get())), UPGRADED);
    }

    @Override
    public String save(Object state) {
        return switch (state) {
            case Missing it -> it.saved;
            case Upgraded it -> {
                var binding = versionOf(it).binding;
                yield String.join(
                        "\n",
                        STATE_PREFIX + String.join(" ", it.digests),
                        new Gson().toJson(new TreeMap<>(binding.format())),
                        binding.save(it.machine));
            }
            default -> first().save(state);
        };
    }

    @Override
    public Object restore(String saved) {
        if (!saved.startsWith(STATE_PREFIX)) {
            return first().restore(saved);
        }
        var parts = saved.split("\n", 3);
        var digests = List.of(parts[0].substring(STATE_PREFIX.length()).split(" ", -1));
        var version = find(digests.getLast());
        if (version.isPresent()) {
            return new Upgraded(digests, read(version.get(), parts[2], Optional.empty()));
        }
        // Only a start with changed code converts, and not back to a machine that was replaced.
        if (MachineFormat.beingRead().isEmpty() || digests.contains(versions.getFirst().digest())) {
            return new Missing(digests.getLast(), saved);
        }
        var format = new Gson().fromJson(parts[1], new TypeToken<Map<String, String>>() {});
        return read(versions.getFirst(), parts[2], Optional.of(format));
    }

    @Override
    public Map<String, String> format() {
        return first().format();
    }

    @Override
    public int commandVersion() {
        return versions.getLast().binding.commandVersion();
    }

    @Override
    public List<Class<?>> classes() {
        return first().classes();
    }

    @Override
    public String fingerprint() {
        return first().fingerprint();
    }
}
