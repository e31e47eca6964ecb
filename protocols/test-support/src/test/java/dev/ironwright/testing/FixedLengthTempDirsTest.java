package dev.ironwright.testing;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

class FixedLengthTempDirsTest {
    @RepeatedTest(20)
    void temporaryFolderNamesAlwaysHaveNineteenDigits(@TempDir Path folder) {
        assertTrue(folder.getFileName().toString().matches("junit-\\d{19}"), folder::toString);
    }
}
