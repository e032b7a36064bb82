package io.tocsin.drill;

import static io.tocsin.drill.SiteState.APPLICATION_DOWN;
import static io.tocsin.drill.SiteState.APPLICATION_HANGS;
import static io.tocsin.drill.SiteState.APPLICATION_SLOW;
import static io.tocsin.drill.SiteState.CONNECTIONS_TAKEN;
import static io.tocsin.drill.SiteState.CRAWLER_GETS_404;
import static io.tocsin.drill.SiteState.CRAWLER_READS;
import static io.tocsin.drill.SiteState.HAPROXY_DOWN;
import static io.tocsin.drill.SiteState.HAPROXY_FROZEN;
import static io.tocsin.drill.SiteState.HEALTHY;
import static io.tocsin.drill.SiteState.INSERTS_FAIL;
import static io.tocsin.drill.SiteState.NGINX_DOWN;
import static io.tocsin.drill.SiteState.ONE_WORKER_DOWN;
import static io.tocsin.drill.SiteState.PRIMARY_DOWN;
import static io.tocsin.drill.SiteState.PRIMARY_FROZEN;
import static io.tocsin.drill.SiteState.REDIS_DOWN;
import static io.tocsin.drill.SiteState.REDIS_FROZEN;
import static io.tocsin.drill.SiteState.REDIS_FULL;
import static io.tocsin.drill.SiteState.SEARCH_FAILS;
import static io.tocsin.drill.SiteState.STANDBY_AND_NGINX_DOWN;
import static io.tocsin.drill.SiteState.STANDBY_DOWN;
import static io.tocsin.drill.SiteState.TABLE_LOCKED;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The faults that an ordinary site has most often. Each has a transcript of its name. */
final class OrdinaryIncidents {
    private OrdinaryIncidents() {}

    static List<OrdinaryIncident> twenty() {
        return Stream.of(ofTheApplication(), ofServices(), ofMachines())
                .flatMap(List::stream)
                .toList();
    }

    private static List<OrdinaryIncident> ofTheApplication() {
        return List.of(
                named("application-crashes")
                        .then("8m", APPLICATION_DOWN, "The application crashes.")
                        .repaired("It is started."),
                named("application-hangs")
                        .then("8m", APPLICATION_HANGS, "The application hangs.")
                        .repaired("It is restarted."),
                named("application-slow")
                        .then("12m", APPLICATION_SLOW, "Each request takes four seconds.")
                        .repaired("The release is rolled back.")
                        .rings(0),
                named("crash-loop")
                        .inBursts(
                                11,
                                "20s",
                                "60s",
                                APPLICATION_DOWN,
                                "The application is down for 20 seconds in every 80.")
                        .repaired("It stays up.")
                        .ringsWithin("10m"),
                named("search-fails")
                        .then("570s", SEARCH_FAILS, "A third of all requests fail, while the front page works.")
                        .repaired("The release is rolled back.")
                        .ringsWithin("6m"),
                named("crawler")
                        .then("10m", CRAWLER_READS, "A crawler fetches 2.5 pages a second, and there are few visitors.")
                        .then("12m", CRAWLER_GETS_404, "It follows dead links.")
                        .repaired("It leaves, and the visitors return.")
                        .rings(0));
    }

    private static List<OrdinaryIncident> ofServices() {
        return List.of(
                named("nginx-stops").then("8m", NGINX_DOWN, "nginx stops.").repaired("It is started."),
                named("haproxy-stops")
                        .then("8m", HAPROXY_DOWN, "HAProxy stops.")
                        .repaired("It is started."),
                named("postgresql-stops")
                        .then("8m", PRIMARY_DOWN, "PostgreSQL stops on db1.")
                        .repaired("It is started."),
                named("standby-then-nginx")
                        .then("45s", STANDBY_DOWN, "The standby stops.")
                        .then("435s", STANDBY_AND_NGINX_DOWN, "nginx stops too.")
                        .repaired("Both are started.")
                        .rings(2),
                named("table-locked")
                        .then("12m", TABLE_LOCKED, "A migration locks a table.")
                        .repaired("It is cancelled.")
                        .lateCause("The exporter shows a lock only after a minute"),
                named("inserts-fail")
                        .then("12m", INSERTS_FAIL, "A new column refuses every insert. Reads still work.")
                        .repaired("The column is dropped.")
                        .ringsWithin("6m"),
                named("connections-taken")
                        .then("8m", CONNECTIONS_TAKEN, "A script takes all connections of PostgreSQL.")
                        .repaired("It is killed."),
                named("redis-stops").then("8m", REDIS_DOWN, "Redis stops.").repaired("It is started."),
                named("redis-full")
                        .then("8m", REDIS_FULL, "Redis reaches maxmemory, so carts fail.")
                        .repaired("It gets more memory."));
    }

