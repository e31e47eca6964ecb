package dev.ironwright.protocols.loader.internal.lint;

import dev.ironwright.protocols.internal.FormatPatterns;
import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.internal.bytecode.OperandStack;
import dev.ironwright.protocols.loader.internal.instrument.FormatRewriter;
import dev.ironwright.protocols.loader.internal.lint.ReachableCode.LocatedInstruction;
import dev.ironwright.protocols.model.Mistake;

import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds code that reads the default locale, time zone, charset or line separator, which would
/// make a verdict depend on the machine, and let replicas diverge.
///
/// It reads bytecode, because only the resolved overload tells whether a call has a locale.
final class DefaultSettingCheck {

    private static final String LOCALE = "the default locale";
    private static final String ZONE = "the default time zone";
    private static final String CHARSET = "the default charset";
    private static final String SEPARATOR = "the system's line separator";

    private static final String WITHOUT_LOCALE = "\\((?!.*util/Locale;)";
    private static final String WITH_PATTERN = "DateTimeFormatter.ofPattern(pattern, Locale.ROOT)";

    /// @param members matches the start of `owner.name(descriptor)`, in the JDK or Guava
    /// @param replacement has `%s` for the member's name
    private record Rule(String setting, Pattern members, String replacement) {
        Rule(String setting, String members, String replacement) {
            this(setting, Pattern.compile(members), replacement);
        }
    }

    private static final List<Rule> RULES =
            List.of(
                    new Rule(
                            LOCALE,
                            "java/lang/String\\.to(Lower|Upper)Case\\(\\)",
                            "%s(Locale.ROOT)"),
                    new Rule(LOCALE, "java/util/Locale\\.getDefault", "Locale.ROOT"),
                    new Rule(
                            LOCALE,
                            "java/util/(Locale|Currency|TimeZone)\\.get(Display\\w+|Symbol)"
                                    + WITHOUT_LOCALE,
                            "%s(Locale.ROOT)"),
                    new Rule(
                            LOCALE,
                            "java/text/(?!Date)\\w+\\.get\\w*Instance" + WITHOUT_LOCALE,
                            "%s(Locale.ROOT)"),
                    new Rule(
                            LOCALE,
                            "java/text/(Date|Decimal)FormatSymbols\\.(<init>|getInstance)"
                                    + WITHOUT_LOCALE,
                            "getInstance(Locale.ROOT)"),
                    new Rule(
                            LOCALE,
                            "java/text/DecimalFormat\\.<init>\\((?!.*Symbols;)|java/util/Formatter\\.<init>",
                            "String.format(Locale.ROOT, …)"),
                    new Rule(
                            LOCALE,
                            "java/text/MessageFormat\\.(<init>"
                                    + WITHOUT_LOCALE
                                    + "|format\\(Ljava/lang/String;)",
                            "String.format(Locale.ROOT, …)"),
                    new Rule(LOCALE, "java/util/ResourceBundle\\.getBundle", "a constant"),
                    new Rule(
                            LOCALE,
                            "java/time/format/(DateTimeFormatter\\.(ofLocalized|ofPattern"
                                    + WITHOUT_LOCALE
                                    + ")|DecimalStyle\\.ofDefaultLocale)",
                            WITH_PATTERN),
                    new Rule(
                            LOCALE,
                            "java/time/format/DateTimeFormatterBuilder\\.toFormatter\\(\\)",
                            "%s(Locale.ROOT)"),
                    new Rule(
                            ZONE,
                            "java/text/(SimpleDateFormat\\.<init>|DateFormat\\.get\\w*Instance)",
                            WITH_PATTERN),
                    new Rule(
                            ZONE,
                            "java/(time/ZoneId\\.systemDefault|time/ZoneOffset\\.systemDefault|util/(Simple)?TimeZone\\.getDefault)",
                            "ZoneOffset.UTC"),
                    // Creating a Date counts, because a string concatenation prints it in that
                    // zone.
                    new Rule(
                            ZONE,
                            "java/util/(Date\\.(from|parse|UTC|to(Locale)?String|[gs]et(?!Time\\())|Calendar\\$Builder\\.<init>|GregorianCalendar\\.(from|getInstance))",
                            "Instant, with atZone(ZoneOffset.UTC)"),
                    new Rule(
                            CHARSET,
                            "java/lang/String\\.getBytes\\(\\)",
                            "%s(StandardCharsets.UTF_8)"),
                    new Rule(
                            CHARSET,
                            "java/lang/String\\.<init>\\(\\[B(II)?\\)",
                            "new String(bytes, StandardCharsets.UTF_8)"),
                    new Rule(
                            CHARSET,
                            "java/io/ByteArrayOutputStream\\.toString\\(\\)",
                            "%s(StandardCharsets.UTF_8)"),
                    new Rule(
                            CHARSET,
                            "java/nio/charset/Charset\\.defaultCharset",
                            "StandardCharsets.UTF_8"),
                    new Rule(
                            SEPARATOR,
                            "java/lang/System\\.lineSeparator|com/google/common/base/StandardSystemProperty\\.LINE_SEPARATOR",
                            "\"\\n\""),
                    new Rule(
                            SEPARATOR,
                            "java/util/Properties\\.(store|save|list)|com/google/common/(base/Throwables\\.getStackTraceAsString|io/CharSink\\.writeLines)",
                            "String.join(\"\\n\", lines)"));

