package dev.ironwright.workbench.results.store;

import com.google.common.collect.MapMaker;
import com.google.common.util.concurrent.MoreExecutors;

import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.ModelInputs;
import dev.ironwright.protocols.loader.ModelPlace;
import dev.ironwright.workbench.services.BackendServices.ModelLoader;
import dev.ironwright.workbench.services.Threads;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Keeps one value of each record type for each model, across restarts. Reads and writes run
/// in the background, in the order of the calls.
///
/// A value may contain records, sealed interfaces, enums, strings, numbers, collections,
/// `Optional`, `OptionalInt` and `Duration`, but no objects of the model. It should include the
/// settings that it depends on, because the store compares only the sources and libraries.
public final class ResultStore {
    private static final long MAX_FOLDER_BYTES = 64 << 20;
    private static final int MAX_FLUSH_SECONDS = 5;

    private final Optional<Path> folder;
    private final Threads queue;
    private final Consumer<String> onError;
    private final Map<Loaded, Origin> origins = new MapMaker().weakKeys().makeMap();
    private boolean isErrorReported;

    /// A stored value.
    ///
    /// @param isCurrent false if the model's sources or libraries have changed since
    public record Stored<T>(T value, boolean isCurrent) {}

    private record Origin(String location, String fingerprint) {
        String keyOf(Class<?> type) {
            return type.getName() + " " + location;
        }
    }

    /// @param settingsFolder empty to store nothing
    /// @param onError receives a message about the first failed write, and about each damaged file
    public ResultStore(Optional<Path> settingsFolder, Threads threads, Consumer<String> onError) {
        folder = settingsFolder.map(it -> it.resolve("results"));
        this.onError = onError;
        var inOrder = MoreExecutors.newSequentialExecutor(threads.backgroundExecutor());
        queue = new Threads(inOrder, threads.fxExecutor(), threads.failureHandler());
    }

    /// Returns a loader that records the inputs of each model. Only the results of the models
    /// that it loads are stored.
    public ModelLoader tracking(ModelLoader loader) {
        return new ModelLoader() {
            @Override
            public Loaded open(String modelNameOrPath) {
                return openAndRecord(loader, modelNameOrPath);
            }

            @Override
            public Loaded open(String modelNameOrPath, List<Path> libraryPaths) {
                return loader.open(modelNameOrPath, libraryPaths);
            }

            @Override
            public List<Path> classPathOf(String modelNameOrPath) {
                return loader.classPathOf(modelNameOrPath);
            }
        };
    }

    private Loaded openAndRecord(ModelLoader loader, String modelNameOrPath) {
        var classPath = loader.classPathOf(modelNameOrPath);
        var inputs = ModelInputs.of(modelNameOrPath, classPath);
        var model = loader.open(modelNameOrPath);
        boolean changedWhileLoading =
                inputs.filter(it -> !it.refresh(classPath).hasSameContent(it)).isPresent();
        var fingerprint =
                changedWhileLoading
                        ? UUID.randomUUID().toString()
                        : Fingerprints.ofModel(model, inputs);
        var location = ModelPlace.in(Path.of(""), modelNameOrPath).orElse(modelNameOrPath);
        origins.put(model, new Origin(location, fingerprint));
        return model;
    }

    /// Returns a digest of the sources and libraries from which the model was compiled.
    public Optional<String> fingerprintOf(Loaded model) {
        return Optional.ofNullable(origins.get(model)).map(Origin::fingerprint);
    }

    /// Replaces the model's value of this type.
    ///
    /// @param model the version of the model that produced the value
    public void save(Loaded model, Record value) {
        var origin = origins.get(model);
        if (origin == null || folder.isEmpty()) {
            return;
        }
        queue.submit(
                () -> {
                    var text = origin.fingerprint() + "\n" + RecordJson.GSON.toJson(value);
                    files().write(origin.keyOf(value.getClass()), text);
                    return value;
                },
                _ -> {},
                this::reportFailure);
    }

    private void reportFailure(Throwable failure) {
        if (!(failure instanceof IOException)) {
            queue.failureHandler().accept(failure);
        } else if (!isErrorReported) {
            isErrorReported = true;
            onError.accept(
                    "A result cannot be stored in %s (%s). It is kept until the window closes."
                            .formatted(folder.orElseThrow(), failure.getMessage()));
        }
    }

    /// Passes the model's value of this type to the callback, on the JavaFX thread. The value
    /// is empty if its file is missing, damaged or from another build of Ironwright.
    public <T extends Record> void load(
            Loaded model, Class<T> type, Consumer<Optional<Stored<T>>> onLoaded) {
        read(model, type, false, onLoaded);
    }

    /// Like [#load], for a value that the caller verifies again. The names of its type, of the
    /// sealed types' cases in it and of all components are then a released format.
    public <T extends Record> void loadFromAnyBuild(
            Loaded model, Class<T> type, Consumer<Optional<Stored<T>>> onLoaded) {
        read(model, type, true, onLoaded);
    }

    private <T> void read(
            Loaded model,
            Class<T> type,
            boolean acceptsAnyBuild,
            Consumer<Optional<Stored<T>>> onLoaded) {
        var origin = origins.get(model);
        if (origin == null || folder.isEmpty()) {
            onLoaded.accept(Optional.empty());
            return;
        }
        var key = origin.keyOf(type);
        queue.submit(
                () -> {
                    var text = acceptsAnyBuild ? files().readFromAnyBuild(key) : files().read(key);
                    try {
                        return text.map(it -> parse(it, type, origin));
                    } catch (RuntimeException e) {
                        throw files().setAside(key, e);
                    }
                },
                onLoaded,
                failure -> {
                    if (failure instanceof ResultFiles.DamagedFileException) {
                        onError.accept(String.valueOf(failure.getMessage()));
                    }
                    onLoaded.accept(Optional.empty());
                });
    }

    private static <T> Stored<T> parse(String text, Class<T> type, Origin origin) {
        var lines = text.split("\n", 2);
        return new Stored<>(
                RecordJson.GSON.fromJson(lines[1], type), lines[0].equals(origin.fingerprint()));
    }

    /// Waits a few seconds for pending writes, before the program exits.
    public void flush() throws InterruptedException {
        var written = new CountDownLatch(1);
        queue.backgroundExecutor().execute(written::countDown);
        var _ = written.await(MAX_FLUSH_SECONDS, TimeUnit.SECONDS);
    }

    private ResultFiles files() {
        return new ResultFiles(folder.orElseThrow(), Fingerprints.BUILD.get(), MAX_FOLDER_BYTES);
    }
}