    private static List<OrdinaryIncident> ofMachines() {
        Consumer<SiteMoment> killed = site -> site.set("web", "node_vmstat_oom_kill", 1);
        return List.of(
                named("disk-fills")
                        .then("14m", HEALTHY, "A log takes the disk of db1 from 50 to 100 % in 14 minutes.")
                        .written(site -> site.disk("db1", 50, 100))
                        .then("2m", HEALTHY, "The disk is full.")
                        .written(site -> site.disk("db1", 100, 100))
                        .repaired("The log is deleted.")
                        .ringsWithin("12m"),
                named("memory-runs-out")
                        .then("14m", HEALTHY, "A leak takes the memory of web from 50 to 100 % in 14 minutes.")
                        .written(site -> site.memory("web", 50, 100))
                        .then("15s", APPLICATION_DOWN, "The kernel kills the application.")
                        .written(killed)
                        .then("35m", HEALTHY, "systemd starts it again.")
                        .written(killed)
                        .ringsWithin("10m15s"),
                named("machine-dies")
                        .then("8m", PRIMARY_DOWN, "db1 loses its power.")
                        .written(site -> site.dead = "db1")
                        .repaired("It is back.")
                        .lateCause("A machine counts as dead only after three scrapes"),
                named("backup-fails")
                        .then("10m", HEALTHY, "The backup job fails.")
                        .written(site -> site.backupHasFailed = true)
                        .repaired("Its next run succeeds.")
                        .rings(0),
                named("certificate-expires")
                        .then("14m", HEALTHY, "An old certificate with two days left is put back.")
                        .written(site -> site.certificateDays = 2)
                        .repaired("It is renewed.")
                        .ringsWithin("11m"));
    }

    /** Other courses of those faults, and what only looks like one. */
    static List<OrdinaryIncident> variations() {
        return List.of(
                named("repair-by-half")
                        .then("8m", APPLICATION_DOWN, "The application crashes.")
                        .then("8m", SEARCH_FAILS, "It is started, but a third of all requests still fail.")
                        .repaired("Those are repaired too.")
                        .rings(2),
                named("repair-between-scrapes")
                        .then("485s", APPLICATION_DOWN, "The application crashes.")
                        .repaired("It is started, so the next scrape of lb still counts some failures."),
                named("repair-for-a-minute")
                        .then("6m", APPLICATION_DOWN, "The application crashes.")
                        .then("1m", HEALTHY, "It is started.")
                        .then("6m", APPLICATION_DOWN, "It crashes again.")
                        .repaired("It is started, and stays up.")
                        .rings(2),
                named("site-returns-later")
                        .then("3m", REDIS_DOWN, "Redis stops.")
                        .then("25s", APPLICATION_DOWN, "It is started, and the application is restarted.")
                        .repaired("That is up."),
                named("redis-freezes")
                        .then("8m", REDIS_FROZEN, "Redis freezes.")
                        .repaired("It goes on."),
                named("postgresql-freezes")
                        .then("8m", PRIMARY_FROZEN, "PostgreSQL freezes on db1.")
                        .repaired("It goes on."),
                named("haproxy-freezes")
                        .then("8m", HAPROXY_FROZEN, "HAProxy freezes.")
                        .repaired("It goes on."),
                named("slow-exporter")
                        .then(
                                "12m",
                                HEALTHY,
                                "The exporter of Redis takes longer than its timeout. Redis and the site work.")
                        .written(site -> site.hanging = "cache:9121")
                        .repaired("It is restarted.")
                        .rings(0),
                named("short-outage")
                        .then("210s", APPLICATION_DOWN, "The application crashes.")
                        .repaired("It is started."),
                named("errors-in-bursts")
                        .inBursts(
                                7,
                                "105s",
                                "15s",
                                SEARCH_FAILS,
                                "A third of all requests fail, with a pause every two minutes.")
                        .repaired("That is repaired.")
                        .ringsWithin("7m"),
                named("without-depends-on")
                        .withoutDependsOn()
                        .then(
                                "8m",
                                APPLICATION_DOWN,
                                "The application crashes. The site was added without --depends-on, so nothing links it to lb.")
                        .repaired("It is started.")
                        .rings(2),
                named("tocsin-restarts")
                        .then("8m", REDIS_DOWN, "Redis stops.")
                        .restartsTocsinAfter("3m")
                        .repaired("Redis is started."),
                named("nginx-then-standby")
                        .then("45s", NGINX_DOWN, "nginx stops.")
                        .then("435s", STANDBY_AND_NGINX_DOWN, "The standby stops too.")
                        .repaired("Both are started.")
                        .rings(2),
                named("backup-file")
                        .then("4m", HEALTHY, "A backup writes a temporary file of a third of the disk of db2.")
                        .written(site -> site.disk("db2", 50, 84))
                        .then("6m", HEALTHY, "It is uploaded.")
                        .written(site -> site.disk("db2", 84, 84))
                        .repaired("It is deleted.")
                        .rings(0),
                named("rolling-deploy")
                        .inBursts(
                                2,
                                "30s",
                                "30s",
                                ONE_WORKER_DOWN,
                                "The two workers restart in turn, for 30 seconds each.")
                        .repaired("Both are back.")
                        .rings(0));
    }

    private static OrdinaryIncident named(String name) {
        return new OrdinaryIncident(name);
    }
}
