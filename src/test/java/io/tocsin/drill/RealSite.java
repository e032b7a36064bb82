package io.tocsin.drill;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An ordinary site on loopback: HAProxy, nginx, the {@link Shop}, PostgreSQL with a standby, Redis, and their exporters. Each machine has an
 * address of its own, so that all programs have their usual ports, where {@code add} looks for them. Port 443 needs root.
 */
final class RealSite implements AutoCloseable {
    static final List<String> MACHINES = List.of("lb", "web", "db1", "db2", "cache");
    static final String DATABASE = "jdbc:postgresql://" + address("db1") + "/shop?user=shop";

    private static final String POSTGRES = " -k '' -c fsync=off -c autovacuum=off -c wal_retrieve_retry_interval=500";
    private static final Map<String, String> COMMANDS = Map.of(
            "primary",
            "$BIN/postgres -D db1/data -h $db1" + POSTGRES,
            "standby",
            "$BIN/postgres -D db2/data -h $db2 -c cluster_name=db2" + POSTGRES,
            "redis",
            "redis-server --bind $cache --save '' --maxmemory 64mb",
            "nginx",
            "nginx -e stderr -p $HOME -c nginx.conf");

    /** Takes a fault back. */
    interface Repair {
        void run() throws IOException, SQLException;
    }

    final Visitors visitors = new Visitors();
    private final Shop shop = new Shop();
    private final Map<String, Process> programs = new HashMap<>();
    private final Lab lab;

    /** Starts it. The folder of the lab then has the files {@code hosts} and {@code site.crt}. */
    RealSite(Lab lab) throws IOException {
        this.lab = lab;
        lab.run("echo 127.0.0.1 localhost $(hostname) >hosts; echo " + address("lb") + " shop.example.org >>hosts");
        for (String machine : MACHINES) {
            startMachine(machine);
        }
        startDatabases();
        shop.connect();
        shop.start(1, 2);
        startProxies();
        visitors.request(Visitors.BY_DAY);
    }

    static String address(String machine) {
        return "127.0.0." + (21 + MACHINES.indexOf(machine));
    }

    /** The pages of all exporters, by instance. */
    static Map<String, URI> exporters() {
        return Stream.concat(
                        MACHINES.stream().map(machine -> machine + ":9100"),
                        Stream.of("lb:8405", "web:9113", "db1:9187", "db2:9187", "cache:9121"))
                .collect(Collectors.toMap(
                        one -> one,
                        one -> URI.create(
                                "http://" + address(one.split(":")[0]) + ":" + one.split(":")[1] + "/metrics")));
    }

    /** Brings the healthy site into a state. */
    Repair enter(SiteState state) throws IOException, SQLException {
        return switch (state) {
            case HEALTHY -> () -> {};
            case APPLICATION_DOWN -> stopWorkers(1, 2);
            case ONE_WORKER_DOWN -> stopWorkers(1);
            case APPLICATION_HANGS -> change(delay -> shop.delay = delay, Duration.ofDays(1), Duration.ZERO);
            case APPLICATION_SLOW -> change(delay -> shop.delay = delay, Duration.ofSeconds(4), Duration.ZERO);
            case SEARCH_FAILS -> change(path -> shop.brokenPath = path, "/search", "");
            case CRAWLER_READS -> change(visitors::request, Visitors.crawling("/search"), Visitors.BY_DAY);
            case CRAWLER_GETS_404 -> change(visitors::request, Visitors.crawling("/gone"), Visitors.BY_DAY);
            case INSERTS_FAIL ->
                change(
                        this::sql,
                        "alter table orders add tax int not null default 0; alter table orders alter tax drop default",
                        "alter table orders drop tax");
            case TABLE_LOCKED -> lockTable();
            case CONNECTIONS_TAKEN -> takeConnections();
            case REDIS_FULL ->
                change(size -> lab.run("redis-cli -h $cache config set maxmemory " + size), "800kb", "64mb");
            case REDIS_DOWN -> stop("redis");
            case NGINX_DOWN -> stop("nginx");
            case HAPROXY_DOWN -> stop("haproxy");
            case STANDBY_DOWN -> stop("standby");
            case STANDBY_AND_NGINX_DOWN -> stop("standby", "nginx");
            case PRIMARY_DOWN -> stop("primary");
            case REDIS_FROZEN -> freeze("redis");
            case PRIMARY_FROZEN -> freeze("primary");
            case HAPROXY_FROZEN -> freeze("haproxy");
        };
    }

    private static <T> Repair change(Consumer<T> setting, T broken, T usual) {
        setting.accept(broken);
        return () -> setting.accept(usual);
    }

    private Repair stopWorkers(int... numbers) {
        shop.stop(numbers);
        return () -> shop.start(numbers);
    }

    private Repair stop(String... names) {
        Stream.of(names).map(programs::get).forEach(Lab::kill);
        return () -> start(names);
    }

    private Repair freeze(String name) {
        Process program = programs.get(name);
        String pids = Stream.concat(Stream.of(program.toHandle()), program.descendants())
                .map(one -> String.valueOf(one.pid()))
                .collect(Collectors.joining(" "));
        // a child may have ended meanwhile
        return change(
                signal -> lab.run("kill -" + signal + " " + pids + " || kill -0 " + program.pid()), "STOP", "CONT");
    }

