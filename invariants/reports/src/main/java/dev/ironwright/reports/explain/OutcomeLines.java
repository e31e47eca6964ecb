package dev.ironwright.reports.explain;

import dev.ironwright.invariants.reading.ModelCopyLoader;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.loader.internal.instrument.ObjectCopier;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.flow.SourceLine;

import org.jspecify.annotations.Nullable;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the line at which a step builds its outcome, which identifies the branch that it takes.
///
/// It runs the step in a copy of the model that records nothing else, so unlike [Provenance] it is
/// fast enough for every step of a search. It needs no sources. This class is thread-safe.
public final class OutcomeLines {
    private static final ScopedValue<OutcomeLines> CURRENT = ScopedValue.newInstance();

    private record Copy(ModelCopy model, ObjectCopier copier) {}

    private final Optional<Copy> copy;
    private @Nullable SourceLine latestLine;

    public OutcomeLines(Model model) {
        copy = copyOf(model);
    }

    private static Optional<Copy> copyOf(Model model) {
        var classNames = Stream.of(model.type().getNestMembers()).map(Class::getName).toList();
        try {
            var copy = new ModelCopy(model, new LineLoader(model.type()), classNames);
            return Optional.of(new Copy(copy, copy.newCopier()));
        } catch (ReflectiveOperationException | RuntimeException | LinkageError _) {
            return Optional.empty();
        }
    }

    /// Returns the line of a step, or empty if the model or the step's values cannot be copied.
    public synchronized Optional<SourceLine> of(StepInputs step) {
        if (copy.isEmpty()) {
            return Optional.empty();
        }
        var copier = copy.get().copier();
        try {
            var copied =
                    new StepInputs(
                            (Action<?>) copier.copyNonNull(step.action()),
                            copier.copyNonNull(step.state()),
                            copier.copyNonNull(step.input()),
                            copy.get().model().adapt(step.local()));
            latestLine = null;
            var _ = ScopedValue.where(CURRENT, this).call(copied::evaluate);
            return Optional.ofNullable(latestLine);
        } catch (ReflectiveOperationException
                | RuntimeException
                | LinkageError
                | AssertionError _) {
            return Optional.empty();
        }
    }

    /// Records that an outcome was built. Only the copy of the model calls this method.
    public static void built(String fileName, int line) {
        if (CURRENT.isBound()) {
            CURRENT.get().latestLine = new SourceLine(fileName, line);
        }
    }

    private static final class LineLoader extends ModelCopyLoader {
        LineLoader(Class<?> modelClass) {
            super("lines", modelClass, OutcomeLines.class);
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            var original = getParent().loadClass(name);
            return getParent().equals(original.getClassLoader())
                    ? super.loadClass(name, resolve)
                    : original;
        }

        @Override
        protected byte[] instrument(String className, byte[] bytes) {
            var type = classFile.parse(bytes);
            var fileName =
                    type.findAttribute(Attributes.sourceFile())
                            .map(it -> it.sourceFile().stringValue());
            if (fileName.isEmpty()) {
                return bytes;
            }
            var recorder = CodeTransform.ofStateful(() -> new LineRecorder(fileName.get()));
            return classFile.transformClass(
                    type, ClassTransform.transformingMethodBodies(recorder));
        }
    }

    /// Inserts a call of [#built] after each call that builds an outcome.
    private static final class LineRecorder implements CodeTransform {
        private static final ClassDesc CALLBACK = ClassDesc.of(OutcomeLines.class.getName());
        private static final MethodTypeDesc CALLBACK_TYPE =
                MethodTypeDesc.of(
                        ConstantDescs.CD_void, ConstantDescs.CD_String, ConstantDescs.CD_int);
        private static final ClassDesc MOVE = ClassDesc.of(Outcome.Move.class.getName());
        private static final ClassDesc OUTCOME = ClassDesc.of(Outcome.class.getName());

        private final String fileName;
        private int line;

        /// The line on which the current chain, such as `to(…).send(…)`, begins; 0 outside of one.
        private int chainLine;

        LineRecorder(String fileName) {
            this.fileName = fileName;
        }

        @Override
        public void accept(CodeBuilder out, CodeElement element) {
            out.with(element);
            switch (element) {
                case LineNumber it -> line = it.line();
                case StoreInstruction _, ReturnInstruction _ -> chainLine = 0;
                case InvokeInstruction call when startsOutcome(call) -> record(out, line);
                case InvokeInstruction call when extendsMove(call) ->
                        record(out, chainLine > 0 ? chainLine : line);
                default -> {}
            }
        }

        private static boolean startsOutcome(InvokeInstruction call) {
            var result = call.typeSymbol().returnType();
            return call.name().equalsString("to") && result.equals(MOVE)
                    || call.name().equalsString("stay") && result.equals(OUTCOME);
        }

        private static boolean extendsMove(InvokeInstruction call) {
            return call.owner().asSymbol().equals(MOVE)
                    && (call.typeSymbol().returnType().equals(MOVE)
                            || call.name().equalsString(ConstantDescs.INIT_NAME));
        }

        private void record(CodeBuilder out, int recordedLine) {
            chainLine = recordedLine;
            if (recordedLine > 0) {
                out.loadConstant(fileName)
                        .loadConstant(recordedLine)
                        .invokestatic(CALLBACK, "built", CALLBACK_TYPE);
            }
        }
    }
}
