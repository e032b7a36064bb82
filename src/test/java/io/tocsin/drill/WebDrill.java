package io.tocsin.drill;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Breaks and repairs nginx, as its own exporter, HAProxy and blackbox_exporter see it. */
class WebDrill extends Drill {
    @Test
    void nginx() throws IOException {
        Recorder pages = record("nginx", "prometheus-nginx-exporter");
        Process nginx = site(port, "");
        lab.start(
                "prometheus-nginx-exporter -nginx.retries 9 -nginx.scrape-uri http://127.0.0.1:$PORT/status -web.listen-address 127.0.0.1:$METRICS");
        pages.step("it is healthy", "nginx_up 1");
        List<Socket> clients = unfinishedRequests(port, 60);
        await().untilAsserted(() -> lab.run("test $(grep -c 'are not enough$' $PORT.log) -ge 20"));
        close(clients);
        pages.step("clients exceed worker_connections", "nginx_up 1", "nginx_connections_accepted [6-9]\\d")
                .header("growing", "nginx_connections_(accepted|handled)")
                .raises("nginx_connections_dropped warning", "dropped");
        pages.step("they have left", "nginx_up 1");
        Lab.kill(nginx);
        pages.step("nginx is killed", "nginx_up 0").raises("nginx_down critical", "nginx is down");
        site(port, "");
        pages.step("it is started", "nginx_up 1").save("nginx/server");
    }

    @Test
    void haproxy() throws IOException {
        Recorder pages = record("haproxy");
        Process first = site(port, "");
        Process second = site(other, "");
        lab.write("haproxy.cfg", """
                global
                  maxconn 20
                defaults
                  mode http
                  timeout connect 5s
                  timeout client 5m
                  timeout server 5m
                frontend web
                  bind "127.0.0.1:$METRICS"
                  http-request use-service prometheus-exporter if { path /metrics }
                  default_backend shop
                backend shop
                  server web-1 "127.0.0.1:$PORT" check inter 500ms
                  server web-2 "127.0.0.1:$OTHER" check inter 500ms
                  server spare "127.0.0.1:$OTHER" check disabled
                backend redirects
                  http-request redirect scheme https
                """);
        Process haproxy = lab.start("haproxy -f haproxy.cfg");
        String servers = "haproxy_backend_active_servers.proxy=\"shop\". ";
        pages.step("one backend needs no servers, and one server is in maintenance", servers + 2);
        Lab.kill(first);
        pages.step("a server is killed", servers + 1).raises("haproxy_server_down warning", "web-1");
        first = site(port, "");
        pages.step("it is started", servers + 2);
        Lab.kill(first);
        Lab.kill(second);
        pages.step("both are killed", servers + 0).raises("haproxy_backend_down critical", "shop");
        site(port, "");
        site(other, "");
        pages.step("they are started", servers + 2);

        List<Socket> clients = unfinishedRequests(metrics, 18);
        pages.step("clients take nearly all connections", "haproxy_process_current_connections 19")
                .raises("haproxy_connections warning", "95 %");
        close(clients);
        pages.step("they leave", "haproxy_process_current_connections 1");
        Lab.kill(haproxy);
        pages.refused("HAProxy is killed").raises("haproxy_down critical", "HAProxy");
        lab.start("haproxy -f haproxy.cfg");
        pages.step("it is started", servers + 2).save("haproxy/proxy");
    }

    @Test
    void blackbox() throws IOException {
        Recorder pages = new Recorder(
                lab,
                lab.versions("prometheus-blackbox-exporter"),
                metrics,
                "/probe?module=http_2xx&target=https://127.0.0.1:" + port);
        Process site = secureSite(90);
        lab.write(
                "blackbox.yml",
                "modules: {http_2xx: {prober: http, http: {preferred_ip_protocol: ip4, tls_config: {ca_file: site.crt}}}}");
        lab.start("prometheus-blackbox-exporter --config.file blackbox.yml --web.listen-address 127.0.0.1:$METRICS");
        pages.step("the site is healthy", "probe_success 1");
        lab.run("touch broken");
        pages.step("it answers 500", "probe_http_status_code 500")
                .raises("blackbox_probe_failed critical", "status 500");
        lab.run("rm broken");
        pages.step("it is repaired", "probe_success 1");
        Lab.kill(site);
        pages.step("it is killed", "probe_success 0").raises("blackbox_probe_failed critical", "fails");
        site = secureSite(10);
        pages.step("it returns, with a certificate for ten days", "probe_success 1")
                .raises("blackbox_certificate warning", "certificate");
        Lab.kill(site);
        site = secureSite(1);
        pages.step("one day is left", "probe_success 1").raises("blackbox_certificate critical", "certificate");
        Lab.kill(site);
        secureSite(90);
        pages.step("it is renewed", "probe_success 1").save("blackbox/https");
    }

    private Process secureSite(int days) throws IOException {
        lab.run(
                "openssl req -x509 -newkey ed25519 -nodes -keyout site.key -out site.crt -subj /CN=shop -addext subjectAltName=IP:127.0.0.1 -days "
                        + days);
        return site(port, "ssl; ssl_protocols TLSv1.3; ssl_certificate site.crt; ssl_certificate_key site.key");
    }

    private Process site(int at, String tls) throws IOException {
        lab.write(at + ".conf", """
                daemon off; master_process off; pid %1$d.pid; error_log %1$d.log;
                events { worker_connections 16; }
                http {
                  access_log off;
                  client_body_temp_path tmp; proxy_temp_path tmp; fastcgi_temp_path tmp; uwsgi_temp_path tmp; scgi_temp_path tmp;
                  server {
                    listen 127.0.0.1:%1$d %2$s;
                    location /status { stub_status; }
                    location / { if (-f broken) { return 500; } return 200; }
                  }
                }
                """.formatted(at, tls));
        return lab.start("nginx -e stderr -p $HOME -c " + at + ".conf");
    }

    private static List<Socket> unfinishedRequests(int at, int count) throws IOException {
        List<Socket> clients = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Socket client = new Socket("127.0.0.1", at);
            client.getOutputStream().write('G');
            clients.add(client);
        }
        return clients;
    }

    private static void close(List<Socket> clients) throws IOException {
        for (Socket client : clients) {
            client.close();
        }
    }
}