    private void start(String... names) throws IOException {
        for (String name : names) {
            programs.put(
                    name,
                    name.equals("haproxy")
                            ? lab.start(
                                    new ProcessBuilder("/usr/sbin/haproxy", "-C", lab.run("pwd"), "-f", "haproxy.cfg")
                                            .redirectErrorStream(true))
                            : lab.start(COMMANDS.get(name)));
        }
    }

    private static Repair lockTable() throws SQLException {
        Connection migration = DriverManager.getConnection(DATABASE);
        migration.createStatement().execute("begin; lock table orders");
        return migration::close;
    }

    private Repair takeConnections() {
        shop.disconnect();
        List<Connection> leaked = new ArrayList<>();
        try {
            while (true) {
                leaked.add(DriverManager.getConnection(DATABASE));
            }
        } catch (SQLException full) {
            shop.connect();
        }
        return () -> {
            for (Connection one : leaked) {
                one.close();
            }
        };
    }

    private void sql(String statement) {
        lab.run("$BIN/psql -h $db1 -U shop -c '" + statement + "'");
    }

    /** node_exporter reads a private {@code /proc}, as in {@link LinuxDrill}. */
    private void startMachine(String name) throws IOException {
        lab.set(name, address(name)).run("mkdir " + name + " && echo $" + name + " " + name + " >>hosts");
        lab.write(name + "/proc/meminfo", "MemTotal: 8000000 kB\nMemAvailable: 4000000 kB\n");
        lab.write(name + "/proc/vmstat", "oom_kill 0\n");
        lab.write(name + "/proc/stat", "btime 1700000000\n");
        lab.write(name + "/proc/1/mounts", "/dev/md0 / ext4 rw 0 0\n");
        lab.write(
                name + "/proc/mdstat",
                "Personalities : [raid1]\nmd0 : active raid1 sdb1[1] sda1[0]\n      248896 blocks [2/2] [UU]\n\nunused devices: <none>\n");
        lab.start("prometheus-node-exporter --web.listen-address $" + name
                + ":9100 --web.disable-exporter-metrics --path.procfs "
                + name + "/proc --path.rootfs /dev --collector.disable-defaults --collector."
                + String.join(" --collector.", "meminfo", "vmstat", "stat", "filesystem", "mdadm", "uname"));
    }

    private void startDatabases() throws IOException {
        lab.set("BIN", lab.run("ls -dv /usr/lib/postgresql/*/bin | tail -n 1")).set("PGUSER", "postgres");
        lab.run("$BIN/initdb -N -A trust -U postgres -D db1/data");
        start("primary", "redis");
        await().untilAsserted(() -> lab.run("$BIN/createuser -h $db1 shop && $BIN/createdb -h $db1 -O shop shop"));
        sql("create table orders (id serial)");
        lab.run("$BIN/pg_basebackup -h $db1 -N -c fast -R -D db2/data");
        start("standby");
        for (String machine : List.of("db1", "db2")) {
            lab.set("DATA_SOURCE_NAME", "postgresql://postgres@" + address(machine) + "/postgres?sslmode=disable")
                    .start("prometheus-postgres-exporter --web.listen-address=$" + machine + ":9187");
        }
        lab.start("prometheus-redis-exporter -redis.addr $cache:6379 -web.listen-address $cache:9121");
    }

    private void startProxies() throws IOException {
        lab.write("nginx.conf", """
                daemon off; master_process off; pid nginx.pid; error_log stderr crit;
                events {}
                http {
                  access_log off; client_body_temp_path tmp; proxy_temp_path tmp; fastcgi_temp_path tmp; uwsgi_temp_path tmp; scgi_temp_path tmp;
                  server { listen %1$s:8001; location /status { stub_status; } location / { proxy_pass http://%1$s:9001; } }
                  server { listen %1$s:8002; location / { proxy_pass http://%1$s:9002; } }
                }
                """.formatted(address("web")));
        lab.write("haproxy.cfg", """
                global
                  maxconn 1000
                  user nobody
                defaults
                  mode http
                  timeout connect 5s
                  timeout client 30s
                  timeout server 15s
                frontend metrics
                  bind %1$s:8405
                  http-request use-service prometheus-exporter
                frontend www
                  bind %1$s:80
                  bind %1$s:443 ssl crt site.crt
                  default_backend shop
                backend shop
                  balance roundrobin
                  server web-a %2$s:8001 check
                  server web-b %2$s:8002 check
                """.formatted(address("lb"), address("web")));
        lab.run(
                "openssl req -x509 -newkey rsa:2048 -nodes -keyout site.crt.key -out site.crt -days 36500 -subj /CN=shop.example.org"
                        + " -addext subjectAltName=DNS:shop.example.org");
        start("nginx", "haproxy");
        lab.start(
                "prometheus-nginx-exporter -nginx.retries 9 -nginx.scrape-uri http://$web:8001/status -web.listen-address $web:9113");
    }

    @Override
    public void close() {
        visitors.close();
        shop.close();
    }
}