    private DefaultSettingCheck() {}

    /// @param instructions the reachable instructions of the class
    static List<Mistake> findErrors(Class<?> type, List<LocatedInstruction> instructions) {
        var errors = new ArrayList<Mistake>();
        for (var use : instructions) {
            var member = use.targetMember().filter(DefaultSettingCheck::isLibraryMember);
            // A model may have an instance method `main`, which counts as reachable.
            if (member.isEmpty() || use.site().member().equals("main")) {
                continue;
            }
            errorFor(member.get(), use.site()).ifPresent(errors::add);
            if (isFormat(use.instruction())) {
                ClassFiles.parse(type).stream()
                        .flatMap(file -> file.methods().stream())
                        .filter(method -> method.methodName().equalsString(use.methodName()))
                        .flatMap(method -> patternErrors(method, use))
                        .forEach(errors::add);
            }
        }
        return errors;
    }

    /// Most instructions use the model or its API, and matching the rules against them is slow.
    private static boolean isLibraryMember(MemberRefEntry member) {
        var owner = member.owner().asInternalName();
        return owner.startsWith("java/") || owner.startsWith("com/google/common/");
    }

    private static Optional<Mistake> errorFor(MemberRefEntry member, Mistake.Site site) {
        var owner = member.owner().asInternalName();
        var name = member.name().stringValue();
        var signature = owner + "." + name + member.type().stringValue();
        return RULES.stream()
                .filter(rule -> rule.members.matcher(signature).lookingAt())
                .findFirst()
                .map(rule -> {
                    var simpleName = owner.substring(owner.lastIndexOf('/') + 1).replace('$', '.');
                    var use = name.equals("<init>") ? "new " + simpleName : simpleName + "." + name;
                    return new Mistake(
                            Mistake.Kind.IMPURE,
                            site,
                            "model code must be deterministic, but %s reads %s"
                                    .formatted(use, rule.setting),
                            "The result would differ between machines. Use "
                                    + rule.replacement.formatted(name)
                                    + " instead.");
                });
    }

    private static boolean isFormat(Instruction instruction) {
        return instruction instanceof InvokeInstruction call
                && FormatRewriter.isFormat(call.method());
    }

    /// [FormatRewriter] fixes the locale of these calls, which leaves only `%n` and `%t`.
    private static Stream<Mistake> patternErrors(MethodModel method, LocatedInstruction call) {
        return method.code().stream()
                .flatMap(code ->
                        OperandStack.uses(code, DefaultSettingCheck::isFormat).stream()
                                .filter(use -> use.line() == call.line())
                                .flatMap(use -> possiblePatterns(code, use)))
                .flatMap(pattern -> FormatPatterns.findUnportableConversion(pattern).stream())
                .map(problem ->
                        new Mistake(
                                Mistake.Kind.IMPURE,
                                call.site(),
                                "model code must be deterministic, but a format pattern depends on"
                                        + " the machine",
                                problem));
    }

    /// Returns the pattern if it is a constant, and all constants of the method if its origin is unknown.
    private static Stream<String> possiblePatterns(CodeModel code, OperandStack.Use call) {
        var source = call.operands().get(call.operands().size() - 2).source();
        return source.map(Stream::<CodeElement>of)
                .orElseGet(code::elementStream)
                .flatMap(it ->
                        it instanceof ConstantInstruction constant
                                        && constant.constantValue() instanceof String text
                                ? Stream.of(text)
                                : Stream.empty());
    }
}
