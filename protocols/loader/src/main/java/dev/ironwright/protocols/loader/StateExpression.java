package dev.ironwright.protocols.loader;

import com.github.javaparser.JavaParser;
import com.github.javaparser.ParserConfiguration;
import com.github.javaparser.ParserConfiguration.LanguageLevel;

import dev.ironwright.protocols.loader.internal.source.ClassPath;
import dev.ironwright.protocols.loader.internal.source.Libraries;

import org.jspecify.annotations.Nullable;

import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodHandles;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// A compiled Java expression over a model's state, such as `replica0.log.size()`.
///
/// Names resolve in the scope of the protocol class. Like an action, the expression must not
/// use clocks, randomness or I/O.
public final class StateExpression {

    private final Function<List<?>, ?> code;

    private StateExpression(Function<List<?>, ?> code) {
        this.code = code;
    }

    /// Compiles an expression.
    ///
    /// @param variables the name and Java type of each available variable, in order
    /// @throws LoadException with a short explanation if the expression is invalid
    public static StateExpression compile(
            Loaded model, String text, Map<String, String> variables) {
        var configuration = new ParserConfiguration().setLanguageLevel(LanguageLevel.JAVA_25);
        if (!new JavaParser(configuration).parseExpression(text).isSuccessful()) {
            throw new LoadException("This is not a complete Java expression.");
        }
        var protocol = model.model().type();
        var enclosingType =
                model.sources()
                        .declared(protocol)
                        .orElseThrow(() ->
                                new LoadException(
                                        "Expressions require the model's source, which"
                                                + " is not available. Enter a field name"
                                                + " instead."));
        var files = model.sources().files();
        var extraClassPath =
                new Libraries(
                                ClassPath.placeOf(protocol).stream().toList(),
                                Loader.classPath(model.model()))
                        .all();
        var classFile =
                new ExpressionCompiler(enclosingType, files, extraClassPath)
                        .compile(text, variables);
        return new StateExpression(define(protocol, classFile));
    }

    /// Evaluates the expression, and propagates any exception that it throws.
    ///
    /// @param values the values of the variables, in order
    public @Nullable Object valueOf(List<?> values) {
        return code.apply(values);
    }

    /// Defines the compiled expression as a hidden nestmate of the protocol class, so that it
    /// can read private members, and returns an instance.
    @SuppressWarnings("unchecked")
    private static Function<List<?>, ?> define(Class<?> protocol, byte[] classFile) {
        try {
            var constructor =
                    MethodHandles.privateLookupIn(protocol, lookupInModuleOf(protocol))
                            .defineHiddenClass(
                                    ExactArithmetic.in(classFile, protocol.getClassLoader()),
                                    true,
                                    MethodHandles.Lookup.ClassOption.NESTMATE)
                            .lookupClass()
                            .getDeclaredConstructor();
            constructor.setAccessible(true);
            return (Function<List<?>, ?>) constructor.newInstance();
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new LoadException("The expression cannot be used here: " + e.getMessage(), e);
        }
    }

    /// Returns a `Lookup` in the protocol's module, which is needed to define a nestmate of
    /// the protocol class. If that module is not ours, obtains the `Lookup` from a small class
    /// that is generated in the protocol's class loader.
    private static synchronized MethodHandles.Lookup lookupInModuleOf(Class<?> protocol)
            throws ReflectiveOperationException {
        var ownLookup = MethodHandles.lookup();
        if (protocol.getModule().equals(ownLookup.lookupClass().getModule())) {
            return ownLookup;
        }
        var name = protocol.getName() + "Door__";
        Class<?> provider;
        try {
            provider = Class.forName(name, true, protocol.getClassLoader());
        } catch (ClassNotFoundException _) {
            provider =
                    MethodHandles.privateLookupIn(protocol, ownLookup)
                            .defineClass(lookupProviderClass(name));
        }
        return (MethodHandles.Lookup) provider.getMethod("lookup").invoke(null);
    }

    /// Generates a class whose static method `lookup` returns `MethodHandles.lookup()`.
    private static byte[] lookupProviderClass(String name) {
        var type = MethodTypeDesc.of(ConstantDescs.CD_MethodHandles_Lookup);
        return ClassFile.of()
                .build(
                        ClassDesc.of(name),
                        provider ->
                                provider.withFlags(ClassFile.ACC_PUBLIC)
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
