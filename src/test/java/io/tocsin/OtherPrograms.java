package io.tocsin;

/** Keeps {@code mvn -B verify} free of programs beside Java, also on a machine that happens to have them. */
public final class OtherPrograms {
    private OtherPrograms() {}

    /**
     * Says that the present test is about to use a program.
     *
     * @throws AssertionError if this run leaves out the tests that are {@link Slow}
     */
    public static void need(String program) {
        if (Slow.TAG.equals(System.getProperty("tocsin.excluded"))) {
            throw new AssertionError("this test needs " + program + ": mark it @Slow, and run it with -Pall");
        }
    }
}
