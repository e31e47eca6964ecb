package dev.ironwright.launcher.build;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/// A platform that `package --for` can build an archive for.
enum PackageTarget {
    WINDOWS("Windows", "amd64", "win"),
    MAC("Mac OS X", "aarch64", "mac-aarch64"),
    MAC_INTEL("Mac OS X", "x86_64", "mac"),
    LINUX("Linux", "amd64", "linux"),
    LINUX_ARM("Linux", "aarch64", "linux-aarch64");

    /// The values of `os.name` and `os.arch` there.
    final String osName;

    final String architecture;

    final String javaFxClassifier;

    PackageTarget(String osName, String architecture, String javaFxClassifier) {
        this.osName = osName;
        this.architecture = architecture;
        this.javaFxClassifier = javaFxClassifier;
    }

    /// Returns the platforms that the arguments of `package` name, which may be none.
    ///
    /// @throws IllegalArgumentException if the arguments are invalid
    static Set<PackageTarget> parse(List<String> arguments) {
        var targets = EnumSet.noneOf(PackageTarget.class);
        if (arguments.isEmpty()) {
            return targets;
        }
        // cmd.exe splits arguments at these characters, so every system does.
        var words = List.of(String.join(" ", arguments).split("[ ,=]+", -1));
        if (!words.getFirst().equals("--for")) {
            throw new IllegalArgumentException("Unknown option: " + arguments.getFirst());
        }
        words.stream()
                .filter(it -> !it.isEmpty() && !it.equals("--for"))
                .map(PackageTarget::named)
                .forEach(targets::add);
        if (targets.isEmpty()) {
            throw new IllegalArgumentException("--for requires a platform.");
        }
        return targets;
    }

    private static PackageTarget named(String name) {
        return Arrays.stream(values())
                .filter(it -> it.optionValue().equalsIgnoreCase(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("Unknown platform: " + name));
    }

    static String allNames() {
        return Arrays.stream(values())
                .map(PackageTarget::optionValue)
                .collect(Collectors.joining(", "));
    }

    private String optionValue() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
