package dev.ironwright.protocols.loader;

import com.github.javaparser.JavaParser;
import com.github.javaparser.ParserConfiguration;
import com.github.javaparser.ParserConfiguration.LanguageLevel;

import org.jspecify.annotations.Nullable;

import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodHandles;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// A Java expression over values of a model, such as `replica0.log.size()`.
///
/// It is compiled as if it stood in the class of the protocol: names mean what they mean in an action,
/// and what an action must not use, such as a clock, it must not use either.
public final class StateExpression {

    private final Function<List<?>, ?> code;

    private StateExpression(Function<List<?>, ?> code) {
        this.code = code;
    }

    /// Compiles an expression.
    ///
    /// @param variables the values that it may name, in their order, each with its type as Java writes it
    /// @throws LoadException that says in a line or two what is wrong with the expression
    public static StateExpression compile(
            Loaded model, String text, Map<String, String> variables) {
        var configuration = new ParserConfiguration().setLanguageLevel(LanguageLevel.JAVA_25);
        if (!new JavaParser(configuration).parseExpression(text).isSuccessful()) {
            throw new LoadException("This is no whole Java expression.");
        }
        var protocol = model.model().type();
        var home =
                model.sources()
                        .declared(protocol)
                        .orElseThrow(() ->
                                new LoadException(
                                        "The model came without its source: only fields can be"
                                                + " shown."));
        var files = model.sources().files();
        var besides =
                new Libraries(
                                ClassPath.placeOf(protocol).stream().toList(),
                                Loader.classPath(model.model()))
                        .all();
        var classFile = new ExpressionCompiler(home, files, besides).compile(text, variables);
        return new StateExpression(define(protocol, classFile));
    }

    /// Its value, which may be null; throws what the expression throws.
    ///
    /// @param values of the variables, in their order
    public @Nullable Object valueOf(List<?> values) {
        return code.apply(values);
    }

    /// The protocol's class takes it in as one of its own, which may read what is private there.
    @SuppressWarnings("unchecked")
    private static Function<List<?>, ?> define(Class<?> protocol, byte[] classFile) {
        try {
            var constructor =
                    MethodHandles.privateLookupIn(protocol, inModuleOf(protocol))
                            .defineHiddenClass(
                                    ExactArithmetic.in(classFile, protocol.getClassLoader()),
                                    true,
                                    MethodHandles.Lookup.ClassOption.NESTMATE)
                            .lookupClass()
                            .getDeclaredConstructor();
            constructor.setAccessible(true);
            return (Function<List<?>, ?>) constructor.newInstance();
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new LoadException("The expression cannot be used here: " + e, e);
        }
    }

    /// A class takes in others from its own module alone, and each class loader has one. So a small class
    /// there has to ask.
    private static synchronized MethodHandles.Lookup inModuleOf(Class<?> protocol)
            throws ReflectiveOperationException {
        var own = MethodHandles.lookup();
        if (protocol.getModule().equals(own.lookupClass().getModule())) {
            return own;
        }
        var name = protocol.getName() + "Door__";
        Class<?> door;
        try {
            door = Class.forName(name, true, protocol.getClassLoader());
        } catch (ClassNotFoundException _) {
            door = MethodHandles.privateLookupIn(protocol, own).defineClass(door(name));
        }
        return (MethodHandles.Lookup) door.getMethod("lookup").invoke(null);
    }

    /// `public class … { public static Lookup lookup() { return MethodHandles.lookup(); } }`
    private static byte[] door(String name) {
        var type = MethodTypeDesc.of(ConstantDescs.CD_MethodHandles_Lookup);
        return ClassFile.of()
                .build(
                        ClassDesc.of(name),
                        door ->
                                door.withFlags(ClassFile.ACC_PUBLIC)
                                        .withMethodBody(
                                                "lookup",
                                                type,
                                                ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC,
                                                code ->
                                                        code.invokestatic(
                                                                        ConstantDescs
                                                                                .CD_MethodHandles,
                                                                        "lookup",
                                                                        type)
                                                                .areturn()));
    }
}
