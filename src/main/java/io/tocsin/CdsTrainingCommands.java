package io.tocsin;

import io.tocsin.cli.Cli;
import io.tocsin.cli.output.Terminal;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Map;

/** Runs two short commands, so that the class data archive written at the end makes all of them fast. */
final class CdsTrainingCommands {
    private static final String ANSWER = "HTTP/1.0 200 OK\r\n\r\n"
            + "{\"alerts\":[{\"id\":\"a-1\",\"severity\":\"critical\",\"state\":\"firing\"}],\"next_cursor\":null}";

    private CdsTrainingCommands() {}

    /** {@code args}: the rules folder. */
    public static void main(String[] args) throws IOException {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
        Terminal silent = new Terminal(nowhere, nowhere, Map.of(), false, false, 80, Clock.systemUTC(), null);
        Cli.run(new String[] {"check", args[0]}, silent, Main.services());
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread member = new Thread(() -> answer(server), "member");
            member.start();
            String url = "http://127.0.0.1:" + server.getLocalPort();
            Cli.run(new String[] {"alerts", "--url", url}, silent, Main.services());
        }
        System.exit(0);
    }

    private static void answer(ServerSocket server) {
        try (Socket client = server.accept()) {
            client.getInputStream().read(new byte[1024]);
            client.getOutputStream().write(ANSWER.getBytes(StandardCharsets.UTF_8));
        } catch (IOException fault) {
            System.err.println("no request: " + fault.getMessage());
        }
    }
}
