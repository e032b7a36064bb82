package io.tocsin.collect.scrape;

import io.tocsin.collect.metrics.Program;
import io.tocsin.collect.metrics.Program.Endpoint;
import io.tocsin.connect.ClientTlsSettings;
import io.tocsin.connect.Connector;
import io.tocsin.connect.SharedHttpClient;
import io.tocsin.model.Connection;
import io.vertx.core.Future;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Looks for exporters on a host, by requesting all the usual ports at once, each as a scrape would and within the same limits of
 * size. So a host takes no longer than the timeout, whether it drops packets or answers endlessly. Confined to one context.
 */
public final class ExporterSearch {
    private final Connector connector;
    private final List<Endpoint> usual;
    private final SamplePage.Reader reader;
    private final Duration timeout;
    private final SharedHttpClient client;
    private final AtomicLong bodyBytes = new AtomicLong();

    /**
     * What a host has answered.
     *
     * @param pages those with metrics, at most one for each port, in the order of the ports
     * @param others by port, what answers there in the place of an exporter
     * @param problem why nothing at all was heard from the host; null if it has accepted or refused a connection
     */
    public record Result(List<SamplePage> pages, SortedMap<Integer, String> others, String problem) {}

    /** @param page null if it has failed */
    private record Attempt(Endpoint endpoint, SamplePage page, Throwable failure) {}

    /**
     * For the ports of these programs.
     *
     * @param timeout for the lookup, the connection and the whole response
     */
    public ExporterSearch(Connector connector, List<Program> programs, SamplePage.Reader reader, Duration timeout) {
        this.connector = connector;
        this.reader = reader;
        this.timeout = timeout;
        this.client = new SharedHttpClient(connector, timeout, ClientTlsSettings.DEFAULT, null);
        this.usual = programs.stream()
                .flatMap(program -> program.ports().stream())
                .distinct()
                .toList();
    }

    /** How many connections the search of one host opens. */
    public int connections() {
        return usual.size();
    }

    /**
     * Searches one host. The future does not fail.
     *
     * @param host a name, or an IP address without brackets
     * @param port the only port to try, with the paths of all programs; 0 for the usual ports
     */
    public Future<Result> search(String host, int port) {
        Stream<Endpoint> endpoints = port == 0
                ? usual.stream()
                : Stream.concat(Stream.of(Endpoint.USUAL_PATH), usual.stream().map(Endpoint::path))
                        .distinct()
                        .map(path -> new Endpoint(port, path));
        List<Future<Attempt>> attempts = endpoints
                .sorted(Comparator.comparing(one -> !one.path().equals(Endpoint.USUAL_PATH)))
                .map(endpoint -> attempt(host, endpoint))
                .toList();
        return Future.all(attempts).map(all -> result(all.list()));
    }

    private Future<Attempt> attempt(String host, Endpoint endpoint) {
        String address = (host.contains(":") ? "[" + host + "]" : host) + ":" + endpoint.port();
        URI url = URI.create("http://" + address + endpoint.path());
        ScrapeRequest request = new ScrapeRequest(ScrapeRequest.Wanted.sample(timeout), client.target(url), bodyBytes);
        return request.send()
                .compose(answer -> connector
                        .vertx()
                        .executeBlocking(() -> reader.read(address, endpoint, request.text(answer), answer.type())))
                .map(page -> new Attempt(endpoint, page, null))
                .otherwise(failure -> new Attempt(endpoint, null, failure))
                .andThen(any -> {
                    request.release();
                    request.close();
                });
    }

    private Result result(List<Attempt> attempts) {
        Map<Integer, SamplePage> pages = new TreeMap<>();
        SortedMap<Integer, String> others = new TreeMap<>();
        List<Throwable> unheard = new ArrayList<>();
        for (Attempt attempt : attempts) {
            int port = attempt.endpoint().port();
            Connection connection = attempt.failure() instanceof ScrapeRequest.Failed failed ? failed.connection : null;
            if (attempt.page() != null) {
                // pve_exporter has its own metrics at /metrics, and those of Proxmox at /pve
                pages.merge(port, attempt.page(), ExporterSearch::better);
            } else if (connection == null || connection == Connection.ACCEPTED) {
                others.putIfAbsent(port, attempt.failure().getMessage());
            } else if (connection != Connection.REFUSED) {
                unheard.add(attempt.failure());
            }
        }
        others.keySet().removeAll(pages.keySet());
        boolean silent = !attempts.isEmpty() && unheard.size() == attempts.size();
        return new Result(
                List.copyOf(pages.values()), others, silent ? unheard.get(0).getMessage() : null);
    }

    private static SamplePage better(SamplePage first, SamplePage next) {
        return first.programs().isEmpty() && !next.programs().isEmpty() ? next : first;
    }
}
