package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.Clients;
import dev.ironwright.protocols.generator.steps.TypeNames;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.RecordComponent;

/// Generates the adapter that encodes text requests as protocol messages and decodes replies.
record ClientCodecText(
        ProjectLayout layout, MessageTypes messageTypes, TypeNames typeNames, Clients clientSpec) {

    String adapterClassCode(String sessionClassName) {
        var codecExpressions =
                new CodecExpressions(layout, messageTypes, CodecFile.className(layout), "");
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
                .replace("@arguments@", requestArgumentsCode())
                .replace("@Request@", codecExpressions.shortClassName(clientSpec.request()))
                .replace("@Reply@", codecExpressions.shortClassName(clientSpec.reply()))
                .replace("@number@", numberComponent(clientSpec.reply()).getName())
                .replace("@content@", contentComponent(clientSpec.reply()).getName())
                .replace("@Session@", sessionClassName)
                .replace("@Parameters@", typeNames.runtime("Parameters"))
                .replace("@Malformed@", typeNames.runtime("MalformedMessageException"))
                .replace("@Codec@", CodecFile.className(layout));
    }

    private String requestArgumentsCode() {
        var numberArgument =
                numberComponent(clientSpec.request()).getType() == int.class
                        ? "Math.toIntExact(number)"
                        : "number";
        var contentArgument = typeNames.runtime("Parameters") + ".text(content)";
        return clientSpec.request().getRecordComponents()[0].getType().isPrimitive()
                ? numberArgument + ", " + contentArgument
                : contentArgument + ", " + numberArgument;
    }

    private static RecordComponent numberComponent(Class<?> messageType) {
        return Records.components(messageType).stream()
                .filter(ClientMessages::isNumber)
                .findFirst()
                .orElseThrow();
    }

    static RecordComponent contentComponent(Class<?> messageType) {
        return Records.components(messageType).stream()
                .filter(component -> component.getType() == String.class)
                .findFirst()
                .orElseThrow();
    }
}
