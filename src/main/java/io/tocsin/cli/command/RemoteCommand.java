package io.tocsin.cli.command;

import picocli.CommandLine.Mixin;

/** The base of the commands that call a running member. It adds the options for address, token and certificates. */
public abstract class RemoteCommand extends Subcommand {
    @Mixin
    private ApiOption server;

    private ApiClient api;

    /**
     * The client of the member; the first call reads the token and the certificates.
     *
     * @throws io.tocsin.cli.output.Exit if one of these, or the address, is invalid
     */
    public final ApiClient api() {
        if (api == null) {
            if (spec.parent().userObject() instanceof RemoteCommand parent) {
                server.inherit(parent.server);
            }
            api = server.connect(terminal);
        }
        return api;
    }

    /** Whether the user has named a member or has a token, for a command that can do without a member. */
    protected final boolean namesMember() {
        return server.isGiven(terminal)
                || spec.parent().userObject() instanceof RemoteCommand parent && parent.server.isGiven(terminal);
    }

    /** The path of an alert in the API, given its id or the beginning of it; see {@link AlertIds#complete}. */
    protected final String alertPath(String typed) {
        return "/api/v1/alerts/" + ApiClient.encode(AlertIds.complete(terminal, api(), typed));
    }
}
