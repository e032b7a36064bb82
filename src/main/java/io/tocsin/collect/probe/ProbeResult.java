package io.tocsin.collect.probe;

import io.tocsin.connect.CertificatePath;
import io.tocsin.connect.CertificateValidity;
import io.tocsin.connect.ConnectError;
import io.tocsin.model.CheckResult;
import io.tocsin.model.Connection;
import io.tocsin.model.HealthCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of one check.
 *
 * @param result whether it passed
 * @param details what was found, for people
 * @param error what was expected and what was found; null if it passed
 * @param values what a plugin has measured, or the numbers of a page; empty for other probes
 * @param certificates one for each server with a path to a trusted authority, in the order of the redirects
 * @param took the response time; null if that is the time of the whole check
 */
record ProbeResult(
        CheckResult result,
        Map<String, Object> details,
        String error,
        List<PerformanceValue> values,
        List<SeenCertificate> certificates,
        Duration took) {
    static ProbeResult pass(Map<String, Object> details) {
        return new ProbeResult(CheckResult.PASS, details, null, List.of(), List.of(), null);
    }

    static ProbeResult fail(Map<String, Object> details, String error) {
        return new ProbeResult(CheckResult.FAIL, details, error, List.of(), List.of(), null);
    }

    static ProbeResult timeout(Map<String, Object> details, String error) {
        return new ProbeResult(CheckResult.TIMEOUT, details, error, List.of(), List.of(), null);
    }

    /**
     * The same with how far the check got. A node that refuses a probe is up, and its component is down.
     *
     * @param connection null if there was a response
     */
    ProbeResult with(Connection connection) {
        Map<String, Object> more = new LinkedHashMap<>(details);
        if (connection == Connection.NONE || connection == Connection.UNKNOWN) {
            more.put(HealthCheck.CONNECTION, connection.wire());
        } else {
            more.put(HealthCheck.ANSWERED_BY_NODE, true);
        }
        return new ProbeResult(result, more, error, values, certificates, took);
    }

    /** The same, marked as {@link HealthCheck#unresolved} if that is why no connection came about. */
    ProbeResult causedBy(Throwable cause) {
        if (!ConnectError.isUnresolved(cause)) {
            return this;
        }
        Map<String, Object> more = new LinkedHashMap<>(details);
        more.put(HealthCheck.UNRESOLVED, true);
        return new ProbeResult(result, more, error, values, certificates, took);
    }

    /**
     * The same with the certificates of a server, if they are known. It was asked before those that the result has already.
     *
     * @param host as in {@link SeenCertificate}
     */
    ProbeResult with(String host, boolean redirected, Optional<CertificatePath> path) {
        if (path.isEmpty()) {
            return this;
        }
        List<SeenCertificate> all = new ArrayList<>(certificates);
        all.removeIf(later -> later.host().equals(host));
        all.add(0, new SeenCertificate(host, redirected, path.get().firstToExpire()));
        return new ProbeResult(result, details, error, values, all, took);
    }

    /** The one that expires first; null if there is none. */
    CertificateValidity certificate() {
        return certificates.stream()
                .map(SeenCertificate::validity)
                .min(Comparator.comparing(CertificateValidity::end))
                .orElse(null);
    }

    ProbeResult took(Duration time) {
        return new ProbeResult(result, details, error, values, certificates, time);
    }

    ProbeResult with(List<PerformanceValue> values) {
        return new ProbeResult(result, details, error, values, certificates, took);
    }
}
