package dev.ironwright.launcher;

import com.google.common.base.Splitter;

import dev.ironwright.protocols.generator.GeneratedServers;

import java.util.List;
import java.util.Map;

/// The built-in key-value services under test. A write returns the previous value.
enum Service {
    IRON_RSL("iron-rsl") {
        @Override
        Map<String, String> parameters(int timeout) {
            return Map.of(
                    "application",
                    "key_value",
                    "baselineViewTimeoutPeriod",
                    "" + timeout,
                    "heartbeatPeriod",
                    "" + timeout / 5,
                    "maxLogLength",
                    "10");
        }

        @Override
        String get(String key) {
            return key;
        }

        @Override
        String put(String key, String value) {
            return key + "=" + value;
        }

        @Override
        List<String> words(String request) {
            return Splitter.on('=').splitToList(request);
        }

        @Override
        String nothing() {
            return "nothing";
        }
    },
    RAFT_SERVICE("raft-service") {
        @Override
        Map<String, String> parameters(int timeout) {
            return Map.of(
                    "electionTimeout",
                    "" + timeout,
                    "heartbeatPeriod",
                    "" + timeout / 5,
                    "logLength",
                    "10");
        }

        @Override
        String get(String key) {
            return "get " + key;
        }

        @Override
        String put(String key, String value) {
            return "put %s %s".formatted(key, value);
        }

        @Override
        List<String> words(String request) {
            var words = Splitter.on(' ').splitToList(request);
            return words.subList(1, words.size());
        }

        @Override
        String nothing() {
            return "";
        }
    };

    private final String model;

    Service(String model) {
        this.model = model;
    }

    /// Returns the parameters for servers with a short log.
    ///
    /// @param timeout the leader timeout, in milliseconds
    abstract Map<String, String> parameters(int timeout);

    abstract String get(String key);

    abstract String put(String key, String value);

    /// Returns the key of a request, followed by the value if it is a write.
    abstract List<String> words(String request);

    /// Returns the reply for a key without a value.
    abstract String nothing();

    GeneratedServers servers() {
        return GeneratedSamples.servers(model);
    }
}
