package dev.ironwright.explorer.ids;

import static java.lang.constant.ConstantDescs.CD_Class;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_long;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.INIT_NAME;

import com.google.common.primitives.Primitives;

import dev.ironwright.explorer.ids.FastValueHasher.RecordComponentCache;
import dev.ironwright.protocols.internal.bytecode.StoredHashFields;
import dev.ironwright.protocols.model.Records;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/// Generates the [RecordHasher] of a record class, in that class's package.
final class RecordHasherGenerator {
    private static final ClassDesc SUPERCLASS = describe(RecordHasher.class);
    private static final ClassDesc HASHER = describe(FastValueHasher.class);
    private static final ClassDesc CACHE = describe(RecordComponentCache.class);

    /// Makes the names unique, because threads may generate a hasher for one class at once.
    private static final AtomicInteger CLASS_COUNT = new AtomicInteger();

    private final Class<?> recordClass;
    private final ClassDesc recordType;
    private final List<RecordComponent> components;

    RecordHasherGenerator(Class<?> recordClass) {
        this.recordClass = recordClass;
        recordType = describe(recordClass);
        components = Records.components(recordClass);
    }

    private static ClassDesc describe(Class<?> type) {
        return ClassDesc.ofDescriptor(type.descriptorString());
    }

    /// Returns the hasher, or empty if the record's package is closed or cannot see the checker.
    Optional<RecordHasher> generate() {
        var name = ClassDesc.of(recordClass.getName() + "$$Hasher" + CLASS_COUNT.incrementAndGet());
        var classFile = ClassFile.of().build(name, this::writeClass);
        try {
            var type =
                    MethodHandles.privateLookupIn(recordClass, MethodHandles.lookup())
                            .defineClass(classFile);
            return type.getConstructor(Class.class).newInstance(recordClass)
                            instanceof RecordHasher hasher
                    ? Optional.of(hasher)
                    : Optional.empty();
        } catch (ReflectiveOperationException | LinkageError | SecurityException _) {
            return Optional.empty();
        }
    }

    private void writeClass(ClassBuilder out) {
        int flags = ClassFile.ACC_PUBLIC;
        out.withFlags(flags | ClassFile.ACC_FINAL | ClassFile.ACC_SYNTHETIC)
                .withSuperclass(SUPERCLASS);
        var constructorType = MethodTypeDesc.of(CD_void, CD_Class);
        out.withMethodBody(
                INIT_NAME,
                constructorType,
                flags,
                body ->
                        body.aload(0)
                                .aload(1)
                                .invokespecial(SUPERCLASS, INIT_NAME, constructorType)
                                .return_());
        out.withMethodBody(
                "hashComponents",
                MethodTypeDesc.of(CD_long, CD_Object, HASHER, CACHE, CD_long),
                flags,
                this::writeHashComponents);
        out.withMethodBody(
                "componentValue",
                MethodTypeDesc.of(CD_Object, CD_Object, CD_int),
                flags,
                this::writeComponentValue);
        if (Stream.of(recordClass.getDeclaredFields()).anyMatch(StoredHashFields::includes)) {
            out.withMethodBody(
                    "storedHash",
                    MethodTypeDesc.of(CD_long, CD_Object, CD_Object),
                    flags,
                    this::writeStoredHash);
            out.withMethodBody(
                    "storeHash",
                    MethodTypeDesc.of(CD_void, CD_Object, CD_Object, CD_long),
                    flags,
                    this::writeStoreHash);
        }
    }

    private CodeBuilder loadRecord(CodeBuilder out) {
        return out.aload(1).checkcast(recordType);
    }

    private CodeBuilder read(CodeBuilder out, RecordComponent component) {
        return loadRecord(out)
                .invokevirtual(
                        recordType,
                        component.getName(),
                        MethodTypeDesc.of(describe(component.getType())));
    }

    private CodeBuilder readBoxed(CodeBuilder out, RecordComponent component) {
        var type = component.getType();
        var box = describe(Primitives.wrap(type));
        read(out, component);
        return type.isPrimitive()
                ? out.invokestatic(box, "valueOf", MethodTypeDesc.of(box, describe(type)))
                : out;
    }

    private void writeHashComponents(CodeBuilder out) {
        int hash = out.parameterSlot(3);
        for (int i = 0; i < components.size(); i++) {
            var component = components.get(i);
            out.aload(0).lload(hash);
            if (component.getType() == int.class || component.getType() == boolean.class) {
                read(out, component);
                out.invokevirtual(
                        SUPERCLASS,
                        "plus",
                        MethodTypeDesc.of(CD_long, CD_long, describe(component.getType())));
            } else {
                readBoxed(out, component).loadConstant(i).aload(2).aload(3);
                out.invokevirtual(
                        SUPERCLASS,
                        "plus",
                        MethodTypeDesc.of(CD_long, CD_long, CD_Object, CD_int, HASHER, CACHE));
            }
            out.lstore(hash);
        }
        out.lload(hash).lreturn();
    }

    private void writeComponentValue(CodeBuilder out) {
        for (int i = 0; i < components.size(); i++) {
            var next = out.newLabel();
            out.iload(2).loadConstant(i).if_icmpne(next);
            readBoxed(out, components.get(i)).areturn().labelBinding(next);
        }
        out.aconst_null().areturn();
    }

    private void writeStoredHash(CodeBuilder out) {
        var unknown = out.newLabel();
        loadRecord(out)
                .getfield(recordType, StoredHashFields.EQUIVALENCE, CD_Object)
                .aload(2)
                .if_acmpne(unknown);
        loadRecord(out).getfield(recordType, StoredHashFields.HASH, CD_long).lreturn();
        out.labelBinding(unknown).lconst_0().lreturn();
    }

    private void writeStoreHash(CodeBuilder out) {
        loadRecord(out).lload(3).putfield(recordType, StoredHashFields.HASH, CD_long);
        loadRecord(out)
                .aload(2)
                .putfield(recordType, StoredHashFields.EQUIVALENCE, CD_Object)
                .return_();
    }
}
