package dev.ironwright.launcher;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/// The exit code and captured output of a command run by a test.
record Run(int exit, String out, String err) {

    static Run of(String... arguments) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var exit = Main.run(arguments, stream(out), stream(err));
        return new Run(
                exit, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private static PrintStream stream(ByteArrayOutputStream bytes) {
        return new PrintStream(bytes, true, StandardCharsets.UTF_8);
    }

    /// Parses standard output as a single JSON object.
    JsonObject json() {
        return JsonParser.parseString(out).getAsJsonObject();
    }

    /// Returns standard error as one line, so that a test does not depend on where it is wrapped.
    String unwrappedErr() {
        return err.replaceAll("\\s+", " ");
    }

    /// Returns the last paragraph of standard output as one line.
    String verdict() {
        var all = out.strip();
        return all.substring(all.lastIndexOf("\n\n") + 1).strip().replaceAll("\\s+", " ");
    }
}
