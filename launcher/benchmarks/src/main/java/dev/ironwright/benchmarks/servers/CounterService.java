package dev.ironwright.benchmarks.servers;

import com.google.gson.JsonParser;

import dev.ironwright.runtime.service.ReplicatedService;
import dev.ironwright.runtime.service.StateVersion;
import dev.ironwright.runtime.service.TypedMachine;

import org.pcollections.TreePMap;

import java.util.Arrays;

/// Two versions of a service of named counters, and the program that runs its replicas for
/// [ReconfigurationBenchmark].
///
/// Arguments: a [Jar], followed by those of a server or a cluster command.
public final class CounterService {
    private CounterService() {}

    /// The machines that a replica has.
    enum Jar {
        OLD,
        BOTH,
        NEW
    }

    /// Adds one to a counter, and returns its new value.
    public record Increment(String counter) {}

    /// The first version.
    public record Counts(TreePMap<String, Long> counts)
            implements TypedMachine<Counts, Increment, Long> {
        @Override
        public Applied<Counts, Long> apply(Increment command) {
            long value = counts.getOrDefault(command.counter, 0L) + 1;
            return new Applied<>(new Counts(counts.plus(command.counter, value)), value);
        }
    }

    /// The second version, which renames the component as the manual's example does.
    @StateVersion(value = 2, commands = 1)
    public record Totals(TreePMap<String, Long> totals)
            implements TypedMachine<Totals, Increment, Long> {
        @Override
        public Applied<Totals, Long> apply(Increment command) {
            long value = totals.getOrDefault(command.counter, 0L) + 1;
            return new Applied<>(new Totals(totals.plus(command.counter, value)), value);
        }

        @Override
        public String migrate(String saved, int storedVersion) {
            var json = JsonParser.parseString(saved).getAsJsonObject();
            json.add("totals", json.remove("counts"));
            return json.toString();
        }
    }

    /// @param export loads the export of IronRSL
    static ReplicatedService<?, Increment, Long> of(Jar jar, ClassLoader export)
            throws ReflectiveOperationException {
        return switch (jar) {
            case OLD -> of(new Counts(TreePMap.empty()), export);
            case NEW -> of(new Totals(TreePMap.empty()), export);
            case BOTH -> of(Jar.NEW, export).upgradingFrom(of(Jar.OLD, export));
        };
    }

    @SuppressWarnings("unchecked") // The export is generated after this class is compiled.
    private static ReplicatedService<?, Increment, Long> of(
            TypedMachine<?, Increment, Long> initial, ClassLoader export)
            throws ReflectiveOperationException {
        var factory =
                export.loadClass("ironrsl.IronRslService").getMethod("of", TypedMachine.class);
        return (ReplicatedService<?, Increment, Long>) factory.invoke(null, initial);
    }

    static void main(String[] arguments) throws ReflectiveOperationException {
        of(Jar.valueOf(arguments[0]), ClassLoader.getSystemClassLoader())
                .runCommand(Arrays.copyOfRange(arguments, 1, arguments.length));
    }
}
