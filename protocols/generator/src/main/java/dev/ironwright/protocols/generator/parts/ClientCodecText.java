package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.Clients;
import dev.ironwright.protocols.generator.source.Ungeneratable;
import dev.ironwright.protocols.generator.steps.TypeNames;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;

/// Generates the adapter that encodes client requests as protocol messages and decodes replies.
record ClientCodecText(Layout layout, Messages messages, TypeNames types, Clients clients) {

    String text(String session) {
        var values = new CodecValues(layout, messages, CodecFile.name(layout), "");
        return """
        /// Encodes client requests as protocol messages, and decodes the replies.
        private static final class Wording implements @Session@.Wording {

            @Override
            public byte[] request(long number, byte[] content) {
                return @Codec@.encode(new @Request@(@arguments@));
            }

            @Override
            public Optional<@Session@.Answer> answer(byte[] message) {
                try {
                    return @Codec@.decode(message) instanceof @Reply@ reply
                            ? Optional.of(
                                    new @Session@.Answer(reply.@number@(), @Parameters@.utf8(reply.@content@())))
                            : Optional.empty();
                } catch (@Malformed@ _) {
                    return Optional.empty();
                }
            }
        }\
        """
                .replace("@arguments@", arguments())
                .replace("@Request@", values.shortName(clients.request()))
                .replace("@Reply@", values.shortName(clients.reply()))
                .replace("@number@", number(clients.reply()).getName())
                .replace("@content@", content(clients.reply()).getName())
                .replace("@Session@", session)
                .replace("@Parameters@", types.runtime("Parameters"))
                .replace("@Malformed@", types.runtime("MalformedMessageException"))
                .replace("@Codec@", CodecFile.name(layout));
    }

    private String arguments() {
        var number =
                number(clients.request()).getType() == int.class
                        ? "Math.toIntExact(number)"
                        : "number";
        var content = types.runtime("Parameters") + ".text(content)";
        return clients.request().getRecordComponents()[0].getType().isPrimitive()
                ? number + ", " + content
                : content + ", " + number;
    }

    private RecordComponent number(Class<?> message) {
        return component(message, int.class, long.class);
    }

    private RecordComponent content(Class<?> message) {
        return component(message, String.class);
    }

    private RecordComponent component(Class<?> message, Class<?>... types) {
        var components = message.getRecordComponents();
        return Arrays.stream(components)
                .filter(each -> components.length == 2)
                .filter(each -> Arrays.asList(types).contains(each.getType()))
                .findFirst()
                .orElseThrow(() ->
                        new Ungeneratable(
                                "client requests and replies must have exactly two"
                                        + " components, an int or long and a String; change "
                                        + message.getSimpleName()));
    }
}
