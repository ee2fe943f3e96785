package community.cloudy.services.graphs.view;

import community.cloudy.services.graphs.model.Device;
import community.cloudy.services.graphs.store.FileName;
import community.cloudy.services.graphs.store.Series;
import community.cloudy.services.graphs.store.Store;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Writes the last values of devices in Prometheus' text format 0.0.4. What is older than a quarter
 * of an hour is left out, so that a silent device is missing and not frozen.
 */
public final class Prometheus {
  private static final int FRESH = 900;

  /** A mean of -70 and -70 is not -69.99999999999999. */
  private static final MathContext DIGITS = new MathContext(12);

  private static final double PERCENT = 100;
  private static final double MILLIS = 1000;
  private static final String RECEIVED = ",direction=\"in\"}";
  private static final String SENT = ",direction=\"out\"}";

  private final Store store;
  private final long now;
  private final StringBuilder info = new StringBuilder();
  private final StringBuilder loss = new StringBuilder();
  private final StringBuilder latency = new StringBuilder();
  private final StringBuilder traffic = new StringBuilder();
  private final StringBuilder errors = new StringBuilder();
  private final StringBuilder discards = new StringBuilder();
  private final StringBuilder signal = new StringBuilder();
  private final StringBuilder stations = new StringBuilder();
  private final StringBuilder far = new StringBuilder();
  private final StringBuilder noise = new StringBuilder();
  private final StringBuilder quality = new StringBuilder();
  private final StringBuilder rate = new StringBuilder();
  private final StringBuilder distance = new StringBuilder();

  private Prometheus(Store store, long now) {
    this.store = store;
    this.now = now;
  }

  /**
   * Returns the text.
   *
   * @param now seconds since 1970
   */
  public static String text(Store store, Collection<Device> devices, long now) throws IOException {
    Prometheus text = new Prometheus(store, now);
    Map<String, List<FileName>> files =
        store.list().stream().collect(Collectors.groupingBy(FileName::device));
    for (Device device : devices) {
      text.add(device, files.getOrDefault(device.id(), List.of()));
    }
    return metric("device_info", "What a device is called.", text.info)
        + metric("ping_loss_ratio", "Echo requests without an answer, 0 to 1.", text.loss)
        + metric("ping_latency_seconds", "Mean time of answers to echo requests.", text.latency)
        + metric("traffic_bytes_per_second", "Traffic of a port.", text.traffic)
        + metric("errors_per_second", "Damaged packets of a port that has some.", text.errors)
        + metric("discards_per_second", "Whole packets that it threw away.", text.discards)
        + metric("wireless_signal_dbm", "Strength of what a radio receives.", text.signal)
        + metric("wireless_stations", "Stations connected to a radio.", text.stations)
        + metric("wireless_far_signal_dbm", "Strength of what the other end receives.", text.far)
        + metric("wireless_noise_dbm", "Noise at a radio.", text.noise)
        + metric("wireless_quality_ratio", "What arrives at once, 0 to 1.", text.quality)
        + metric("wireless_rate_bits_per_second", "Rate of a radio at the moment.", text.rate)
        + metric("wireless_distance_meters", "To the other end of a link.", text.distance);
  }

  private static String metric(String name, String help, CharSequence samples) {
    String full = "cloudy_graphs_" + name;
    return samples.isEmpty()
        ? ""
        : "# HELP " + full + " " + help + "\n# TYPE " + full + " gauge\n" + samples;
  }

  private void add(Device device, List<FileName> files) throws IOException {
    String title = "\",title=\"" + escaped(device.title()) + "\"}";
    sample(info, "device_info{device=\"" + device.id() + title, 1);
    for (FileName name : files) {
      Optional<Series> series = store.averages(name, now - FRESH, now, 1);
      if (series.isPresent()) {
        add(labels(device, name), name, series.get());
      }
    }
  }

  /** People know ports and devices by names, which may change; numbers stay. */
  private static String labels(Device device, FileName name) {
    StringBuilder labels = new StringBuilder("{device=\"").append(device.id()).append('"');
    if (name.kind() == FileName.Kind.PING || name.kind() == FileName.Kind.SMOKE) {
      return labels.toString();
    }
    labels.append(",port=\"").append(name.port()).append('"');
    device.ports().stream()
        .filter(port -> port.number() == name.port())
        .findFirst()
        .ifPresent(
            port -> {
              label(labels, "ifname", port.name().orElse(""));
              label(labels, "alias", port.title());
              label(labels, "title", device.title());
            });
    return labels.toString();
  }

  private static void label(StringBuilder labels, String name, String value) {
    if (!value.isEmpty()) {
      labels.append(',').append(name).append("=\"").append(escaped(value)).append('"');
    }
  }

  private void add(String of, FileName name, Series series) {
    double first = last(series, 0);
    double second = last(series, 1);
    switch (name.kind()) {
      case PING -> {
        sample(loss, "ping_loss_ratio" + of + "}", first / PERCENT);
        sample(latency, "ping_latency_seconds" + of + "}", second / MILLIS);
      }
      case TRAF -> {
        sample(traffic, "traffic_bytes_per_second" + of + RECEIVED, first);
        sample(traffic, "traffic_bytes_per_second" + of + SENT, second);
      }
      case ERRS -> {
        sample(errors, "errors_per_second" + of + "}", first);
        sample(discards, "discards_per_second" + of + "}", second);
      }
      case WIFI -> {
        sample(signal, "wireless_signal_dbm" + of + "}", first);
        sample(stations, "wireless_stations" + of + "}", second);
      }
      case LINK -> {
        sample(far, "wireless_far_signal_dbm" + of + "}", first);
        sample(noise, "wireless_noise_dbm" + of + "}", second);
        sample(quality, "wireless_quality_ratio" + of + "}", last(series, 2) / PERCENT);
        sample(rate, "wireless_rate_bits_per_second" + of + SENT, last(series, 3));
        sample(rate, "wireless_rate_bits_per_second" + of + RECEIVED, last(series, 4));
        sample(distance, "wireless_distance_meters" + of + "}", last(series, 5));
      }
      case SMOKE -> {}
    }
  }

  /** Of the newest time of which anything is known, so that an outage has no old latency. */
  private static double last(Series series, int name) {
    for (int i = series.size() - 1; i >= 0; i--) {
      int at = i;
      if (IntStream.range(0, series.names().size())
          .anyMatch(one -> Double.isFinite(series.value(one, at)))) {
        return series.value(name, i);
      }
    }
    return Double.NaN;
  }

  private static void sample(StringBuilder to, String name, double value) {
    if (Double.isFinite(value)) {
      double rounded = new BigDecimal(value, DIGITS).doubleValue();
      to.append("cloudy_graphs_").append(name).append(' ').append(rounded).append('\n');
    }
  }

  private static String escaped(String text) {
    return text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
  }
}
