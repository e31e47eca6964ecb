package dev.ironwright.runtime.internal.redis;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Answers the commands with which clients set up and test a connection.
final class LocalCommands {

    /// Clients select features by version. This is the first with `SET IFEQ` and `DELEX`.
    private static final String REDIS_VERSION = "8.4.0";

    /// Every server accepts writes, so each presents itself as a standalone primary.
    private static final List<InfoSection> INFO_SECTIONS =
            List.of(
                    new InfoSection(
                            "Server",
                            List.of(
                                    "redis_version:" + REDIS_VERSION,
                                    "server_name:ironwright",
                                    "redis_mode:standalone")),
                    new InfoSection("Persistence", List.of("loading:0")),
                    new InfoSection("Replication", List.of("role:master")),
                    new InfoSection("Cluster", List.of("cluster_enabled:0")));

    private static final int MAX_CLIENT_NAME_BYTES = 1024;
    private static final AtomicLong LAST_CLIENT_ID = new AtomicLong();

    private final ReplyWriter replies;
    private final long clientId = LAST_CLIENT_ID.incrementAndGet();
    private byte[] clientName = {};

    private record InfoSection(String title, List<String> fields) {

        String text() {
            return "# " + title + "\r\n" + String.join("\r\n", fields) + "\r\n";
        }
    }

    LocalCommands(ReplyWriter replies) {
        this.replies = replies;
    }

    /// Executes a valid [local][RedisCommand#isLocal] command.
    void execute(RedisCommand command) {
        switch (command.name()) {
            case "ping", "echo" -> {
                if (command.argumentCount() == 0) {
                    replies.line("+PONG");
                } else {
                    replies.bulkString(command.words().get(1));
                }
            }
            case "hello" -> hello(command);
            case "info" -> info(command);
            case "client" -> client(command);
            case "select", "unwatch" -> replies.ok();
            default -> throw new AssertionError("not a local command: " + command.name());
        }
    }

    private void hello(RedisCommand command) {
        int count = command.argumentCount();
        if (count > 0 && !List.of("2", "3").contains(command.keyword(1))) {
            replies.error("NOPROTO unsupported protocol version");
            return;
        }
        for (int index = 2; index <= count; index += 2) {
            var option = command.keyword(index);
            if (!option.equals("setname") || index == count) {
                replies.error(
                        option.equals("auth")
                                ? RedisCommand.NO_AUTH
                                : "ERR Syntax error in HELLO option '" + option + "'");
                return;
            }
        }
        if (count > 1 && !trySetName(command.words().getLast())) {
            return;
        }
        if (count > 0) {
            replies.useResp3(command.keyword(1).equals("3"));
        }
        replies.mapHeader(7);
        replies.bulkStrings("server", "ironwright", "version", REDIS_VERSION, "proto");
        replies.line(replies.usesResp3() ? ":3" : ":2");
        replies.bulkStrings("id");
        replies.line(":" + clientId);
        replies.bulkStrings("mode", "standalone", "role", "master", "modules");
        replies.line("*0");
    }

    private void info(RedisCommand command) {
        var names =
                IntStream.rangeClosed(1, command.argumentCount())
                        .mapToObj(command::keyword)
                        .toList();
        boolean includesAll =
                names.isEmpty()
                        || names.stream()
                                .anyMatch(List.of("all", "default", "everything")::contains);
        replies.verbatimString(
                INFO_SECTIONS.stream()
                        .filter(section ->
                                includesAll
                                        || names.contains(section.title().toLowerCase(Locale.ROOT)))
                        .map(InfoSection::text)
                        .collect(Collectors.joining("\r\n")));
    }

    private void client(RedisCommand command) {
        var subcommand = command.keyword(1);
        int count = command.argumentCount();
        if (subcommand.equals("id") && count == 1) {
            replies.line(":" + clientId);
        } else if (subcommand.equals("getname") && count == 1) {
            if (clientName.length == 0) {
                replies.nil();
            } else {
                replies.bulkString(clientName);
            }
        } else if (subcommand.equals("setname") && count == 2) {
            if (trySetName(command.words().get(2))) {
                replies.ok();
            }
        } else if (subcommand.equals("setinfo") && count == 3) {
            replies.ok();
        } else {
            replies.error(
                    "ERR unknown subcommand or wrong number of arguments for '"
                            + subcommand
                            + "'; use CLIENT ID, GETNAME, SETNAME or SETINFO");
        }
    }

    /// Sets the connection's name, or writes an error and returns false.
    private boolean trySetName(byte[] name) {
        if (name.length > MAX_CLIENT_NAME_BYTES
                || IntStream.range(0, name.length).anyMatch(i -> name[i] < '!' || name[i] > '~')) {
            replies.error("ERR invalid client name; use at most 1024 visible ASCII characters");
            return false;
        }
        clientName = name;
        return true;
    }
}
