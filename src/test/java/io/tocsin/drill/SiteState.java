package io.tocsin.drill;

/** The states in which {@link SiteDrill} records the site. An {@link OrdinaryIncident} is a sequence of them. */
enum SiteState {
    HEALTHY,
    /** nginx responds with 502, and still passes the checks of HAProxy. */
    APPLICATION_DOWN,
    /** Every other request fails. */
    ONE_WORKER_DOWN,
    /** No request returns before HAProxy gives up. */
    APPLICATION_HANGS,
    /** Each request takes four seconds. */
    APPLICATION_SLOW,
    /** A third of all requests fail, while the front page works. */
    SEARCH_FAILS,
    /** A crawler fetches 2.5 pages a second, and there are few visitors. */
    CRAWLER_READS,
    /** That crawler follows dead links. */
    CRAWLER_GETS_404,
    /** A new column refuses every insert. */
    INSERTS_FAIL,
    /** A migration holds the lock on the table of the front page. */
    TABLE_LOCKED,
    /** Another client has all the connections of PostgreSQL. */
    CONNECTIONS_TAKEN,
    /** Redis is at {@code maxmemory}, and evicts nothing. */
    REDIS_FULL,
    REDIS_DOWN,
    NGINX_DOWN,
    HAPROXY_DOWN,
    STANDBY_DOWN,
    STANDBY_AND_NGINX_DOWN,
    PRIMARY_DOWN,
    /** Redis has got SIGSTOP. The kernel still accepts its connections. */
    REDIS_FROZEN,
    PRIMARY_FROZEN,
    HAPROXY_FROZEN
}
