package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.internal.io.TextDigest;
import dev.ironwright.runtime.internal.machine.Fields;
import dev.ironwright.runtime.internal.machine.MachineLoader;
import dev.ironwright.runtime.internal.schema.IdentityKeys;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/// The versioned code digest, which hashes the model and the state machine separately. A
/// declaration that two models are compatible thus holds for every machine and package.
///
/// It ignores nothing for the sake of an earlier release. If its definition changes, increase
/// [#VERSION]: a stored digest of another version then counts as absent.
///
/// @param machine also covers the export's package, and the types of a typed service
public record CodeDigest(String model, String machine) {
    private static final String VERSION = "2";
    private static final ClassValue<CodeDigest> DIGESTS = Fields.cachedByClass(CodeDigest::compute);

    /// Returns the digest of some code, unless that overrides [HostCode#codeDigest].
    public static Optional<CodeDigest> of(HostCode code) {
        return code.codeDigest().equals(ReleasedDigest.of(code.getClass()))
                ? Optional.of(DIGESTS.get(code.getClass()))
                : Optional.empty();
    }

    /// Returns the digest of a generated server class.
    public static CodeDigest of(Class<?> serverClass) {
        return DIGESTS.get(serverClass);
    }

    /// Returns the digest in the properties of a data directory or a backup, if there is one.
    static Optional<CodeDigest> in(Map<String, String> properties) {
        var words = List.of(properties.getOrDefault(IdentityKeys.CODE_PARTS, "").split(" ", -1));
        // An earlier release keeps the line even if it replaces the released digest.
        boolean isValid =
                words.size() == 4
                        && words.get(0).equals(VERSION)
                        && words.get(1).equals(properties.get(IdentityKeys.CODE_DIGEST));
        return isValid ? Optional.of(new CodeDigest(words.get(2), words.get(3))) : Optional.empty();
    }

    /// Returns whether the properties of a directory name the model of some code.
    public static boolean hasSameModel(Map<String, String> properties, HostCode code) {
        var model = of(code).map(CodeDigest::model);
        return model.isPresent() && model.equals(in(properties).map(CodeDigest::model));
    }

    /// Adds this digest to properties that have the [ReleasedDigest] of the same code.
    public void addTo(Map<String, String> properties) {
        var released = Objects.requireNonNull(properties.get(IdentityKeys.CODE_DIGEST));
        properties.put(
                IdentityKeys.CODE_PARTS, String.join(" ", VERSION, released, model, machine));
    }

    /// Returns whether this code behaves like the code with an earlier digest.
    ///
    /// @param declarations the [HostCode#compatibleCodeDigests] of this code
    boolean behavesLike(CodeDigest earlier, Map<String, String> declarations) {
        return machine.equals(earlier.machine)
                && (model.equals(earlier.model) || model.equals(declarations.get(earlier.model)));
    }

    /// Returns a sentence that names the part that differs, or nothing if both do.
    String describeChangeFrom(CodeDigest earlier) {
        if (machine.equals(earlier.machine)) {
            return "Only the model has changed (its digest is %s, was %s)."
                    .formatted(model, earlier.model);
        }
        return model.equals(earlier.model)
                ? "Only the state machine or the package has changed."
                : "";
    }

    private static CodeDigest compute(Class<?> serverClass) {
        var binding = MachineLoader.bindingOf(serverClass);
        var roots = binding.map(it -> it.classes()).orElse(List.of());
        var code = CodeDescription.of(serverClass, roots, CodeDescription.Omissions.NONE);
        var packagePath = CodeDescription.packagePathOf(serverClass);
        var model =
                code.modelLines().stream()
                        .map(it -> CodeDescription.withoutPackage(it, packagePath))
                        .sorted()
                        .collect(Collectors.joining("\n"));
        var machine = new ArrayList<>(code.machineLines());
        machine.add(packagePath);
        binding.ifPresent(it -> machine.add(it.fingerprint()));
        return new CodeDigest(TextDigest.of(model), TextDigest.of(String.join("\n", machine)));
    }
}
