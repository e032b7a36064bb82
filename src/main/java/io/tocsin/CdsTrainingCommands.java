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

/** Runs three short commands, so that the class data archive written at the end makes all of them fast. */
final class CdsTrainingCommands {
    private static final String ALERTS = """
            {"alerts":[{"id":"a-1","severity":"critical","state":"firing"}],"next_cursor":null}""";

    /** For a command that binds its response to a record. */
    private static final String REPORT = """
            {"since":"2026-01-05T00:00:00Z","until":"2026-01-12T00:00:00Z","time_zone":"UTC","totals":{},
             "people":[{"name":"ann","by_method":{"push":1}}],"interruptions":[],"noise":[]}""";

    private CdsTrainingCommands() {}

    /** {@code args}: the rules folder. */
    public static void main(String[] args) throws IOException {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
        Terminal silent = new Terminal(nowhere, nowhere, Map.of(), false, false, 80, Clock.systemUTC(), null);
        Cli.run(new String[] {"check", args[0]}, silent, Main.services());
        run("alerts", ALERTS, silent);
        run("report", REPORT, silent);
        System.exit(0);
    }

    private static void run(String command, String response, Terminal terminal) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread member = new Thread(() -> answer(server, response), "member");
            member.start();
            String url = "http://127.0.0.1:" + server.getLocalPort();
            Cli.run(new String[] {command, "--url", url}, terminal, Main.services());
        }
    }

    private static void answer(ServerSocket server, String body) {
        try (Socket client = server.accept()) {
            client.getInputStream().read(new byte[1024]);
            client.getOutputStream().write(("HTTP/1.0 200 OK\r\n\r\n" + body).getBytes(StandardCharsets.UTF_8));
        } catch (IOException fault) {
            System.err.println("no request: " + fault.getMessage());
        }
    }
}
