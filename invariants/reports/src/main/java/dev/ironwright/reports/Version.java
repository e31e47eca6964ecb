package dev.ironwright.reports;

import java.io.IOException;
import java.util.jar.Attributes;
import java.util.jar.Manifest;

/// The version of Ironwright and the commit from which it was built.
public final class Version {

    /// The version of the program, its packages and its Maven artifacts.
    public static final String NUMBER = "0.6.0";

    private Version() {}

    /// Returns the version number, and the commit that it was built from if that is known.
    public static String describeWithCommit() {
        // The first jar on the class path is the one that the build has made.
        try (var manifestStream = ClassLoader.getSystemResourceAsStream("META-INF/MANIFEST.MF")) {
            var commitId =
                    manifestStream == null
                            ? null
                            : new Manifest(manifestStream)
                                    .getMainAttributes()
                                    .getValue(Attributes.Name.IMPLEMENTATION_VERSION);
            return commitId == null || commitId.isEmpty() ? NUMBER : NUMBER + " (" + commitId + ")";
        } catch (IOException _) {
            return NUMBER;
        }
    }
}
