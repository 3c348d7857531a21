package io.otedama.gateway.alert;

/** A message to a customer that health reports. The reason quotes no address. */
record Undelivered(String account, String reason) {}
