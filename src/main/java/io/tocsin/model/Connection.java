package io.tocsin.model;

/** How far a health check got that has heard nothing from its node. */
public enum Connection implements Wire {
    /** The machine accepts connections, but nothing responded in time. */
    ACCEPTED,
    /** The machine refuses connections: nothing listens on the port. */
    REFUSED,
    /** No connection came about: the machine is down or cannot be reached, or its name does not resolve. */
    NONE,
    /** It is unknown whether the machine answers: a proxy is in between, or the exporter runs elsewhere. */
    UNKNOWN
}
