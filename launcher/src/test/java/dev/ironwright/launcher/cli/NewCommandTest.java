package dev.ironwright.launcher.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.protocols.internal.Shell;

import org.junit.jupiter.api.Test;

import java.util.List;

class NewCommandTest {

    @Test
    void javaHomeIsSetInTheSyntaxOfEachShell() {
        assertEquals(
                List.of("  export JAVA_HOME='/opt/jdk 25'"),
                NewCommand.javaHomeLines(Shell.POSIX, "/opt/jdk 25"));
        assertEquals(
                List.of(
                        "  in cmd.exe:     set \"JAVA_HOME=C:\\Al's JDK\"",
                        "  in PowerShell:  $env:JAVA_HOME = 'C:\\Al''s JDK'"),
                NewCommand.javaHomeLines(Shell.WINDOWS, "C:\\Al's JDK"));
    }
}
