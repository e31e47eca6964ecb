package dev.ironwright.protocols.loader.internal.source;

import com.github.javaparser.JavaParser;
import com.github.javaparser.ParserConfiguration;
import com.github.javaparser.ParserConfiguration.LanguageLevel;
import com.github.javaparser.Problem;
import com.github.javaparser.TokenRange;
import com.github.javaparser.ast.CompilationUnit;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.FieldDeclaration;
import com.github.javaparser.ast.body.TypeDeclaration;
import com.github.javaparser.ast.nodeTypes.NodeWithName;
import com.github.javaparser.ast.nodeTypes.NodeWithSimpleName;
import com.github.javaparser.printer.DefaultPrettyPrinter;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.util.concurrent.Uninterruptibles;

import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.Mistake;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// A Java file and its syntax tree, which may be incomplete after a parse error.
///
/// @param nodes all nodes in preorder. Each load scans them many times, and walking the tree is
///     much slower than reading a list.
public record ParsedFile(
        SourceFile file,
        CompilationUnit compilationUnit,
        List<Node> nodes,
        List<Problem> parseProblems) {

    /// The latest version of each file, because an edit or variant leaves most of them unchanged.
    /// The trees are never modified. A model with more files than fit would evict its own.
    private static final Cache<String, ParsedFile> PARSE_CACHE =
            CacheBuilder.newBuilder().maximumSize(256).softValues().build();

    public static ParsedFile of(SourceFile file) {
        var cachedFile = PARSE_CACHE.getIfPresent(file.name());
        if (cachedFile != null && cachedFile.file.equals(file)) {
            return cachedFile;
        }
        var parsedFile = parse(file);
        PARSE_CACHE.put(file.name(), parsedFile);
        return parsedFile;
    }

    /// Runs a task while another thread parses these files into the cache. A failure of that
    /// thread is ignored, because [#of] then parses the file again.
    public static <T> T parseDuring(List<SourceFile> files, Supplier<T> task) {
        var parsingTask = new FutureTask<>(() -> files.stream().map(ParsedFile::of).toList());
        var parserThread = Thread.ofPlatform().daemon().name("parsing").start(parsingTask);
        try {
            return task.get();
        } finally {
            Uninterruptibles.joinUninterruptibly(parserThread);
        }
    }

    private static ParsedFile parse(SourceFile file) {
        var configuration =
                new ParserConfiguration()
                        .setLanguageLevel(LanguageLevel.JAVA_25)
                        .setAttributeComments(false);
        var parseResult = new JavaParser(configuration).parse(file.text());
        var compilationUnit = parseResult.getResult().orElseGet(CompilationUnit::new);
        // A tree would otherwise create its printer lazily, which is not thread-safe.
        compilationUnit.printer(new DefaultPrettyPrinter());
        return new ParsedFile(
                file,
                compilationUnit,
                compilationUnit.stream().toList(),
                parseResult.getProblems());
    }

    /// Returns the nodes of a class, in preorder.
    public <T extends Node> Stream<T> nodes(Class<T> nodeClass) {
        return nodes.stream().filter(nodeClass::isInstance).map(nodeClass::cast);
    }

    /// The file's package; empty when it names none.
    public String packageName() {
        return compilationUnit
                .getPackageDeclaration()
                .map(NodeWithName::getNameAsString)
                .orElse("");
    }

    /// The top-level types and those nested in them; not the local ones, which nobody names.
    public List<DeclaredType> declaredTypes() {
        return nodes.stream()
                .filter(ParsedFile::isNamedType)
                .<TypeDeclaration<?>>map(node -> (TypeDeclaration<?>) node)
                .map(type -> new DeclaredType(binaryName(type), this, type))
                .toList();
    }

    private static boolean isNamedType(Node node) {
        return node instanceof TypeDeclaration<?> type
                && type.getParentNode()
                        .filter(parent -> parent instanceof CompilationUnit || isNamedType(parent))
                        .isPresent();
    }

    private String binaryName(Node type) {
        var name = ((TypeDeclaration<?>) type).getNameAsString();
        return type.getParentNode()
                .filter(TypeDeclaration.class::isInstance)
                .map(parent -> binaryName(parent) + "$" + name)
                .orElse(packageName().isEmpty() ? name : packageName() + "." + name);
    }

    /// Returns the location of a node: its innermost named type, its member and its line.
    public Mistake.Site siteOf(Node node) {
        var typeName =
                selfAndAncestors(node)
                        .filter(ParsedFile::isNamedType)
                        .findFirst()
                        .map(this::binaryName);
        var memberNode =
                selfAndAncestors(node)
                        .takeWhile(ancestor -> !isNamedType(ancestor))
                        .reduce((_, outerNode) -> outerNode);
        return new Mistake.Site(
                typeName.orElse(""),
                memberNode.map(ParsedFile::nameOf).orElse(""),
                lineOf(node),
                Optional.empty(),
                Optional.empty());
    }

    private static Stream<Node> selfAndAncestors(Node node) {
        return Stream.concat(Stream.of(node), ancestors(node));
    }

    private static String nameOf(Node member) {
        return switch (member) {
            case FieldDeclaration field -> field.getVariable(0).getNameAsString();
            case NodeWithSimpleName<?> namedNode -> namedNode.getNameAsString();
            default -> "";
        };
    }

    /// Returns the ancestors of a node, innermost first.
    public static Stream<Node> ancestors(Node node) {
        return Stream.iterate(
                        node.getParentNode(),
                        Optional::isPresent,
                        ancestor -> ancestor.get().getParentNode())
                .flatMap(Optional::stream);
    }

    static int lineOf(Node node) {
        return node.getBegin().map(beginPosition -> beginPosition.line).orElse(0);
    }

    /// Returns a warning if the file could not be parsed. The parser does not support all
    /// syntax that javac does.
    public Optional<Diagnostic> parseWarning() {
        return parseProblems.stream().findFirst().map(this::notScannedWarning);
    }

    private Diagnostic notScannedWarning(Problem problem) {
        var beginPosition =
                problem.getLocation().flatMap(TokenRange::toRange).map(range -> range.begin);
        return Diagnostic.of(
                file,
                beginPosition.map(position -> position.line).orElse(0),
                beginPosition.map(position -> position.column).orElse(0),
                "the source of this file was not scanned for modelling errors, only its bytecode,"
                        + " because the scanner cannot parse this syntax. If this is a local"
                        + " enum, make it a member of the class.");
    }
}
