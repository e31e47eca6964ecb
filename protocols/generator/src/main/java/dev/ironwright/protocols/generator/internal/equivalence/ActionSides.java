package dev.ironwright.protocols.generator.internal.equivalence;

import com.google.common.collect.Iterables;

import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Closure;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Tag;
import dev.ironwright.protocols.generator.internal.equivalence.Path.Then;

import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The trees of an action's `step` method and of the host's method, on the same inputs.
record ActionSides(HostClass host, Class<?> action, Method method) implements TreeComparison.Sides {

    @Override
    public Term model(Interpreter ofModel) {
        var constructor = ofModel.program.canonicalConstructor(action);
        var components =
                Stream.of(action.getRecordComponents())
                        .map(it -> valueOf(ofModel.program, it))
                        .toList();
        Then buildsAction =
                (start, self) ->
                        ofModel.calls.build(
                                start,
                                constructor,
                                components,
                                (path, rule) -> step(ofModel, path, rule, self));
        return ofModel.anyValue(new Path(), host.state, "self", buildsAction);
    }

    private Term valueOf(Program model, RecordComponent component) {
        return host.bounds(component.getType().getName())
                .orElse(
                        Term.input(
                                "action." + component.getName(),
                                model.descriptor(component.getType())));
    }

    /// Finds a method of the API, through which the model checker calls the action.
    private Optional<Method> apiMethod(Program model, String name) {
        return Program.supertypes(action)
                .filter(it -> !model.owns(it))
                .flatMap(it -> Stream.of(it.getDeclaredMethods()))
                .filter(it -> it.getName().equals(name))
                .findFirst();
    }

    private Optional<Term> input(Program model) {
        var step = apiMethod(model, "step").orElseThrow();
        return step.getParameterCount() == 3
                ? Optional.of(
                        Term.nonNullInput("in", model.descriptor(step.getParameterTypes()[1])))
                : Optional.empty();
    }

    private Term step(Interpreter ofModel, Path path, Term rule, Term self) {
        var step = Target.of(apiMethod(ofModel.program, "step").orElseThrow());
        Then examine =
                (last, outcome) ->
                        ofModel.outcomes.examine(
                                last, outcome, new StepDemands(ofModel, host, self));
        var input = input(ofModel.program);
        if (input.isEmpty()) {
            return ofModel.calls.invoke(path, step, List.of(rule, self, HostClass.AT), examine);
        }
        Then steps =
                (next, in) ->
                        ofModel.calls.invoke(
                                next, step, List.of(rule, self, in, HostClass.AT), examine);
        var filter =
                apiMethod(ofModel.program, "reads")
                        .flatMap(it ->
                                ofModel.program.resolve(action, ofModel.program.signature(it)))
                        .filter(it -> ofModel.program.owns(it.getDeclaringClass()));
        return filter.isEmpty()
                ? steps.with(path, input.get())
                : filter(ofModel, path, filter.get(), List.of(input.get(), rule), steps);
    }

    /// Applies `reads` to the inbox, as the model checker does before it calls `step`.
    private Term filter(
            Interpreter ofModel, Path path, Method erased, List<Term> inboxAndRule, Then then) {
        var model = ofModel.program;
        var reads = Target.of(erased);
        if (erased.isBridge()) {
            var call =
                    Iterables.getLast(
                            Iterables.filter(
                                    model.code(action, model.signature(erased))
                                            .orElseThrow()
                                            .instructions,
                                    InvokeInstruction.class));
            reads =
                    new Target(
                            model.load(call.owner().asSymbol()),
                            "reads",
                            call.typeSymbol(),
                            call.opcode());
        }
        var predicate = ClassDesc.of(Predicate.class.getName());
        var closure =
                new Closure(
                        model.descriptor(Predicate.class),
                        "test(Ljava.lang.Object;)Z",
                        reads.type(),
                        reads);
        var inbox = ClassDesc.of(Inbox.class.getName());
        var where =
                new Target(
                        Inbox.class,
                        "where",
                        MethodTypeDesc.of(inbox, predicate),
                        Opcode.INVOKEVIRTUAL);
        var arguments = List.of(inboxAndRule.getFirst(), Term.of(closure, inboxAndRule.getLast()));
        return new LibraryCall(ofModel, "api.Inbox", where, arguments).run(path, then);
    }

    private record StepDemands(Interpreter ofModel, HostClass host, Term self)
            implements Outcomes.Demands {
        @Override
        public Term skip(Path path) {
            return skips(ofModel, path);
        }

        @Override
        public Term stay(Path path) {
            return HostClass.step(ofModel, path, host.split(self), Term.NO_SENDS, List.of());
        }

        @Override
        public Term move(Path path, Term next, Term sent, List<Term> unusedChecks) {
            return host.move(ofModel, path, next, sent, unusedChecks);
        }
    }

    private static Term skips(Interpreter interpreter, Path path) {
        return interpreter.mode == Interpreter.Mode.ORDERED
                ? path.leaf(Tag.SKIPS, path.heap)
                : path.leaf(Tag.SKIPS);
    }

    @Override
    public Term export(Interpreter ofModel, Interpreter ofExport) {
        var parameters = parameters(ofModel.program, ofExport.program);
        ofExport.outcomes.lacksChoice = !parameters.contains(Outcomes.CHOICE);
        Then callsMethod =
                (start, self) -> {
                    var object = host.create(start, self);
                    var arguments = new ArrayList<>(parameters);
                    arguments.addFirst(object);
                    var code =
                            ofExport.program
                                    .code(host.type, ofExport.program.signature(method))
                                    .orElseThrow();
                    return ofExport.enter(
                            start,
                            code,
                            arguments,
                            (path, step) -> leaf(ofExport, path, step, object, self));
                };
        return ofModel.anyValue(new Path(), host.state, "self", callsMethod);
    }

    private List<Term> parameters(Program model, Program export) {
        var parameters = new ArrayList<Term>();
        for (var component : action.getRecordComponents()) {
            if (host.bounds(component.getType().getName()).isEmpty()) {
                parameters.add(valueOf(model, component));
            }
        }
        input(model).ifPresent(parameters::add);
        if (method.getParameterCount() > parameters.size()) {
            parameters.add(Outcomes.CHOICE);
        }
        var declared = Stream.of(method.getParameterTypes()).map(export::descriptor).toList();
        if (!declared.equals(parameters.stream().map(Term::descriptor).toList())) {
            throw new UnsupportedCodeException(
                    "the parameters of %s differ from those of the action"
                            .formatted(method.getName()));
        }
        return parameters;
    }

    private Term leaf(Interpreter ofExport, Path path, Term step, Term object, Term self) {
        var state = host.stateOf(path, object);
        if (step.is(Tag.TAKEN)) {
            return HostClass.step(ofExport, path, state, path.sent, List.of());
        }
        if (!step.is(Tag.SKIPPED)) {
            return HostClass.misbehaves(path, "returns an unknown step");
        }
        return state.equals(host.split(self)) && path.sent.equals(Term.NO_SENDS)
                ? skips(ofExport, path)
                : HostClass.misbehaves(
                        path, "skips after it has assigned a field or sent a message");
    }
}
