package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.HostSetup;
import dev.ironwright.runtime.disk.Journal;
import dev.ironwright.runtime.internal.machine.MachineFormat;
import dev.ironwright.runtime.internal.machine.MachineLoader;
import dev.ironwright.runtime.internal.machine.MachineVersions;
import dev.ironwright.runtime.internal.schema.ExportedSchema;
import dev.ironwright.runtime.internal.schema.IdentityKeys;
import dev.ironwright.runtime.internal.schema.StoredSchema;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Decides whether a data directory can be opened with the current code and parameters.
///
/// @param storedProperties the properties under which the journal was written
/// @param currentProperties the properties of this process
/// @param isForced whether the operator has disabled the checks for this start
public record UpgradeCheck(
        HostSetup setup,
        Map<String, String> storedProperties,
        Map<String, String> currentProperties,
        boolean isForced) {

    /// See [DurableHost#progressAtUpgrade].
    static final String PROGRESS_KEY = "upgrade progress";

    private static final String IF_HALTED =
            "If that code hangs or crashes, see " + Halt.MANUAL + ".";

    /// Rejects changes that are unsafe even after a clean shutdown.
    public void rejectUnsafeChanges() throws IOException {
        for (var storedProperty : storedProperties.entrySet()) {
            var currentValue =
                    currentProperties.getOrDefault(
                            storedProperty.getKey(), storedProperty.getValue());
            if (!isForced
                    && !isSameValue(
                            setup.code(),
                            storedProperty.getKey(),
                            currentValue,
                            storedProperty.getValue())) {
                rejectUnsafeChange(
                        storedProperty.getKey(), storedProperty.getValue(), currentValue);
            }
        }
    }

    /// Compares two values of a property, ignoring the spelling of parameters, and the values of
    /// those that no server code reads.
    static boolean isSameValue(HostCode code, String propertyKey, String first, String second) {
        if (!propertyKey.startsWith(IdentityKeys.PARAMETER_PREFIX)) {
            return first.equals(second);
        }
        var name = propertyKey.substring(IdentityKeys.PARAMETER_PREFIX.length());
        return code.canonicalParameter(name, first).equals(code.canonicalParameter(name, second))
                || UnreadParameters.of(code.getClass()).contains(name);
    }

    /// Returns whether two servers with these baselines would accept each other.
    public static boolean areCompatible(
            UpgradeBaseline first, UpgradeBaseline second, boolean haveSameRole) {
        return first.findConflict(second, haveSameRole).isEmpty();
    }

    private void rejectUnsafeChange(String propertyKey, String storedValue, String currentValue)
            throws IOException {
        if (propertyKey.equals("cluster")) {
            throw new IOException(
                    "the data directory belongs to cluster %s, not %s. Start %s with its own directory."
                            .formatted(storedValue, currentValue, setup.self()));
        }
        var tuningParameters = new TreeSet<>(setup.code().tuningParameters());
        if (propertyKey.startsWith(IdentityKeys.PARAMETER_PREFIX)
                && !tuningParameters.contains(
                        propertyKey.substring(IdentityKeys.PARAMETER_PREFIX.length()))) {
            throw new IOException(
                    "%s is %s, but the data directory was written with %s. Restore that value. Only parameters marked @Tuning can change: %s"
                            .formatted(propertyKey, currentValue, storedValue, tuningParameters));
        }
    }

    /// Returns how the stored types are read.
    ///
    /// @throws IOException if they might be misread
    StoredSchema.Reading reading() throws IOException {
        var code = setup.code();

        var writer = hasCodeChanged() ? StoredSchema.Writer.OTHER : StoredSchema.Writer.SAME;
        // A built-in service names its releases, except for those that had no digest.
        if (!storedProperties.containsKey(IdentityKeys.CODE_DIGEST)
                && code.compatibleCodeDigests().isEmpty()) {
            writer = StoredSchema.Writer.UNKNOWN;
        }
        return storedSchema().reading(writer, isForced);
    }

    private StoredSchema storedSchema() {
        var code = setup.code();
        var hostClass = code.start(setup.self(), setup.hosts(), setup.parameters()).getClass();
        var firstExport = ExportedSchema.of(code.getClass()).first();
        return new StoredSchema(storedProperties, currentProperties, firstExport, hostClass);
    }

    /// In a later epoch, a stored lease would last for years.
    void requireNoStoredTicks(int storedEpoch, int newEpoch) throws IOException {
        if (isForced) {
            return;
        }
        var missed =
                setup.code().tickComponents().stream()
                        .filter(storedSchema()::hasComponent)
                        .toList();
        if (!missed.isEmpty()) {
            throw new IOException(
                    "@ClockEpoch has changed from %s to %s, but the model still uses components that may hold earlier ticks: %s. Replace each with a new component. If they hold no ticks, create the file force-recovery in the data directory."
                            .formatted(storedEpoch, newEpoch, String.join(", ", missed)));
        }
        if (reading().changes().isEmpty()) {
            throw new IOException(
                    "@ClockEpoch has changed, but the stored types have not, so stored ticks would"
                        + " be misread. Replace each component that holds a tick with a new one. If"
                        + " there is none, create the file force-recovery in the data directory.");
        }
    }

    /// Returns whether the code that wrote the data directory may behave differently from this
    /// code. Returns false if the directory stores no code digest, as in early releases.
    boolean hasCodeChanged() {
        return !isOwnCode(storedProperties);
    }

    /// Returns the check for a snapshot that names a machine of this code. The directory's
    /// properties may still describe the machine from before an upgrade entry.
    UpgradeCheck withOwnMachine() {
        var current = CodeDigest.in(currentProperties);
        var stored = CodeDigest.in(storedProperties);
        if (current.isEmpty() || stored.isEmpty() || !hasCodeChanged()) {
            return this;
        }
        var properties = new TreeMap<>(storedProperties);
        properties.keySet().removeIf(MachineFormat::isKey);
        MachineFormat.in(currentProperties).addTo(properties);
        new CodeDigest(stored.get().model(), current.get().machine()).addTo(properties);
        return new UpgradeCheck(setup, properties, currentProperties, isForced);
    }

    /// Rejects a jar with two machines if neither has written the data. Converting the data now
    /// would make the peers reject this server.
    void requirePreviousMachine() throws IOException {
        var machines =
                MachineLoader.versionsOf(setup.code().getClass())
                        .map(MachineVersions::versions)
                        .orElse(List.of());
        if (machines.size() < 2 || isForced || !hasCodeChanged()) {
            return;
        }
        var previous = machines.getFirst();
        if (CodeDigest.in(storedProperties)
                .filter(it -> it.machine().equals(previous.digest()))
                .isEmpty()) {
            throw new IOException(
                    "the previous machine %s is not the one that wrote the data directory. The data is unchanged. Pass upgradingFrom the service that the cluster runs, with the same class names, code and initial state."
                            .formatted(previous.name()));
        }
    }

    /// Rejects a new machine while a peer still runs the one that wrote the data. That is a rolling
    /// upgrade without `upgradingFrom`, after which the peers would reject this server.
    void requireStoppedPeers(PeerMachines peerMachines) throws IOException {
        var stored = CodeDigest.in(storedProperties).map(CodeDigest::machine);
        if (isForced
                || stored.isEmpty()
                || !hasCodeChanged()
                || !isService()
                || stored.equals(CodeDigest.in(currentProperties).map(CodeDigest::machine))) {
            return;
        }
        var peers = peerMachines.peersWithMachine(stored.get());
        if (!peers.isEmpty()) {
            throw new IOException(
                    "the state machine has changed, but the previous one still runs on %s. The data is unchanged. To change the machine one server at a time, the new jar must call upgradingFrom; see \"Upgrading a running service\" in the manual. Otherwise start %s with the previous jar, and then stop all servers before you upgrade."
                            .formatted(
                                    peers.stream()
                                            .map(HostName::toString)
                                            .collect(Collectors.joining(", ")),
                                    setup.self()));
        }
    }

    boolean isOwnCode(Map<String, String> properties) {
        var digest = properties.get(IdentityKeys.CODE_DIGEST);
        return digest == null
                || behavesLike(digest)
                || CodeDigest.in(properties).filter(this::behavesLike).isPresent();
    }

    private boolean behavesLike(CodeDigest stored) {
        var declarations = setup.code().compatibleCodeDigests();
        return CodeDigest.of(setup.code())
                .filter(it -> it.behavesLike(stored, declarations))
                .isPresent();
    }

    /// Returns whether this code has the given digest or is declared compatible with it.
    private boolean behavesLike(String codeDigest) {
        var declaredDigest = setup.code().compatibleCodeDigests().get(codeDigest);
        return isThisCode(codeDigest) || (declaredDigest != null && isThisCode(declaredDigest));
    }

    private boolean isThisCode(String codeDigest) {
        return ReleasedDigest.identifies(codeDigest, setup.code());
    }

    /// Rejects replaying a journal through code that may behave differently from its writer.
    void checkReplayAllowed(StoredSchema.Reading reading) throws IOException {
        var format = MachineFormat.in(currentProperties);
        boolean needsMigration = format.version() != MachineFormat.in(storedProperties).version();
        if (!reading.canReplay() || needsMigration) {
            throw new IOException(
                    "the code has changed, and so have its types, so it cannot replay the journal. Start %s with the previous code, stop it with SIGTERM, then upgrade. %s"
                            .formatted(setup.self(), IF_HALTED));
        }
        if (!hasCodeChanged() || isForced) {
            return;
        }
        var storedDigest = storedProperties.getOrDefault(IdentityKeys.CODE_DIGEST, "");
        throw new IOException(
                "the code has changed (digest %s, was %s), and replaying the journal through it could change acknowledged results. Start %s with the previous code, stop it with SIGTERM, then upgrade. %s %s %s"
                        .formatted(
                                currentProperties.get(IdentityKeys.CODE_DIGEST),
                                storedDigest,
                                setup.self(),
                                IF_HALTED,
                                compatibilityAdvice(storedDigest),
                                describeChangedPart())
                        .strip());
    }

    private String describeChangedPart() {
        var stored = CodeDigest.in(storedProperties);
        return CodeDigest.in(currentProperties)
                .flatMap(current -> stored.map(current::describeChangeFrom))
                .orElse("");
    }

    private String compatibilityAdvice(String storedDigest) {
        var declaredDigest = setup.code().compatibleCodeDigests().get(storedDigest);
        if (declaredDigest != null) {
            return "The model's @CompatibleCode applies only to digest " + declaredDigest + ".";
        }
        var failingSnapshot =
                "If its snapshot fails, see \"Correcting a state machine\" in the manual.";
        return isService()
                ? failingSnapshot
                : "If both versions behave identically, declare that with @CompatibleCode instead;"
                        + " see \"Compatible code\" in the manual. "
                        + failingSnapshot;
    }

    private boolean isService() {
        return MachineLoader.bindingOf(setup.code().getClass()).isPresent();
    }

    /// Returns the likely cause of a replay that differs from the recorded run, and the remedy.
    String replayMismatchAdvice() {
        if (isService()) {
            return "The machine may depend on time, randomness or its environment; see"
                    + " \"Determinism\" in the manual's library reference.";
        }
        var storedDigest = storedProperties.get(IdentityKeys.CODE_DIGEST);
        if (storedDigest == null || isThisCode(storedDigest)) {
            return "The code may depend on time, randomness or its environment. Restore that environment, or replace %s."
                    .formatted(setup.self());
        }
        return "This code does not behave like the code with digest %s, which wrote the journal. Remove that digest from @CompatibleCode. Start %s with the previous code, stop it with SIGTERM, then upgrade."
                .formatted(storedDigest, setup.self());
    }

    /// Returns the flag that makes generated hash collections iterate in hash order, if the journal
    /// was written by a release without code digests, which used that order.
    @SuppressWarnings("unchecked")
    Optional<ScopedValue<Boolean>> legacyHashOrderFlag() {
        if (storedProperties.isEmpty() || storedProperties.containsKey(IdentityKeys.CODE_DIGEST)) {
            return Optional.empty();
        }
        var generatedClass = setup.code().getClass();
        try {
            var valueOrderClass =
                    Class.forName(
                            generatedClass.getPackageName() + ".runtime.ValueOrder",
                            true,
                            generatedClass.getClassLoader());
            return Optional.of(
                    (ScopedValue<Boolean>) valueOrderClass.getField("HASH_ORDER").get(null));
        } catch (ReflectiveOperationException _) {
            return Optional.empty(); // The model uses no hash collections.
        }
    }

    /// Returns the setup that wrote the journal.
    HostSetup previousSetup() {
        var parameters = setup.allParameters();
        parameters.putAll(setup.code().parameters());
        parameters.putAll(setup.code().legacyParameters());
        parameters.replaceAll((name, value) ->
                storedProperties.getOrDefault(IdentityKeys.PARAMETER_PREFIX + name, value));
        return new HostSetup(setup.code(), setup.self(), setup.hosts(), parameters);
    }

    /// Returns the properties to store for the recovered host.
    ///
    /// @param previous the directory before its last upgrade, if this code wrote it
    /// @param isHalted whether the directory is marked as halted; see [UpgradeGate]
    /// @throws IOException if the host might execute an acknowledged request again with this code
    Map<String, String> propertiesToStore(
            DurableHost recovered, Optional<Journal.Migration> previous, boolean isHalted)
            throws IOException {
        var newProperties = new TreeMap<>(currentProperties);
        if (recovered.formation.awaitsPredecessor()) {
            return newProperties; // Its state will be replaced, so no upgrade has affected it.
        }
        int count = UpgradeBaseline.in(storedProperties).count();
        if (hasCodeChanged()) {
            var baseline =
                    isForced
                            ? UpgradeBaseline.forced(count + 1)
                            : baselineAfterChange(recovered, count + 1, previous, isHalted);
            baseline.addTo(newProperties);
            newProperties.put(PROGRESS_KEY, UpgradeBaseline.progressOf(recovered.host));
        } else if (isForced) {
            UpgradeBaseline.forced(count).addTo(newProperties);
        } else {
            // Compatible code keeps the baseline, so a lagging replica can still catch up.
            var kept = new TreeMap<>(storedProperties);
            kept.keySet().removeIf(StoredSchema::describesType);
            kept.forEach(newProperties::putIfAbsent);
        }
        return newProperties;
    }

    private UpgradeBaseline baselineAfterChange(
            DurableHost recovered,
            int count,
            Optional<Journal.Migration> previous,
            boolean isHalted)
            throws IOException {
        if (recovered.spare.isSpare()) {
            return UpgradeBaseline.ofSpare(recovered.spare.bypassedIndex, count);
        }
        var host = recovered.host;
        var lastProgress = storedProperties.getOrDefault(PROGRESS_KEY, "");
        if (UpgradeBaseline.hasUnexecutedVote(host)
                && !isHalted
                && !UpgradeBaseline.isHaltedAt(lastProgress, host)) {
            throw new IOException(
                    "the code has changed, but %s has voted for requests that it has not executed, and another server may have acknowledged them. The data is unchanged. If a majority serves with this code, replace %1$s. If the previous code cannot execute them, create the empty file halted in every data directory, and start all servers again. Otherwise start all servers with the previous code, send a request, and upgrade once status shows no lag."
                            .formatted(setup.self()));
        }
        var baseline = UpgradeBaseline.of(host, count);
        if (previous.isEmpty()) {
            return baseline;
        }
        var earlier = new DurableHost(setup);
        earlier.journalReplayer().snapshot(previous.get().state());
        var before = UpgradeBaseline.of(earlier.host, count);
        // After a rollback that finds the state as it was, the other code has left no trace.
        boolean isAsBefore = baseline.hasSameState(before);
        if (!isAsBefore && baseline.hasSamePosition(before)) {
            throw new IOException(
                    "the last upgrade has converted the state, and this code would read other"
                            + " values than it stored. The data is unchanged.");
        }
        return isAsBefore ? UpgradeBaseline.in(previous.get().properties()) : baseline;
    }
}
