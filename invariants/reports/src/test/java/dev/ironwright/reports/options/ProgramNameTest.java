package dev.ironwright.reports.options;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonParser;

import dev.ironwright.protocols.internal.Shell;

import org.junit.jupiter.api.Test;

class ProgramNameTest {

    private static final String WINDOWS_COMMAND = Shell.WINDOWS.localScript("ironwright");

    @Test
    void commandIsReplacedButPathsAreNot() {
        var arguments = " grade ../ironwright ./ironwright-lab";
        assertEquals(
                ".\\ironwright" + arguments,
                ProgramName.substitute("./ironwright" + arguments, WINDOWS_COMMAND));
    }

    @Test
    void backslashIsEscapedInJson() {
        var json = ProgramName.substitute("{\"hint\":\"./ironwright list\"}", WINDOWS_COMMAND);
        var hint = JsonParser.parseString(json).getAsJsonObject().get("hint");
        assertEquals(".\\ironwright list", hint.getAsString());
    }
}
