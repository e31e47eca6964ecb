package dev.ironwright.launcher.ci;

import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/// Formats check results as JUnit XML, with a suite per model and a test per claim. The format
/// has no official schema, so this follows Jenkins' `junit-4.xsd`.
public final class JUnitXml {

    /// The results for one model, reported as one test suite.
    public record Suite(String modelName, List<CiFinding> findings, Duration elapsedTime) {

        public Suite {
            findings = List.copyOf(findings);
        }
    }

    private JUnitXml() {}

    public static String toXml(String modelName, List<CiFinding> findings, Duration elapsedTime) {
        return toXml(List.of(new Suite(modelName, findings, elapsedTime)));
    }

    public static String toXml(List<Suite> suites) {
        var xmlText = new StringWriter();
        try {
            var xmlWriter = XMLOutputFactory.newFactory().createXMLStreamWriter(xmlText);
            xmlWriter.writeStartDocument("UTF-8", "1.0");
            xmlWriter.writeCharacters("\n");
            xmlWriter.writeStartElement("testsuites");
            for (var suite : suites) {
                writeSuite(suite, xmlWriter);
            }
            xmlWriter.writeEndElement();
            xmlWriter.writeEndDocument();
        } catch (XMLStreamException e) {
            throw new IllegalStateException("cannot format the JUnit XML report", e);
        }
        return xmlText.toString();
    }

    private static void writeSuite(Suite suite, XMLStreamWriter xmlWriter)
            throws XMLStreamException {
        var findings = suite.findings();
        xmlWriter.writeStartElement("testsuite");
        xmlWriter.writeAttribute("name", sanitize(suite.modelName()));
        xmlWriter.writeAttribute("tests", "" + findings.size());
        xmlWriter.writeAttribute("failures", countWithOutcome(findings, CiFinding.Outcome.FAILS));
        xmlWriter.writeAttribute("errors", countWithOutcome(findings, CiFinding.Outcome.ERROR));
        xmlWriter.writeAttribute(
                "skipped", countWithOutcome(findings, CiFinding.Outcome.UNDECIDED));
        xmlWriter.writeAttribute(
                "time", String.format(Locale.ROOT, "%.3f", suite.elapsedTime().toMillis() / 1e3));
        for (var finding : findings) {
            writeTestCase(suite.modelName(), finding, xmlWriter);
        }
        xmlWriter.writeCharacters("\n");
        xmlWriter.writeEndElement();
    }

    private static String countWithOutcome(List<CiFinding> findings, CiFinding.Outcome outcome) {
        return "" + findings.stream().filter(finding -> finding.outcome() == outcome).count();
    }

    private static void writeTestCase(
            String modelName, CiFinding finding, XMLStreamWriter xmlWriter)
            throws XMLStreamException {
        xmlWriter.writeCharacters("\n  ");
        xmlWriter.writeStartElement("testcase");
        xmlWriter.writeAttribute("classname", sanitize(modelName));
        xmlWriter.writeAttribute("name", sanitize(finding.name()));
        switch (finding.outcome()) {
            case HOLDS -> {
                if (!finding.message().isEmpty()) {
                    writeMessage("system-out", finding, xmlWriter);
                }
            }
            case FAILS -> writeFailure("failure", finding, xmlWriter);
            case ERROR -> writeFailure("error", finding, xmlWriter);
            case UNDECIDED -> writeMessage("skipped", finding, xmlWriter);
        }
        xmlWriter.writeEndElement();
    }

    private static void writeMessage(
            String elementName, CiFinding finding, XMLStreamWriter xmlWriter)
            throws XMLStreamException {
        xmlWriter.writeStartElement(elementName);
        xmlWriter.writeCharacters(sanitize(finding.message()));
        xmlWriter.writeEndElement();
    }

    private static void writeFailure(
            String elementName, CiFinding finding, XMLStreamWriter xmlWriter)
            throws XMLStreamException {
        xmlWriter.writeStartElement(elementName);
        xmlWriter.writeAttribute("message", sanitize(finding.message()));
        xmlWriter.writeCharacters(sanitize(String.join("\n", finding.counterexampleLines())));
        xmlWriter.writeEndElement();
    }

    /// Replaces each character that XML forbids, even when escaped, with U+FFFD.
    private static String sanitize(String text) {
        return text.codePoints()
                .map(codePoint -> isXmlCharacter(codePoint) ? codePoint : 0xfffd)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    private static boolean isXmlCharacter(int codePoint) {
        return codePoint == '\t'
                || codePoint == '\n'
                || codePoint == '\r'
                || (codePoint >= ' ' && codePoint < Character.MIN_SURROGATE)
                || (codePoint > Character.MAX_SURROGATE && codePoint < 0xfffe)
                || codePoint > 0xffff;
    }
}
