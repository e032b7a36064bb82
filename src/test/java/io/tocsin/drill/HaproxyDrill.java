package io.tocsin.drill;

import static org.awaitility.Awaitility.await;

import io.tocsin.FreePorts;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Runs HAProxy before servers that are down by design, and before some that pass their checks and fail requests. One nginx stands
 * for all servers. It responds with 503 where there is a file such as {@code PORT/primary.fails}.
 */
class HaproxyDrill extends Drill {
    private static final String SERVERS = "haproxy_backend_active_servers.proxy=\"%s\". %d";
    private static final String DOWN = "haproxy_server_status.proxy=\"%s\",server=\"%s\",state=\"DOWN\". 1";
    private static final String RESPONSES = "haproxy_backend_http_responses_total.*";

    private final int third = FreePorts.free();
    private final int database = FreePorts.free();
    private final int narrow = FreePorts.free();
    private final int admin = FreePorts.free();
    private Recorder pages;

    @Test
    void roles() throws IOException {
        pages = record("haproxy")
                .only(
                        "haproxy_(frontend_(current|limit)_sessions|backend_(status|weight|active_s|current_q|http_resp|connection_e)"
                                + "|server_check_(code|up_down)|(backend_agg_)?server_status(?!.*(DRAIN|NOLB))|server_check_status(?!.*\"(?!L7STS)[A-Z]))");
        start();
        pages.step(
                        "Patroni's members decline the checks of other roles, and an idle backend is in maintenance",
                        DOWN.formatted("primary", "db2"),
                        DOWN.formatted("primary", "db3"),
                        DOWN.formatted("replicas", "db1"))
                .lasts("6m");
        lab.run("mv $OTHER/primary.fails $PORT && mv $PORT/replica.fails $OTHER");
        pages.step(
                        "two of them change roles",
                        DOWN.formatted("primary", "db1"),
                        DOWN.formatted("replicas", "db2"),
                        SERVERS.formatted("primary", 1),
                        SERVERS.formatted("replicas", 2))
                .lasts("6m");
        checks();
        requests();
        limits();
        pages.save("haproxy/roles");
    }

    private void checks() {
        lab.run("touch $PORT/health.fails");
        pages.step("a web server declines its check", DOWN.formatted("shop", "web-1"))
                .lasts("6m")
                .raises("haproxy_server_down warning", "web-1");
        lab.run("rm $PORT/health.fails");
        pages.step("it passes again", SERVERS.formatted("shop", 2)).lasts("4m");
        lab.run("touch $PORT/health.fails");
        await().untilAsserted(() ->
                lab.run("curl -s http://127.0.0.1:$METRICS/metrics | grep -x '" + SERVERS.formatted("shop", 1) + "'"));
        lab.run("rm $PORT/health.fails");
        pages.step("it keeps failing between scrapes", SERVERS.formatted("shop", 2))
                .lasts("6m")
                .header("growing", "haproxy_server_check_up_down_total.*")
                .raises("haproxy_server_flapping warning", "web-1");
        pages.step("it stays up").lasts("23m");
    }

    private void requests() throws IOException {
        get("closed", 60);
        lab.run("touch $PORT/pay.fails $OTHER/pay.fails");
        get("pay", 1);
        pages.step("at night, the only request fails, and a maintenance page has visitors")
                .lasts("10m")
                .header("growing", ".*responses_total.proxy=\"closed.*");
        lab.run("rm $OTHER/pay.fails");
        get("pay", 60);
        pages.step("one of two servers passes its check and fails all requests")
                .lasts("8m")
                .header("growing", RESPONSES)
                .raises("haproxy_http_errors critical", "the backend shop");
        get("pay", 12);
        lab.run("rm $PORT/pay.fails");
        get("pay", 48);
        pages.step("it fails only some")
                .lasts("6m")
                .header("growing", RESPONSES)
                .raises("haproxy_http_errors warning", "the backend shop");
        get("pay", 60);
        pages.step("it is repaired").lasts("6m").header("growing", RESPONSES);

        get("green", 3);
        pages.step("clients are sent to the backend in maintenance")
                .lasts("4m")
                .raises("haproxy_backend_down critical", "green");
        try (Socket socket = new Socket("127.0.0.1", admin)) {
            socket.getOutputStream().write("set server green/web-3 state ready\n".getBytes(StandardCharsets.US_ASCII));
            pages.step("its server is made ready", SERVERS.formatted("green", 1))
                    .lasts("4m");
        }
    }

