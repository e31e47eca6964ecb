package dev.ironwright.protocols.generator.parts;

import com.google.common.reflect.TypeToken;

import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Trigger;
import dev.ironwright.protocols.generator.source.Ungeneratable;
import dev.ironwright.protocols.generator.steps.ActionText;
import dev.ironwright.protocols.generator.steps.Names;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Parameter;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// An action that the embedding application triggers. Its arguments are encoded, because the
/// journal stores them.
///
/// @param arguments the parameters that the application supplies: all but bounds and clocks
record ApplicationAction(ActionText text, ActionType type, List<Parameter> arguments) {

    private static final Set<String> CODEC_VARIABLES = Set.of("to", "out", "each");

    /// Returns true if only an application triggers the action.
    static boolean is(ActionType action) {
        boolean isMarked = Trigger.of(action.record()) == Trigger.APPLICATION;
        if (isMarked && !HostAction.class.isAssignableFrom(action.record())) {
            throw new Ungeneratable(
                    ("an application cannot trigger %s, which needs a packet; use"
                                    + " Trigger.APPLICATION only on a HostAction")
                            .formatted(action.name()));
        }
        return isMarked;
    }

    /// Returns the name of the codec's method that encodes a call.
    String encoderName() {
        return "encodeCallOf" + type.name();
    }

    /// Returns the name of the codec's method that reads an argument.
    String readerName(Parameter argument) {
        return "read%sOf%s".formatted(Names.capitalized(argument.name()), type.name());
    }

    /// Returns the name of the variable for an argument, in the codec and in the node class.
    static String variable(Parameter argument) {
        return Names.pick(CODEC_VARIABLES, argument.name());
    }

    String parameterList(CodecExpressions expressions) {
        return arguments.stream()
                .map(it ->
                        expressions.genericTypeName(TypeToken.of(it.type())) + " " + variable(it))
                .collect(Collectors.joining(", "));
    }

    /// Returns the codec's methods for this action.
    List<String> codecMethods(CodecExpressions expressions) {
        var methods = new ArrayList<String>();
        var statements = new StringBuilder();
        for (var argument : arguments) {
            var token = TypeToken.of(argument.type());
            var encoding = Encodings.encodingOf(token, type.name() + "." + argument.name());
            statements.append(
                    "    %s;\n"
                            .formatted(
                                    expressions.writeStatement(
                                            "to", variable(argument), encoding)));
            methods.add(
                    """
                    static %s %s(ByteReader from) throws MalformedMessageException {
                        return %s;
                    }\
                    """
                            .formatted(
                                    expressions.genericTypeName(token),
                                    readerName(argument),
                                    expressions.readExpression("from", encoding)));
        }
        methods.addFirst(
                """
                static byte[] %s(%s) {
                    var to = new ByteWriter();
                    to.string("%s");
                %s    return to.bytes();
                }\
                """
                        .formatted(
                                encoderName(),
                                parameterList(expressions),
                                type.name(),
                                statements));
        return methods;
    }
}
