package dev.ironwright.reports;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.protocols.internal.Shell;

import org.junit.jupiter.api.Test;

class LocalPathsTest {

    @Test
    void storedCommandIsTheSameOnEveryPlatform() {
        var posix =
                "./ironwright generate '/home/Ann Lee/Ticket.java:bug' --out build/out/"
                        + " --class-path /lib/a.jar:/lib/b.jar --set ids=1,2 --set 'name=a\\b'";
        var windows =
                ".\\ironwright generate \"C:\\Ann Lee\\Ticket.java:bug\" --out build\\out\\"
                        + " --class-path \"C:\\lib\\a.jar;D:\\lib\\b.jar\""
                        + " --set \"ids=1,2\" --set name=a\\b";
        var stored =
                "./ironwright generate 'Ticket.java:bug' --out out/"
                        + " --class-path a.jar:b.jar --set ids=1,2 --set 'name=a\\b'";
        assertEquals(stored, LocalPaths.removeFromCommands(posix, Shell.POSIX));
        assertEquals(stored, LocalPaths.removeFromCommands(windows, Shell.WINDOWS));
        assertEquals(stored, LocalPaths.removeFromCommands(stored, Shell.WINDOWS));
    }
}
