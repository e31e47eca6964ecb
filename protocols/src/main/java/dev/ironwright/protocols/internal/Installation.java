package dev.ironwright.protocols.internal;

import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// The files of an installed package or a built checkout.
///
/// @param app the folder with `ironwright.jar` and `lib`
public record Installation(Path app) {

    /// Returns the installation that this process runs from. There is none if Ironwright is used as
    /// a library.
    public static Optional<Installation> current() {
        var source = Installation.class.getProtectionDomain().getCodeSource();
        if (source == null || !source.getLocation().getProtocol().equals("file")) {
            return Optional.empty();
        }
        try {
            return Optional.of(Path.of(source.getLocation().toURI()).resolve("../..").normalize())
                    .filter(app -> Files.isRegularFile(app.resolve("ironwright.jar")))
                    .map(Installation::new);
        } catch (URISyntaxException _) {
            return Optional.empty();
        }
    }

    /// Returns whether this is a package. In a checkout, the program is in `launcher/target`.
    public boolean isPackage() {
        return app.endsWith("app");
    }

    /// Returns the root folder, which contains `course` and `docs`.
    public Path home() {
        return app.resolve(isPackage() ? ".." : "../../..").normalize();
    }
}
