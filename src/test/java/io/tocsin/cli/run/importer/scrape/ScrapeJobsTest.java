package io.tocsin.cli.run.importer.scrape;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.cli.run.importer.InvalidSourceException;
import io.tocsin.cli.run.importer.SourceNode;
import io.tocsin.collect.metrics.DropList;
import io.tocsin.collect.scrape.ResolvedTargets;
import io.tocsin.collect.scrape.ScrapeSettings;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.LoadedConfig;
import io.tocsin.config.Overrides;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scrape jobs of a Prometheus, judged by what Tocsin's own reader makes of their translation. Nothing is requested. */
class ScrapeJobsTest {
    private static final String WEB = "static_configs: [{targets: ['web:1']}]";

    @TempDir
    Path folder;

    private ScrapeJobs jobs;

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text);
    }

    private void read(String yaml) throws IOException {
        Path file = write("etc/prometheus.yml", yaml);
        jobs = new ScrapeJobs(SourceNode.read(file), file);
        assertThat(jobs.configuration(folder) + jobs.files() + jobs.notes() + jobs.jobs())
                .doesNotContain("SECRETMARK");
    }

    private List<ScrapeSettings> translated(String yaml) throws Exception {
        read(yaml);
        assertThat(jobs.jobs()).extracting(ScrapeJobs.Job::leftBecause).containsOnlyNulls();
        for (var file : jobs.files().entrySet()) {
            write("site/" + file.getKey(), file.getValue());
        }
        for (var secret : jobs.secrets().entrySet()) {
            write("site/secrets/" + secret.getKey(), secret.getValue());
        }
        Path file = write("site/config/tocsin.yaml", jobs.configuration(folder.resolve("site")));
        LoadedConfig config = ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE);
        assertThat(config.warnings()).noneMatch(warning -> warning.key().startsWith("collect"));
        return config.settings().sources().scrape();
    }

    private ScrapeSettings job(String keys) throws Exception {
        return translated("scrape_configs: [{job_name: j, " + keys + "}]").getFirst();
    }

    private List<String> targets(String yaml) throws Exception {
        return translated(yaml).stream()
                .flatMap(job -> ResolvedTargets.of(job).stream())
                .toList();
    }

    @Test
    void plainJobReadsAsIfWrittenByHand() throws Exception {
        translated("""
                global: {scrape_interval: 5s}
                scrape_configs:
                  - job_name: node
                    scheme: https
                    params: {'collect[]': [cpu, meminfo]}
                    static_configs: [{targets: ['web-1:9100', 'web-2:9100'], labels: {cluster: shop}}]
                """);
        assertThat(jobs.configuration(folder)).isEqualTo("""
                collect:
                  scrape:
                    node:
                      targets: ["web-1:9100", "web-2:9100"]
                      scheme: https
                      path: "/metrics?collect%5B%5D=cpu&collect%5B%5D=meminfo"
                      labels: {cluster: shop}
                      every: "5s"
                      timeout: "5s"
                """);
        assertThat(jobs.jobs())
                .containsExactly(new ScrapeJobs.Job("node", null, Set.of("node"), Duration.ofSeconds(5)));
    }

    @Test
    void groupsAndOddNamesKeepTheirLabels() throws Exception {
        assertThat(targets("""
                scrape_configs:
                  - job_name: my app/é
                    static_configs:
                      - {targets: ['a:1', b], labels: {cluster: shop, version: 1.10, price: '$USD "x"'}}
                      - {targets: ['c:1'], labels: {job: other, instance: see, __metrics_path__: /m}}
                  - {job_name: my-app, static_configs: [{targets: ['localhost:9090']}]}
                """))
                .containsExactly(
                        "http://a:1/metrics {cluster=shop, instance=a:1, job=my app/é, price=$USD \"x\", version=1.10}",
                        "http://b/metrics {cluster=shop, instance=b, job=my app/é, price=$USD \"x\", version=1.10}",
                        "http://c:1/m {instance=see, job=other}",
                        "http://localhost:9090/metrics {instance=localhost:9090, job=my-app}");
        assertThat(jobs.jobs().getFirst().jobLabels()).containsExactlyInAnyOrder("my app/é", "other");
        assertThat(jobs.targetValues("cluster")).containsExactly("", "shop");
        assertThat(jobs.notes()).hasSize(2).allMatch(note -> note.startsWith(folder + "/etc/prometheus.yml:"));
    }

    @Test
    void staticTargetsAreRelabelled() throws Exception {
        assertThat(targets("""
                scrape_configs:
                  - job_name: sites
                    metrics_path: /probe
                    params: {module: [http_2xx]}
                    static_configs:
                      - {targets: ['https://Shop.example/a', 'https://old.example'], labels: {__meta_team: web, x: y}}
                    relabel_configs:
                      - {source_labels: [__address__], regex: '.*old.*', action: drop}
                      - {source_labels: [__address__], target_label: __param_target}
                      - {source_labels: [__param_target], target_label: instance}
                      - {target_label: __address__, replacement: 'blackbox:9115'}
                      - {source_labels: [instance, x], regex: 'https://(?P<host>\\w+).*;(.)', target_label: site, replacement: '${host}-$2$1x$$'}
                      - {source_labels: [site], target_label: site, action: Lowercase}
                      - {regex: '__meta_(.+)', action: labelmap}
                      - {target_label: x, replacement: ''}
                """))
                .containsExactly("http://blackbox:9115/probe?module=http_2xx&target=https%3A%2F%2FShop.example%2Fa"
                        + " {instance=https://Shop.example/a, job=sites, site=shop-y$, team=web}");
    }

    @Test
    void pathsBeginAtTheFileThatHasThem() throws Exception {
        write(
                "etc/jobs/sd/a.json",
                "[\n\t{\"targets\": [\"a:1\"], \"labels\": {\"cluster\": \"shop\", \"job\": \"db\"}}]");
        write("etc/jobs/token", "SECRETMARK\n");
        write("etc/jobs/one.yml", """
                scrape_configs:
                  - job_name: j
                    bearer_token_file: token
                    file_sd_configs: [{files: [sd/*.json]}]
                    static_configs: [{targets: ['b:1'], labels: {rack: r1}}]
                    relabel_configs: [{target_label: env, replacement: prod}]
                """);
        ScrapeSettings job = translated("scrape_config_files: [jobs/*.yml]").getFirst();
        assertThat(ResolvedTargets.of(job))
                .containsExactly(
                        "http://a:1/metrics {cluster=shop, env=prod, instance=a:1, job=db}",
                        "http://b:1/metrics {env=prod, instance=b:1, job=j, rack=r1}");
        assertThat(job.headers().get("Authorization").reveal()).isEqualTo("Bearer SECRETMARK");
        assertThat(job.every()).isEqualTo(Duration.ofMinutes(1));
        assertThat(jobs.secrets()).isEmpty();
        assertThat(jobs.jobs().getFirst().jobLabels()).containsExactly("db", "j");
        assertThat(jobs.targetValues("cluster")).containsExactly("", "shop");
    }

    @Test
    void inlineSecretsGoToFiles() throws Exception {
        ScrapeSettings job = job(
                WEB + ", basic_auth: {username: u, password: $SECRETMARK}, params: {key: [SECRETMARK]},"
                        + " http_headers: {X-Key: {secrets: [SECRETMARK]}}, tls_config: {ca: SECRETMARK, server_name: w}");
        assertThat(ResolvedTargets.of(job))
                .containsExactly("http://web:1/metrics?key=SECRETMARK {instance=web:1, job=j}");
        assertThat(job.headers().get("Authorization").reveal()).isEqualTo("Basic dTokU0VDUkVUTUFSSw==");
        assertThat(job.headers().get("X-Key").reveal()).isEqualTo("SECRETMARK");
        assertThat(job.tls().ca()).hasContent("SECRETMARK");
        assertThat(jobs.secrets().keySet()).allMatch(name -> name.startsWith("scrape-j."));
    }

    @Test
    void discoveryAndOptionsCarryOver() throws Exception {
        ScrapeSettings job =
                job("dns_sd_configs: [{names: [_m._tcp.example]}], honor_labels: true, body_size_limit: 2MB,"
                        + " http_sd_configs: [{url: 'http://cmdb/t', authorization: {type: Key, credentials: SECRETMARK}}],"
                        + " kubernetes_sd_configs: []");
        assertThat(job.dns()).containsExactly("_m._tcp.example");
        assertThat(job.httpSd().headers().get("Authorization").reveal()).isEqualTo("Key SECRETMARK");
        assertThat(job.headers()).isEmpty();
        assertThat(job.honorLabels()).isTrue();
        assertThat(job.limits().body()).isEqualTo(2 << 20);
        assertThat(jobs.jobs().getFirst().jobLabels()).isNull();
        assertThat(jobs.targetValues("cluster")).containsExactly("");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', textBlock = """
            action: drop, source_labels: [__name__], regex: '(go_.*|up2)'              # go_gc  # x   # up22   # x
            action: drop, source_labels: [__name__], regex: 'a_(b|c){1,2}\\d'           # a_bc1  # x   # a_b    # x
            action: keep, source_labels: [__name__], regex: 'node_.+'                  # go_gc  # x   # node_a # x
            action: drop, source_labels: [fs], regex: 'nfs|"x"'                        # a      # "x" # a      # nfs4
            action: drop, source_labels: [__name__, fs], regex: 'node_.*;(nfs|tmpfs)'  # node_a # nfs # go_gc  # nfs
            """)
    void droppedSamplesStayDropped(String rule, String dropped, String itsLabel, String kept, String otherLabel)
            throws Exception {
        DropList drop = new DropList(
                job(WEB + ", metric_relabel_configs: [{" + rule + "}]").drop());
        assertThat(drop.hasAllOf(dropped) || drop.selects(dropped, Map.of("fs", itsLabel)))
                .isTrue();
        assertThat(drop.hasAllOf(kept) || drop.selects(kept, Map.of("fs", otherLabel)))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', textBlock = """
            kubernetes_sd_configs: [{role: pod}]                                    # kubernetes_sd_configs
            static_configs: []                                                      # has no targets
            WEB, oauth2: {client_secret: SECRETMARK}                                # oauth2
            WEB, proxy_url: 'http://u:SECRETMARK@proxy'                             # proxy_url
            WEB, tls_config: {insecure_skip_verify: true}                           # insecure_skip_verify
            WEB, bearer_token_file: SECRETMARK                                      # names a file that cannot be read
            WEB, bearer_token: '{{ SECRETMARK }}'                                   # bearer_token in line 1 has a placeholder
            WEB, scrape_interval: '${EVERY}'                                        # has a placeholder
            WEB, scrape_interval: 500ms                                             # Tocsin refuses every: 500ms is too short
            WEB, metrics_path: '/m?key=SECRETMARK'                                  # metrics_path
            WEB, relabel_configs: [{action: hashmod, modulus: 2, target_label: a}]  # has an action
            WEB, relabel_configs: [{action: labelkeep, regex: job}]                 # __scrape_interval__
            WEB, metric_relabel_configs: [{action: labeldrop, regex: id}]           # drop cannot say
            WEB, metric_relabel_configs: [{action: drop, source_labels: [a], regex: '[[:alpha:]]'}] # drop cannot say
            WEB, metric_relabel_configs: [{action: drop, source_labels: [__name__, a], regex: 'a;b|c'}] # drop cannot say
            static_configs: '{{ targets }}'                                         # static_configs: expected a list
            static_configs: [{targets: ['u:SECRETMARK@web:1']}]                     # is not host:port
            static_configs: [{targets: ['a:1'], labels: {db: 'pg://u:SECRETMARK@a'}}] # has a log-in
            static_configs: [{targets: ['a:1', 'b:1'], labels: {instance: one}}]    # the same labels
            file_sd_configs: [{files: [local.yml]}]                                 # localhost:1 other labels; set its label instance
            file_sd_configs: [{files: [web.yml]}], params: {key: [SECRETMARK]}      # params may hold a secret
            file_sd_configs: [{files: [web.yml]}], params: {module: [b]}            # change metrics_path or params
            file_sd_configs: [{files: [web.yml]}], relabel_configs: [{target_label: env, replacement: b}] # web:1 other labels
            file_sd_configs: [{files: [web.yml]}], relabel_configs: [{source_labels: [a], target_label: b}] # relabels discovered
            dns_sd_configs: [{names: [web], type: A, port: 1}]                      # another type than SRV
            http_sd_configs: [{url: 'http://cmdb/t?key=SECRETMARK'}]                # may be secret
            """)
    void jobThatWouldDifferIsLeft(String keys, String reason) throws Exception {
        write("etc/local.yml", "[{targets: ['localhost:1']}]");
        write("etc/web.yml", "[{targets: ['web:1'], labels: {env: a, __param_module: a}}]");
        read("scrape_configs: [{job_name: j, " + keys.replace("WEB", WEB) + "}]");
        assertThat(jobs.jobs().getFirst().leftBecause()).contains(reason);
        assertThat(jobs.configuration(folder)).isEmpty();
        assertThat(jobs.secrets()).isEmpty();
        assertThat(jobs.targetValues("job")).isEmpty();
    }

    @Test
    void jobThatIsLeftStillSaysWhichSeriesAreItsOwn() throws Exception {
        read("""
                scrape_configs:
                  - {job_name: a, consul_sd_configs: [{}], relabel_configs: [{source_labels: [x], target_label: y}]}
                  - {job_name: b, consul_sd_configs: [{}], relabel_configs: [{source_labels: [x], target_label: job}]}
                  - {job_name: c d, dns_sd_configs: [{names: [_m._tcp.example]}]}
                """);
        assertThat(jobs.jobs()).extracting(ScrapeJobs.Job::jobLabels).containsExactly(Set.of("a"), null, Set.of("c d"));
        assertThat(jobs.jobs().getLast().leftBecause()).contains("job_name");
    }

    @Test
    void twoJobsOfOneNameAreAnError() {
        assertThatThrownBy(() -> read("scrape_configs:\n- job_name: a\n- job_name: a"))
                .isInstanceOf(InvalidSourceException.class)
                .hasMessageEndingWith(":3: job_name: each job needs a name of its own");
    }
}
