package io.tocsin.cli.command;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares in which folder the Debian package runs a command, if neither the working directory nor an option supplies a configuration or
 * rules. Each command with the option {@code --config} or {@code --rules} must have it. One without it stays in the caller's folder.
 */
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface WorkingFolder {
    /** Whose folder it is. */
    Of value();

    /** The folders in which a command can run. */
    enum Of {
        /** The service's. The values of options of the type {@code Path} remain relative to the caller's. */
        SERVICE,
        /** The same, unless an argument is a file or folder of the caller, as in {@code check mine.drl}. */
        SERVICE_UNLESS_GIVEN_FILES,
        /** The caller's, as for a command that fills an empty folder and would overwrite the files of the service. */
        CALLER
    }
}
