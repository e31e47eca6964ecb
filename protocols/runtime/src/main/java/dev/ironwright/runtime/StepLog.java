package dev.ironwright.runtime;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;

/// Writes what a host does as lines of JSON, one for each step, into a file named after the host.
///
/// A line is in the file before anything that the step sends leaves the host, so that no other host's
/// log is ahead of it. The file appears with its first line, so that a host that is killed as it starts
/// leaves no empty one.
public final class StepLog implements StepListener, AutoCloseable {

    /// What the files end with.
    public static final String ENDING = ".steps.jsonl";

    private final String protocol;
    private final HostName self;
    private final Path file;
    private @Nullable OutputStream out;
    private long steps;
    private long delivery;

    private StepLog(String protocol, HostName self, Path file) {
        this.protocol = protocol;
        this.self = self;
        this.file = file;
    }

    /// Goes on with the log of a host, or begins one.
    public static StepLog open(Path folder, String protocol, HostName self) throws IOException {
        Files.createDirectories(folder);
        return new StepLog(protocol, self, folder.resolve(self + ENDING));
    }

    private OutputStream opened() throws IOException {
        if (out == null) {
            boolean torn = isTorn(file);
            out = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            if (torn) {
                out.write('\n');
            }
        }
        return out;
    }

    /// True when the host was killed while it wrote its last line.
    private static boolean isTorn(Path file) throws IOException {
        if (!Files.exists(file) || Files.size(file) == 0) {
            return false;
        }
        try (var channel = FileChannel.open(file)) {
            var last = ByteBuffer.allocate(1);
            channel.read(last, channel.size() - 1);
            return last.get(0) != '\n';
        }
    }

    @Override
    public void begins(Object bounds, Object state) {
        var line = line().name("protocol").value(protocol);
        write(line.name("bounds").value(bounds).name("state").value(state));
    }

    @Override
    public void took(TakenStep step) {
        var line = line().name("step").value(++steps).name("time").value(step.time());
        line.name("action").value(step.action()).name("parameters").value(step.parameters());
        if (step.received() != null) {
            line.name("received").value(step.received());
        }
        line.name("sent").value(step.sent()).name("changed").open();
        for (var component : StepValues.components(step.after())) {
            var before = StepValues.get(component, step.before());
            var after = StepValues.get(component, step.after());
            if (StepValues.isValue(after) && !Objects.equals(before, after)) {
                line.name(component.getName()).value(after);
            }
        }
        write(line.close());
    }

    @Override
    public void kept(long time, Letter packet) {
        write(line().name("time").value(time).name("kept").value(packet));
    }

    @Override
    public void delivering(long number) {
        delivery = number;
    }

    private StepValues line() {
        var line = new StepValues().open().name("host").value(self.toString());
        return delivery == 0 ? line : line.name("delivery").value(delivery);
    }

    private void write(StepValues line) {
        var bytes = (line.close() + "\n").getBytes(StandardCharsets.UTF_8);
        try {
            opened().write(bytes);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private UncheckedIOException failed(IOException e) {
        return new UncheckedIOException("the log of steps cannot be written: host=" + self, e);
    }

    @Override
    public void close() {
        try {
            if (out != null) {
                out.close();
            }
        } catch (IOException e) {
            throw failed(e);
        }
    }
}
