package community.cloudy.services.bind.live;

import community.cloudy.gossip.discovery.Availability;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A service, and where it is.
 *
 * @param host the label of its node
 * @param id the service's
 * @param type the label of its type
 * @param kinds the DNS-SD types under which it is browsed
 * @param addresses of its node
 * @param nanos the round trip to its node
 */
record Place(
    String host,
    String id,
    String type,
    List<String> kinds,
    Availability availability,
    List<InetAddress> addresses,
    long nanos) {
  /** Stands for an unknown round trip. */
  static final long FAR = Duration.ofMinutes(1).toNanos();

  /** Only roughly by distance, or every new estimate would change the zone's lists. */
  static final Comparator<Place> NEAREST_FIRST =
      Comparator.comparingInt(Place::magnitude).thenComparing(Place::host).thenComparing(Place::id);

  /** Returns those of {@code places} that are offered, if a client can choose among all of them. */
  static Stream<Place> offered(Collection<Place> places) {
    boolean anyLive = places.stream().anyMatch(it -> it.availability.isLive());
    return places.stream().filter(it -> it.availability.isOffered(() -> anyLive));
  }

  private int magnitude() {
    return Long.SIZE - Long.numberOfLeadingZeros(nanos / 1_000_000);
  }

  /** Returns how others are to prefer it (RFC 2782): by powers of two, that it may stay a while. */
  int priority() {
    return availability == Availability.HEALTHY ? magnitude() : 100 + magnitude();
  }
}