    private void limits() throws IOException {
        List<Socket> clients = connect(database, 15);
        pages.step("clients wait for the server's maxconn", "haproxy_backend_current_queue.proxy=\"primary\". 13")
                .lasts("8m")
                .raises("haproxy_queue warning", "13 requests");
        close(clients);
        pages.step("they leave", "haproxy_backend_current_queue.proxy=\"primary\". 0")
                .lasts("4m");
        clients = connect(narrow, 3);
        pages.step("a frontend reaches its own maxconn", "haproxy_frontend_current_sessions.proxy=\"replicas\". 3")
                .lasts("6m")
                .raises("haproxy_connections warning", "the frontend replicas");
        close(clients);
        pages.step("its clients leave", "haproxy_frontend_current_sessions.proxy=\"replicas\". 0")
                .lasts("4m");
    }

    private void start() throws IOException {
        lab.set("THIRD", third).set("DATABASE", database).set("NARROW", narrow).set("ADMIN", admin);
        lab.run("mkdir $PORT $OTHER $THIRD && touch $PORT/replica.fails $OTHER/primary.fails $THIRD/primary.fails");
        lab.write("nginx.conf", """
                daemon off; master_process off; pid nginx.pid; error_log stderr;
                events {}
                http {
                  access_log off;
                  client_body_temp_path tmp; proxy_temp_path tmp; fastcgi_temp_path tmp; uwsgi_temp_path tmp; scgi_temp_path tmp;
                  server {
                    listen 127.0.0.1:%d; listen 127.0.0.1:%d; listen 127.0.0.1:%d;
                    if (-f $server_port$uri.fails) { return 503; }
                    return 200;
                  }
                }
                """.formatted(port, other, third));
        lab.start("nginx -e stderr -p $HOME -c nginx.conf");
        lab.write("haproxy.cfg", """
                global
                  maxconn 100
                  stats socket "ipv4@127.0.0.1:$ADMIN" level admin
                defaults
                  mode http
                  timeout connect 5m
                  timeout client 5m
                  timeout server 5m
                  default-server check inter 300ms
                frontend web
                  bind "127.0.0.1:$METRICS"
                  http-request use-service prometheus-exporter if { path /metrics }
                  use_backend closed if { path /closed }
                  use_backend green if { path /green }
                  default_backend shop
                backend shop
                  balance roundrobin
                  option httpchk GET /health
                  server web-1 "127.0.0.1:$PORT"
                  server web-2 "127.0.0.1:$OTHER"
                backend green
                  server web-3 "127.0.0.1:$THIRD" disabled
                backend closed
                listen primary
                  mode tcp
                  bind "127.0.0.1:$DATABASE"
                  option httpchk GET /primary
                  server db1 "127.0.0.1:$PORT" maxconn 2
                  server db2 "127.0.0.1:$OTHER" maxconn 2
                  server db3 "127.0.0.1:$THIRD" maxconn 2
                listen replicas
                  mode tcp
                  maxconn 3
                  bind "127.0.0.1:$NARROW"
                  option httpchk GET /replica
                  server db1 "127.0.0.1:$PORT"
                  server db2 "127.0.0.1:$OTHER"
                  server db3 "127.0.0.1:$THIRD"
                """);
        lab.start("haproxy -f haproxy.cfg");
    }

    private void get(String path, int count) {
        lab.run("curl -s \"http://127.0.0.1:$METRICS/" + path + "?[1-" + count + "]\"");
    }

    private static List<Socket> connect(int at, int count) throws IOException {
        List<Socket> clients = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            clients.add(new Socket("127.0.0.1", at));
        }
        return clients;
    }

    private static void close(List<Socket> clients) throws IOException {
        for (Socket client : clients) {
            client.close();
        }
    }
}
