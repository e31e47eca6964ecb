package dev.ironwright.protocols.internal;

import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// The files of an installed package or a built checkout.
///
/// @param appFolder the folder with `ironwright.jar` and `lib`
public record Installation(Path appFolder) {

    /// Returns the installation that this process runs from. There is none if Ironwright is used as
    /// a library.
    public static Optional<Installation> current() {
        var codeSource = Installation.class.getProtectionDomain().getCodeSource();
        if (codeSource == null || !codeSource.getLocation().getProtocol().equals("file")) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                            Path.of(codeSource.getLocation().toURI()).resolve("../..").normalize())
                    .filter(appFolder -> Files.isRegularFile(appFolder.resolve("ironwright.jar")))
                    .map(Installation::new);
        } catch (URISyntaxException _) {
            return Optional.empty();
        }
    }

    /// Returns whether this is a package. In a checkout, the program is in `launcher/target`.
    public boolean isInstalledPackage() {
        return appFolder.endsWith("app");
    }

    /// Returns the root folder, which contains `course` and `docs`.
    public Path homeFolder() {
        return appFolder.resolve(isInstalledPackage() ? ".." : "../../..").normalize();
    }
}
