public class Uncompilable {
    int number = "text";
}
