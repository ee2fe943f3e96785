package community.cloudy.containers.access;

import java.util.Map;

/** Reads the labels by which a container says where its service is. */
public final class SiteLabels {
  private SiteLabels() {}

  /** Tells whether the service may be at that container port: at any, unless a label names one. */
  public static boolean matchPort(Map<String, String> labels, String containerPort) {
    String named = labels.getOrDefault("cloudy.service.port", "");
    return named.isEmpty() || named.equals(containerPort);
  }
}
