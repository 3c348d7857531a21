package io.otedama.metrics;

/**
 * A worker's or the pool's hashrates at one point in time, in hashes per second; 0 if unknown.
 *
 * @param oneMinute averaged with a time constant of 1 minute
 * @param fiveMinutes averaged with a time constant of 5 minutes
 * @param oneHour averaged with a time constant of 1 hour
 * @param oneDay averaged with a time constant of 24 hours
 */
public record HashrateSnapshot(double oneMinute, double fiveMinutes, double oneHour, double oneDay) {}
