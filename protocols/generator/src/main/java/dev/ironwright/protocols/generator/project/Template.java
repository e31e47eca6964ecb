package dev.ironwright.protocols.generator.project;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// The starter protocols that `ironwright new` can create.
public enum Template {
    /// Hosts that send each other messages.
    MESSAGES("Ticket", "keeps-it"),
    /// Threads that share variables.
    SHARED("Tally", "lost-update"),
    /// Agreement by a majority.
    PAXOS("Paxos", "forgets-vote"),
    /// A replicated log, with a handwritten implementation and a driver that tests it.
    DRIVER("Replication", "commits-early");

    private final String className;
    private final String seededBugName;

    /// @param className the name of the protocol's class in the template
    /// @param seededBugName the name of its seeded bug
    Template(String className, String seededBugName) {
        this.className = className;
        this.seededBugName = seededBugName;
    }

    String className() {
        return className;
    }

    String seededBugName() {
        return seededBugName;
    }

    /// The project paths of the implementation and its test, if the template has them.
    List<String> implementationPaths() {
        return switch (this) {
            case MESSAGES, SHARED, PAXOS -> List.of();
            case DRIVER ->
                    List.of(
                            "src/main/java/server/PrimaryServer.java",
                            "src/main/java/server/BackupServer.java",
                            "src/main/java/server/Append.java",
                            "src/main/java/server/Ack.java",
                            "src/main/java/server/Disk.java",
                            "src/test/java/protocol/ServerDriver.java",
                            "src/test/java/protocol/ServerDriverTest.java");
        };
    }

    /// The name on the command line.
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// The names on the command line; the first is the default.
    public static List<String> labels() {
        return Arrays.stream(values()).map(Template::label).toList();
    }

    /// The template with this name.
    ///
    /// @throws IllegalArgumentException when there is none
    public static Template of(String label) {
        return valueOf(label.toUpperCase(Locale.ROOT));
    }
}
