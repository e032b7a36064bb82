package io.tocsin.platform.process;

import io.tocsin.platform.log.LogFamily;
import java.io.FileInputStream;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reloads rules, configuration, accounts and certificates on {@code SIGHUP}, as daemons do. Ends the process instead
 * if its terminal was closed, which sends the same signal.
 */
public final class SighupHandler {
    private static final Logger LOG = LoggerFactory.getLogger(SighupHandler.class);

    private final boolean terminal = terminal();
    private final Runnable reload;

    private SighupHandler(Runnable reload) {
        this.reload = reload;
    }

    /** Installs the handler; does nothing where the system has no such signal or Java does not deliver it. */
    public static void install(Runnable reload) {
        SighupHandler installed = new SighupHandler(reload);
        try {
            // by reflection, as the compiler warns of every direct use of this internal class
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            InvocationHandler handles =
                    (proxy, method, arguments) -> method.getName().equals("handle")
                            ? installed.received()
                            : ownMethod(proxy, method.getName(), arguments);
            Object proxy =
                    Proxy.newProxyInstance(SighupHandler.class.getClassLoader(), new Class<?>[] {handler}, handles);
            Object before = signal.getMethod("handle", signal, handler)
                    .invoke(null, signal.getConstructor(String.class).newInstance("HUP"), proxy);
            if (before == handler.getField("SIG_IGN").get(null)) {
                LOG.warn(
                        LogFamily.ACTION,
                        "⚠️ SIGHUP is ignored (nohup): use POST /-/reload to reload rules, configuration, accounts and"
                                + " certificates");
            }
        } catch (ReflectiveOperationException | IllegalArgumentException notHere) {
            return;
        }
    }

    private Object received() {
        if (terminal && !terminal()) {
            System.exit(0);
        }
        reload.run();
        return null;
    }

    private static Object ownMethod(Object proxy, String name, Object[] arguments) {
        return switch (name) {
            case "hashCode" -> System.identityHashCode(proxy);
            case "equals" -> proxy == arguments[0];
            default -> "SIGHUP";
        };
    }

    /** Whether the process still has a controlling terminal. */
    private static boolean terminal() {
        try (FileInputStream open = new FileInputStream("/dev/tty")) {
            return open.getFD().valid();
        } catch (IOException none) {
            return false;
        }
    }
}
