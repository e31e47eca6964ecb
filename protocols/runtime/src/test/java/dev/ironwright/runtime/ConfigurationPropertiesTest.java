package dev.ironwright.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;

/// Tests the parser of `cluster.conf` with seeded random files.
class ConfigurationPropertiesTest {

    private static final int SEEDS = 500;

    /// Text to insert as damage. It has no colon, so that no host name is ever resolved.
    private static final List<String> TOKENS =
            List.of(
                    "",
                    "=",
                    "#",
                    " #",
                    "\"",
                    "'",
                    "~",
                    "/",
                    "\\",
                    "\0",
                    "\n",
                    "\r",
                    "%s",
                    "é",
                    "-1",
                    "0",
                    "65535",
                    "99999999999",
                    "host.",
                    "set.",
                    "tls.key",
                    "redis",
                    "true");

    @TempDir Path folder;

    private static Map<String, String> entries(Random random) {
        var entries = new LinkedHashMap<String, String>();
        int servers = random.nextInt(1, 6);
        for (int index = 0; index < servers; index++) {
            var address = random.nextBoolean() ? "127.0.0.1:" : "[::1]:";
            entries.put(
                    "host.replica" + index, address + (7000 + 100 * index + random.nextInt(100)));
        }
        entries.put("set.others", Integer.toString(random.nextInt(servers)));
        entries.put("cluster", "a=b " + random.nextInt(100));
        entries.put("data", "disk " + random.nextInt(100));
        entries.put("status", Integer.toString(random.nextInt(1, 60_000)));
        entries.put("transport", random.nextBoolean() ? "udp" : "tcp");
        return entries;
    }

    /// Writes the entries to a configuration file and parses it. The order of lines, the
    /// spaces, the comments and the line endings are random.
    private ClusterConfiguration read(Map<String, String> entries, Random random)
            throws IOException, BadConfigurationException {
        Supplier<String> space = () -> List.of("", " ", "\t ").get(random.nextInt(3));
        var lines = new ArrayList<>(List.of("", "# status = none"));
        entries.forEach((key, value) ->
                lines.add(
                        space.get() + key + space.get() + "=" + space.get() + value + space.get()));
        Collections.shuffle(lines, random);
        var text =
                (random.nextBoolean() ? "\uFEFF" : "")
                        + String.join(random.nextBoolean() ? "\n" : "\r\n", lines);
        return ClusterConfiguration.read(
                Files.writeString(folder.resolve("cluster.conf"), text), new EchoCode());
    }

    @Tag("integration")
    @Test
    void whitespaceAndLineOrderDoNotChangeConfiguration() throws Exception {
        for (int seed = 0; seed < SEEDS; seed++) {
            var random = Seeds.random(seed);
            var entries = entries(random);
            var configuration = read(entries, random);
            assertEquals(configuration, read(entries, random), "seed " + seed);
            assertEquals(entries.get("cluster"), configuration.name());
            assertEquals(Map.of("others", entries.get("set.others")), configuration.parameters());
            assertEquals(Optional.of(folder.resolve(entries.get("data"))), configuration.data());
            assertEquals(
                    Optional.of(Integer.valueOf(entries.get("status"))), configuration.status());
            assertEquals(entries.get("transport").equals("udp"), configuration.udp());
            assertEquals(entries.size() - 5, configuration.servers().size());
            configuration
                    .hosts()
                    .forEach((name, address) ->
                            assertTrue(
                                    entries.get("host." + name).endsWith(":" + address.getPort())));
        }
    }

    private static String damage(String text, Random random) {
        int at = random.nextInt(text.length() + 1);
        return new StringBuilder(text)
                .replace(at, at + random.nextInt(3), TOKENS.get(random.nextInt(TOKENS.size())))
                .toString();
    }

    @Tag("integration")
    @Test
    void corruptedFileIsValidOrRejectedWithItsPathInError() throws IOException {
        int rejectedCount = 0;
        for (int seed = 0; seed < 4 * SEEDS; seed++) {
            var random = Seeds.random(seed);
            var entries = entries(random);
            var key = List.copyOf(entries.keySet()).get(random.nextInt(entries.size()));
            var value = entries.remove(key);
            if (random.nextBoolean()) {
                entries.put(damage(key, random), value);
            } else {
                int port = value.lastIndexOf(':') + 1;
                entries.put(key, value.substring(0, port) + damage(value.substring(port), random));
            }
            try {
                var configuration = read(entries, random);
                var addresses = configuration.hosts().values();
                assertEquals(addresses.size(), addresses.stream().distinct().count());
                assertTrue(configuration.status().orElse(0) + addresses.size() <= 65_535);
            } catch (BadConfigurationException e) {
                rejectedCount++;
                assertTrue(
                        e.getMessage().startsWith(folder.resolve("cluster.conf") + ":"),
                        e.getMessage());
            }
        }
        assertTrue(rejectedCount > SEEDS && rejectedCount < 4 * SEEDS, "rejected " + rejectedCount);
    }

    @Test
    void fileLargerThanOneMebibyteIsRejected() {
        var entries = Map.of("cluster", "a".repeat(1 << 20));
        var error =
                assertThrows(BadConfigurationException.class, () -> read(entries, new Random(0)));
        assertTrue(error.getMessage().contains("limit of 1 MiB"), error.getMessage());
    }
}
