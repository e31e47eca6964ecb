package dev.ironwright.launcher.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Set;

class PackageTargetTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--for windows,mac-intel",
                "--for Windows, mac-intel",
                "--for=windows --for=mac-intel",
                "--for mac-intel windows windows"
            })
    void platformsMayBeListedInAnyUsualWay(String arguments) {
        assertEquals(
                Set.of(PackageTarget.WINDOWS, PackageTarget.MAC_INTEL),
                PackageTarget.parse(List.of(arguments.split(" "))));
    }

    @Test
    void noArgumentsSelectThisPlatform() {
        assertEquals(Set.of(), PackageTarget.parse(List.of()));
    }

    @ParameterizedTest
    @CsvSource({
        "--for, --for requires a platform.",
        "--for amiga, Unknown platform: amiga",
        "windows, Unknown option: windows",
        "'=', Unknown option: ="
    })
    void otherArgumentsAreRejected(String arguments, String message) {
        var words = List.of(arguments.split(" "));
        assertEquals(
                message,
                assertThrows(IllegalArgumentException.class, () -> PackageTarget.parse(words))
                        .getMessage());
    }
}
