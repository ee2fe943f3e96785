package community.cloudy.containers.engine;

/** The labels by which Compose marks what it makes. */
public final class ComposeLabels {
  /** The project's name; on volumes and networks, too. */
  public static final String PROJECT = "com.docker.compose.project";

  /** The Compose files that a container was made from, joined by commas. */
  public static final String FILES = "com.docker.compose.project.config_files";

  /** The service's name. */
  public static final String SERVICE = "com.docker.compose.service";

  /** Which of a service's containers it is, from 1. */
  static final String NUMBER = "com.docker.compose.container-number";

  /** A volume's name in the Compose file. */
  public static final String VOLUME = "com.docker.compose.volume";

  /** On a container of a Swarm, what the Swarm calls it. */
  public static final String TASK = "com.docker.swarm.task.id";

  /** On a container that {@link SwarmApi} tells of, the name of its node. */
  public static final String NODE = "com.docker.swarm.node.name";

  private static final String ONE_OFF = "com.docker.compose.oneoff";

  private ComposeLabels() {}

  /** Tells whether a container was made for one command, beside those of the service. */
  public static boolean isOneOff(Container container) {
    return container.labels().getOrDefault(ONE_OFF, "").equalsIgnoreCase("true");
  }
}
