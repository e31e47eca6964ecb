package dev.ironwright.workbench.code;

/// The identifier that contains an offset, or ends there. It is empty if there is none.
public record Word(int start, String text) {

    public static Word at(String source, int offset) {
        int start = Math.min(offset, source.length());
        int end = start;
        while (start > 0 && Character.isJavaIdentifierPart(source.charAt(start - 1))) {
            start--;
        }
        while (end < source.length() && Character.isJavaIdentifierPart(source.charAt(end))) {
            end++;
        }
        return new Word(start, source.substring(start, end));
    }

    public int end() {
        return start + text.length();
    }
}
