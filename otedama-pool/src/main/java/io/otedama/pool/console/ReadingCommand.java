package io.otedama.pool.console;

/** Marks a command that may take long and changes nothing: a signal ends it wherever it is. */
public interface ReadingCommand {}
