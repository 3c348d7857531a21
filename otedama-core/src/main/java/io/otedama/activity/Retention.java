package io.otedama.activity;

/** How long the activity log keeps an entry. */
public enum Retention {
    /** Only while it is among the recent entries, so that a caller with few rights cannot displace the others. */
    RECENT,
    /** Also in the archive, until later entries of this kind displace it. */
    ARCHIVED
}
