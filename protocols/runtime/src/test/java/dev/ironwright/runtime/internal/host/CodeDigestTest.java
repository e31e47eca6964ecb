package dev.ironwright.runtime.internal.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

class CodeDigestTest {
    private static final CodeDigest DIGEST = new CodeDigest("model1", "machine1");

    private static Map<String, String> storedProperties() {
        var properties = new HashMap<>(Map.of("code", "released1"));
        DIGEST.addTo(properties);
        return properties;
    }

    @Test
    void versionAndPartsAreStoredUnderAKeyThatEarlierReleasesAccept() {
        var properties = storedProperties();
        assertEquals("2 released1 model1 machine1", properties.get("upgrade code parts"));
        assertEquals(Optional.of(DIGEST), CodeDigest.in(properties));
    }

    @Test
    void partsOfOtherCodeOrOfAnotherVersionCountAsAbsent() {
        var afterEarlierRelease = storedProperties();
        afterEarlierRelease.put("code", "released2");
        assertEquals(Optional.empty(), CodeDigest.in(afterEarlierRelease));

        var ofLaterRelease = storedProperties();
        ofLaterRelease.put("upgrade code parts", "3 released1 model1 machine1");
        assertEquals(Optional.empty(), CodeDigest.in(ofLaterRelease));
        assertEquals(Optional.empty(), CodeDigest.in(Map.of("code", "released1")));
    }

    @Test
    void compatibleModelNeedsTheSameMachine() {
        var declarations = Map.of("model1", "model2");
        assertTrue(new CodeDigest("model2", "machine1").behavesLike(DIGEST, declarations));
        assertFalse(new CodeDigest("model2", "machine2").behavesLike(DIGEST, declarations));
        assertFalse(new CodeDigest("model3", "machine1").behavesLike(DIGEST, declarations));
        assertFalse(new CodeDigest("model1", "machine2").behavesLike(DIGEST, declarations));
    }
}
