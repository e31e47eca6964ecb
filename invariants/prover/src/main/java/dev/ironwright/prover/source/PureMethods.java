package dev.ironwright.prover.source;

import java.util.regex.Pattern;

import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

/// The library methods that are known to change nothing that translated code can see.
final class PureMethods {
    /// The classes whose instances are immutable, or can exist only inside opaque code.
    private static final Pattern VALUE_CLASS =
            Pattern.compile(
                    """
                    java\\.lang\\.(Object|Record|Enum|Comparable|String(Builder)?|AbstractStringBuilder|CharSequence
                        |Character|Boolean|Byte|Short|Integer|Long|Float|Double|Number|Math|Throwable|\\w*Exception|\\w*Error)
                    |java\\.util\\.(Objects|Optional\\w*|Comparator|Locale|StringJoiner|HexFormat|Base64.*|ServiceLoader)
                    |java\\.(util\\.function|util\\.stream|util\\.regex|util\\.zip|math|nio\\.charset)\\..*
                    |java\\.security\\.MessageDigest
                    |org\\.pcollections\\..*
                    |com\\.google\\.common\\.(collect\\.Immutable|base\\.Splitter|hash\\.|math\\.).*
                    |dev\\.ironwright\\.protocols\\.[A-Z].*
                    """,
                    Pattern.COMMENTS);

    /// The classes whose methods change at most their receiver.
    private static final Pattern COLLECTION_CLASS =
            Pattern.compile(
                    "java\\.lang\\.Iterable|java\\.util\\.\\w*(Collection|List|Set|Map|Queue|Deque|Iterator)(\\.Entry)?");

    private static final Pattern READING_METHOD =
            Pattern.compile(
                    """
                    size|isEmpty|contains\\w*|get\\w*|(index|lastIndex)Of|equals|hashCode|toString|toArray|stream|forEach
                    |iterator|spliterator|hasNext|next|keySet|values|entrySet|reversed|peek\\w*
                    |(sub|head|tail|descending|first|last|floor|ceiling|lower|higher)\\w*
                    """,
                    Pattern.COMMENTS);

    private static final Pattern PURE_UTILITY =
            Pattern.compile(
                    """
                    java\\.lang\\.Class\\.(get(Simple)?Name|getClassLoader|isInstance|cast)
                    |java\\.util\\.Arrays\\.(stream|asList|copyOf\\w*|equals|hashCode|toString)
                    |java\\.util\\.Collections\\.(min|max|frequency|disjoint|nCopies|binarySearch|reverseOrder
                        |indexOfSubList|(empty|singleton|unmodifiable)\\w*)
                    """,
                    Pattern.COMMENTS);

    private PureMethods() {}

    static boolean keepsReceiver(ExecutableElement method) {
        return isPure(method)
                || (isOfCollection(method)
                        && READING_METHOD.matcher(method.getSimpleName()).matches());
    }

    static boolean keepsArguments(ExecutableElement method) {
        return (isPure(method) || isOfCollection(method)) && !fillsArgument(method);
    }

    private static boolean isPure(ExecutableElement method) {
        var owner = SourceIndex.ownerOf(method).toString();
        return VALUE_CLASS.matcher(owner).matches()
                || PURE_UTILITY.matcher(owner + "." + method.getSimpleName()).matches();
    }

    private static boolean isOfCollection(ExecutableElement method) {
        return COLLECTION_CLASS.matcher(SourceIndex.ownerOf(method).toString()).matches();
    }

    /// Returns true for a method that writes to an array or a collection that an argument supplies.
    private static boolean fillsArgument(ExecutableElement method) {
        return method.getSimpleName().contentEquals("toArray")
                || (SourceIndex.ownerOf(method).getSimpleName().contentEquals("Collectors")
                        && method.getParameters().stream()
                                .anyMatch(
                                        it -> JavaTypes.nameOf(it.asType()).endsWith("Supplier")));
    }

    static boolean isImmutable(TypeMirror type) {
        return type.getKind().isPrimitive()
                || JavaTypes.isNaturallyOrdered(type)
                || JavaTypes.isComparator(type);
    }

    static boolean returnsNewArray(Element method) {
        return SourceIndex.ownerOf(method)
                        .toString()
                        .matches("java\\.(lang\\.String|util\\.(Arrays|stream\\.\\w+))")
                && ((ExecutableElement) method).getReturnType().getKind() == TypeKind.ARRAY;
    }
}
