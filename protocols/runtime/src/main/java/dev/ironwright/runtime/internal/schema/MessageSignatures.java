package dev.ironwright.runtime.internal.schema;

import dev.ironwright.runtime.internal.io.TextDigest;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Identifies the meaning of each message that clients send or receive. Two messages with the same
/// digest have the same name and encoding at every depth, apart from their own tag.
public record MessageSignatures(List<Signature> all) {

    public static final MessageSignatures NONE = new MessageSignatures(List.of());

    private static final Pattern SIGNATURE =
            Pattern.compile("(1?\\d?\\d|2[0-4]\\d|25[0-5]):(request|reply):([^:]+):(\\w+)");

    /// One message.
    ///
    /// @param isReply whether the client reads the message; a conversation may also send it
    public record Signature(int tag, boolean isReply, String name, String digest) {}

    public static MessageSignatures of(Schema schema) {
        var messages = schema.members(Schema.MESSAGES);
        var all = new ArrayList<Signature>();
        for (var name : messages) {
            boolean isReply = schema.members(Schema.REPLIES).contains(name);
            if (isReply || schema.members(Schema.REQUESTS).contains(name)) {
                var entries = new TreeMap<String, List<String>>();
                collectEntries(schema, name, entries);
                all.add(
                        new Signature(
                                messages.indexOf(name),
                                isReply,
                                name,
                                TextDigest.of(name + entries)));
            }
        }
        return new MessageSignatures(all);
    }

    private static void collectEntries(
            Schema schema, String type, Map<String, List<String>> entries) {
        var key = schema.keyOf(type).orElse("");
        if (key.isEmpty()) {
            BuiltInType.parse(type).arguments().forEach(it -> collectEntries(schema, it, entries));
        } else if (entries.putIfAbsent(key, schema.encodings(key)) == null) {
            if (Schema.hasFields(key)) {
                schema.fields(key).forEach(it -> collectEntries(schema, it.type(), entries));
            } else if (!key.startsWith(Schema.ENUM)) {
                schema.members(key).forEach(it -> collectEntries(schema, it, entries));
            }
        }
    }

    /// Parses a [#text]. An invalid signature is omitted, so that its message matches none.
    public static MessageSignatures parse(String text) {
        var all = new ArrayList<Signature>();
        for (var word : text.split(" ", -1)) {
            var parts = SIGNATURE.matcher(word);
            if (parts.matches()) {
                all.add(
                        new Signature(
                                Integer.parseInt(parts.group(1)),
                                parts.group(2).equals("reply"),
                                parts.group(3),
                                parts.group(4)));
            }
        }
        return new MessageSignatures(all);
    }

    /// Returns one line, for a greeting or a data directory.
    public String text() {
        return all.stream()
                .map(it ->
                        it.tag + (it.isReply ? ":reply:" : ":request:") + it.name + ":" + it.digest)
                .collect(Collectors.joining(" "));
    }

    public boolean hasName(String name) {
        return all.stream().anyMatch(it -> it.name.equals(name));
    }

    public Optional<Signature> withTag(int tag) {
        return all.stream().filter(it -> it.tag == tag).findFirst();
    }

    /// Returns the message that means the same as one of another version.
    public Optional<Signature> matching(Signature other) {
        return all.stream().filter(it -> it.digest.equals(other.digest)).findFirst();
    }

    /// Returns the requests or the replies that another version lacks or encodes differently.
    public List<String> missingFrom(MessageSignatures other, boolean areReplies) {
        return all.stream()
                .filter(it -> it.isReply == areReplies && other.matching(it).isEmpty())
                .map(Signature::name)
                .toList();
    }
}
