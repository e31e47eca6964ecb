package dev.ironwright.launcher.cli.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.protocols.loader.Loader;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;

class GenerateCommandTest {
    @ParameterizedTest
    @CsvSource({
        "lock, lock-generated",
        "lock:ignores-epochs, lock-ignores-epochs-generated",
        "../samples/recipes/RedisLock.java, redis-lock-generated"
    })
    void defaultFolderIsNamedAfterTheModelAndItsVariant(String model, Path folder) {
        assertEquals(folder, GenerateCommand.defaultFolder(Loader.load(model)));
    }
}
