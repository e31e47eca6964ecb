package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.Counters;
import dev.ironwright.runtime.Counters.Count;
import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.RequestFailedException;
import dev.ironwright.runtime.internal.json.RecordType;
import dev.ironwright.runtime.internal.machine.Fields;
import dev.ironwright.runtime.internal.machine.MachineLoader;
import dev.ironwright.runtime.internal.machine.MachineVersions;
import dev.ironwright.runtime.internal.status.ServerLog;
import dev.ironwright.runtime.internal.status.WarningSink;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Supervises a running host: counts and logs the actions that throw, and applies the quota.
public final class ActionFailures implements Host.Supervisor {

    /// Supervises a replay. Failed requests are not journaled, and earlier releases accepted any
    /// message from a client, so no packet counts as a request.
    ///
    /// @param checksForms whether the frame has had a [JournalRecordType#FORM_REJECTED]
    record DuringReplay(DurableHost host, boolean checksForms) implements Host.Supervisor {
        @Override
        public boolean isClient(HostName sender) {
            return false;
        }

        @Override
        public void actionThrew(String action, Throwable cause, boolean isRequest) {
            // Releases before 0.5.0 continued after a stack overflow, so their journals may have
            // one.
            if (cause instanceof OutOfMemoryError error) {
                throw error;
            }
        }

        @Override
        public void onEncoded(Object message, byte[] bytes) {
            if (checksForms) {
                DecodedForms.requirePreserved(message);
            }
            host.machines.onEncoded(message, bytes);
        }
    }

    private static final long LOG_INTERVAL_MILLIS = 60_000;

    /// Longer than the pauses between the attempts of a deferred packet or a default timer.
    private static final long PROBLEM_MILLIS = 3000;

    private final DurableHost host;
    private final Counters counters;
    private final Consumer<String> log;
    private final Map<String, Long> loggedAtMillis = new HashMap<>();
    private final StateQuota quota;
    private final boolean isService;
    private String lastAction = "";
    private long problemUntilMillis;

    public ActionFailures(DurableHost host, Counters counters, Consumer<String> log) {
        this.host = host;
        this.counters = counters;
        this.log = log;
        quota = new StateQuota(host, log);
        isService = MachineLoader.versionsOf(host.setup().code().getClass()).isPresent();
    }

    /// Call it in each turn.
    public void onTurn() {
        quota.onTurn();
    }

    @Override
    public void onQueued(Object request) {
        if (!isService && !quota.isEnabled()) {
            return;
        }
        for (var component : RecordType.of(request.getClass()).components()) {
            if (Fields.read(component.field(), request) instanceof String text) {
                if (isService && text.startsWith(MachineVersions.UPGRADE_PREFIX)) {
                    throw new RequestFailedException(
                            "this request is reserved; use the command upgrade");
                }
                quota.admit(text);
                return;
            }
        }
    }

    @Override
    public boolean isClient(HostName sender) {
        return host.peer(sender) == null && !sender.equals(OperatorRequests.OPERATOR);
    }

    @Override
    public void onEncoded(Object message, byte[] bytes) {
        try {
            DecodedForms.requirePreserved(message);
        } catch (IllegalStateException e) {
            host.journalBuffer().onFormRejected();
            throw e;
        }
        host.machines.onEncoded(message, bytes);
    }

    @Override
    public void actionThrew(String action, Throwable cause, boolean isRequest) {
        if (!isRequest) {
            counters.add(Count.ACTIONS_FAILED);
            lastAction = action;
            problemUntilMillis = host.timeMillis + PROBLEM_MILLIS;
            if (cause instanceof VirtualMachineError error) {
                host.halt.onExhausted(action, error, host.timeMillis);
            }
        }
        var key = action + cause.getClass() + isRequest;
        var lastMillis = loggedAtMillis.get(key);
        if (lastMillis != null && host.timeMillis - lastMillis < LOG_INTERVAL_MILLIS) {
            return;
        }
        loggedAtMillis.put(key, host.timeMillis);
        var report = "action %s threw %s%s".formatted(action, cause, locationOf(cause));
        if (isRequest) {
            ServerLog.info(log, "a request failed: " + report);
        } else {
            var consequence =
                    cause instanceof VirtualMachineError
                            ? ". The server stops in a few seconds."
                            : ". It takes no step while it throws; correct the model.";
            WarningSink.report(log, WarningSink.Kind.ACTION_THREW, report + consequence);
        }
    }

    /// Returns the innermost frame of the generated code, or of the application that it has called.
    private String locationOf(Throwable cause) {
        var prefix = host.setup().code().getClass().getPackageName() + ".";
        StackTraceElement applicationFrame = null;
        for (var frame : cause.getStackTrace()) {
            var name = frame.getClassName();
            if (name.startsWith(prefix + "runtime.")) {
                continue;
            }
            if (name.startsWith(prefix)) {
                var location = applicationFrame == null ? frame : applicationFrame;
                return " at %s:%s".formatted(location.getFileName(), location.getLineNumber());
            }
            if (applicationFrame == null
                    && !DigestedClasses.isLibraryClass(name.replace('.', '/'))) {
                applicationFrame = frame;
            }
        }
        return "";
    }

    /// Names an action that has thrown recently, other than for a request. It quotes no data.
    public Optional<String> problem() {
        return host.timeMillis < problemUntilMillis
                ? Optional.of("action %s throws".formatted(lastAction))
                : host.halt.problem();
    }
}
