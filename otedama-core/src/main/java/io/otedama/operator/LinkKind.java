package io.otedama.operator;

import io.otedama.account.RegisteredAccount;

/** The links that a named account can have, one of each kind. */
public enum LinkKind {
    /** Reads the account. */
    WATCHER("/#/watch/"),
    /** Also changes it, as far as {@link OwnerChangeAction} allows. */
    OWNER("/#/owner/");

    private final String page;

    LinkKind(String page) {
        this.page = page;
    }

    /** Returns the link, relative to the dashboard's URL. */
    public String path(String secret) {
        return page + secret;
    }

    String hashOf(RegisteredAccount account) {
        return this == WATCHER ? account.watcherHash() : account.owner().linkHash();
    }
}
