package dev.ironwright.protocols.loader;

import com.github.javaparser.JavaParser;
import com.github.javaparser.ParserConfiguration;
import com.github.javaparser.ParserConfiguration.LanguageLevel;

import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.loader.internal.instrument.CopyCallRewriter;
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

    private final Function<List<?>, ?> compiledFunction;

    private StateExpression(Function<List<?>, ?> compiledFunction) {
        this.compiledFunction = compiledFunction;
    }

    /// Compiles an expression.
    ///
    /// @param variableTypesByName the name and Java type of each available variable, in order
    /// @throws LoadException with a short explanation if the expression is invalid
    public static StateExpression compile(
            Loaded model, String expressionText, Map<String, String> variableTypesByName) {
        var parserConfiguration = new ParserConfiguration().setLanguageLevel(LanguageLevel.JAVA_25);
        if (!new JavaParser(parserConfiguration).parseExpression(expressionText).isSuccessful()) {
            throw new LoadException("This is not a complete Java expression.");
        }
        var protocolClass = model.model().type();
        var enclosingType =
                model.sources()
                        .declarationOf(protocolClass)
                        .orElseThrow(() ->
                                new LoadException(
                                        "Expressions require the model's source, which"
                                                + " is not available. Enter a field name"
                                                + " instead."));
        var files = model.sources().files();
        var extraClassPath =
                new Libraries(
                                ClassPath.codeLocationOf(protocolClass).stream().toList(),
                                Loader.classPath(model.model()))
                        .allEntries();
        var classFile =
                new ExpressionCompiler(enclosingType, files, extraClassPath)
                        .compile(expressionText, variableTypesByName);
        return new StateExpression(defineAndInstantiate(protocolClass, classFile));
    }

    /// Evaluates the expression, and propagates any exception that it throws.
    ///
    /// @param variableValues the values of the variables, in order
    public @Nullable Object valueOf(List<?> variableValues) {
        return compiledFunction.apply(variableValues);
    }

    /// Defines the compiled expression as a hidden nestmate of the protocol class, so that it
    /// can read private members, and returns an instance.
    @SuppressWarnings("unchecked")
    private static Function<List<?>, ?> defineAndInstantiate(
            Class<?> protocolClass, byte[] classFile) {
        var loader = protocolClass.getClassLoader();
        var copyCallRewriter =
                new CopyCallRewriter(name -> ClassFiles.read(loader, name), _ -> false);
        try {
            var constructor =
                    MethodHandles.privateLookupIn(protocolClass, lookupInModuleOf(protocolClass))
                            .defineHiddenClass(
                                    ExactArithmetic.in(copyCallRewriter.rewrite(classFile), loader),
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

    /// Returns a `Lookup` in the protocol class's module, which is needed to define a nestmate
    /// of that class. If this class is in a different module, obtains the `Lookup` from a
    /// small class that it generates in the protocol's class loader.
    private static synchronized MethodHandles.Lookup lookupInModuleOf(Class<?> protocolClass)
            throws ReflectiveOperationException {
        var ownLookup = MethodHandles.lookup();
        if (protocolClass.getModule().equals(ownLookup.lookupClass().getModule())) {
            return ownLookup;
        }
        var providerClassName = protocolClass.getName() + "Door__";
        Class<?> providerClass;
        try {
            providerClass = Class.forName(providerClassName, true, protocolClass.getClassLoader());
        } catch (ClassNotFoundException _) {
            providerClass =
                    MethodHandles.privateLookupIn(protocolClass, ownLookup)
                            .defineClass(lookupProviderClass(providerClassName));
        }
        return (MethodHandles.Lookup) providerClass.getMethod("lookup").invoke(null);
    }

    /// Generates a class whose static method `lookup` returns `MethodHandles.lookup()`.
    private static byte[] lookupProviderClass(String providerClassName) {
        var lookupMethodType = MethodTypeDesc.of(ConstantDescs.CD_MethodHandles_Lookup);
        return ClassFile.of()
                .build(
                        ClassDesc.of(providerClassName),
                        classBuilder ->
                                classBuilder
                                        .withFlags(ClassFile.ACC_PUBLIC)
                                        .withMethodBody(
                                                "lookup",
                                                lookupMethodType,
                                                ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC,
                                                codeBuilder ->
                                                        codeBuilder
                                                                .invokestatic(
                                                                        ConstantDescs
                                                                                .CD_MethodHandles,
                                                                        "lookup",
                                                                        lookupMethodType)
                                                                .areturn()));
    }
}
