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
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;

/** Runs some short commands, while Java records the classes for an archive that makes all of them fast. */
final class CdsTrainingCommands {
    private static final String ALERTS = """
            {"alerts":[{"id":"a-1","severity":"critical","state":"firing"}],"next_cursor":null}""";

    /** For a command that binds its response to a record. */
    private static final String REPORT = """
            {"since":"2026-01-05T00:00:00Z","until":"2026-01-12T00:00:00Z","time_zone":"UTC","totals":{},
             "people":[{"name":"ann","by_method":{"push":1}}],"interruptions":[],"noise":[]}""";

    private static final String READINGS = """
            {"status":"success","data":{"resultType":"matrix","result":[
             {"metric":{"__name__":"load","instance":"n"},"values":[[1767600000,"5"]]}]}}""";

    private CdsTrainingCommands() {}

    /** {@code args}: the rules folder, and the name of the archive; only {@code rules} gets the commands that load rules. */
    public static void main(String[] args) throws IOException {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
        Terminal silent = new Terminal(nowhere, nowhere, Map.of(), false, false, 80, Clock.systemUTC(), null);
        if (args[1].equals("rules")) {
            Cli.run(new String[] {"check", args[0]}, silent, Main.services());
            tryPattern(args[0], silent);
        }
        run("alerts", ALERTS, silent);
        run("report", REPORT, silent);
        System.exit(0);
    }

    /** The default rules come checked and compiled, so only this loads the classes of the parser and the compiler. */
    private static void tryPattern(String rules, Terminal terminal) throws IOException {
        Path readings = Files.writeString(Files.createTempFile("tocsin-warming-", ".json"), READINGS);
        try {
            String[] words = {"try", "Metric(name == \"load\", value > 4)", readings.toString(), "--rules", rules};
            Cli.run(words, terminal, Main.services());
        } finally {
            Files.delete(readings);
        }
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
