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
    public record Suite(String model, List<Finding> findings, Duration time) {

        public Suite {
            findings = List.copyOf(findings);
        }
    }

    private JUnitXml() {}

    public static String of(String model, List<Finding> findings, Duration time) {
        return of(List.of(new Suite(model, findings, time)));
    }

    public static String of(List<Suite> suites) {
        var text = new StringWriter();
        try {
            var xml = XMLOutputFactory.newFactory().createXMLStreamWriter(text);
            xml.writeStartDocument("UTF-8", "1.0");
            xml.writeCharacters("\n");
            xml.writeStartElement("testsuites");
            for (var suite : suites) {
                write(suite, xml);
            }
            xml.writeEndElement();
            xml.writeEndDocument();
        } catch (XMLStreamException e) {
            throw new IllegalStateException("cannot format the JUnit XML report", e);
        }
        return text.toString();
    }

    private static void write(Suite suite, XMLStreamWriter xml) throws XMLStreamException {
        var findings = suite.findings();
        xml.writeStartElement("testsuite");
        xml.writeAttribute("name", sanitize(suite.model()));
        xml.writeAttribute("tests", "" + findings.size());
        xml.writeAttribute("failures", count(findings, Finding.Outcome.FAILS));
        xml.writeAttribute("errors", count(findings, Finding.Outcome.ERROR));
        xml.writeAttribute("skipped", count(findings, Finding.Outcome.UNDECIDED));
        xml.writeAttribute(
                "time", String.format(Locale.ROOT, "%.3f", suite.time().toMillis() / 1e3));
        for (var finding : findings) {
            write(suite.model(), finding, xml);
        }
        xml.writeCharacters("\n");
        xml.writeEndElement();
    }

    private static String count(List<Finding> findings, Finding.Outcome outcome) {
        return "" + findings.stream().filter(each -> each.outcome() == outcome).count();
    }

    private static void write(String model, Finding finding, XMLStreamWriter xml)
            throws XMLStreamException {
        xml.writeCharacters("\n  ");
        xml.writeStartElement("testcase");
        xml.writeAttribute("classname", sanitize(model));
        xml.writeAttribute("name", sanitize(finding.name()));
        switch (finding.outcome()) {
            case HOLDS -> {}
            case FAILS -> writeFailure("failure", finding, xml);
            case ERROR -> writeFailure("error", finding, xml);
            case UNDECIDED -> {
                xml.writeStartElement("skipped");
                xml.writeCharacters(sanitize(finding.message()));
                xml.writeEndElement();
            }
        }
        xml.writeEndElement();
    }

    private static void writeFailure(String element, Finding finding, XMLStreamWriter xml)
            throws XMLStreamException {
        xml.writeStartElement(element);
        xml.writeAttribute("message", sanitize(finding.message()));
        xml.writeCharacters(sanitize(String.join("\n", finding.detail())));
        xml.writeEndElement();
    }

    /// Replaces each character that XML forbids, even when escaped, with U+FFFD.
    private static String sanitize(String text) {
        return text.codePoints()
                .map(each -> isXmlCharacter(each) ? each : 0xfffd)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    private static boolean isXmlCharacter(int character) {
        return character == '\t'
                || character == '\n'
                || character == '\r'
                || (character >= ' ' && character < Character.MIN_SURROGATE)
                || (character > Character.MAX_SURROGATE && character < 0xfffe)
                || character > 0xffff;
    }
}
