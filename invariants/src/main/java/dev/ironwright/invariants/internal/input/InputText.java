package dev.ironwright.invariants.internal.input;

import com.google.common.base.Throwables;
import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonSyntaxException;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;

import java.io.IOException;
import java.io.StringReader;

/// Parses and quotes text that may be arbitrarily long or deeply nested.
public final class InputText {

    /// The maximum nesting depth of a value. Code that processes values is recursive.
    public static final int MAX_NESTING_DEPTH = 255;

    /// Describes a value that exceeds [#MAX_NESTING_DEPTH].
    public static final String TOO_DEEP_MESSAGE =
            "values are nested deeper than the limit of " + MAX_NESTING_DEPTH;

    private static final int MAX_EXCERPT_LENGTH = 200;

    private InputText() {}

    /// Thrown when JSON exceeds [#MAX_NESTING_DEPTH].
    public static final class NestingTooDeepException extends JsonParseException {

        private static final long serialVersionUID = 1;

        private NestingTooDeepException() {
            super(TOO_DEEP_MESSAGE);
        }
    }

    /// Parses one JSON value.
    ///
    /// @throws JsonParseException if the text is malformed or nested too deeply
    public static JsonElement parseJson(String text) {
        var reader = new JsonReader(new StringReader(text));
        reader.setNestingLimit(MAX_NESTING_DEPTH);
        try {
            var json = JsonParser.parseReader(reader);
            if (!json.isJsonNull() && reader.peek() != JsonToken.END_DOCUMENT) {
                throw new JsonSyntaxException("unexpected text after the JSON value");
            }
            return json;
        } catch (IOException e) {
            throw new JsonSyntaxException(e);
        } catch (JsonParseException e) {
            // Gson has no exception type for these causes.
            var cause = Throwables.getRootCause(e);
            if (cause instanceof OutOfMemoryError error) {
                throw error;
            }
            throw String.valueOf(cause.getMessage()).startsWith("Nesting limit")
                    ? new NestingTooDeepException()
                    : e;
        }
    }

    /// Returns the beginning of a value's text, for an error message.
    public static String excerpt(Object value) {
        var text = value.toString();
        return text.codePointCount(0, text.length()) <= MAX_EXCERPT_LENGTH
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_EXCERPT_LENGTH)) + "…";
    }
}
