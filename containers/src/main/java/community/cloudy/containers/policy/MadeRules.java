package community.cloudy.containers.policy;

import community.cloudy.base.Message;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.containers.engine.Volume;
import community.cloudy.containers.policy.Grant.Kind;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What a container that is to be made, or was made, sees of the node. */
final class MadeRules {
  private final Judging judging;
  private final MountRules mounts;

  MadeRules(Judging judging) {
    this.judging = judging;
    mounts = new MountRules(judging);
  }

  void mounts(List<community.cloudy.containers.engine.Mount> all, Collection<Volume> volumes) {
    int index = 0;
    for (community.cloudy.containers.engine.Mount mount : all) {
      Key key = Key.ROOT.then("Mounts").then(index++);
      switch (mount.kind()) {
        case BIND -> mounts.bind(key, mount.source(), mount.readOnly());
        case VOLUME -> volume(key, mount, volumes);
        case TMPFS -> {}
        case OTHER -> judging.findings().malformed(key, Message.of("expected-mount-type"));
      }
    }
    mounts.nested();
  }

  private void volume(
      Key key, community.cloudy.containers.engine.Mount mount, Collection<Volume> volumes) {
    String name = mount.source();
    boolean nameless = name.isEmpty() || name.matches("[0-9a-f]{64}");
    String prefix = judging.scope().stack() + "_";
    // The volumes of the project my_wiki begin as those of my do.
    boolean others =
        volumes.stream()
            .filter(volume -> volume.name().equals(name))
            .anyMatch(it -> it.labels().getOrDefault(ComposeLabels.PROJECT, "").startsWith(prefix));
    if (others) {
      judging
          .findings()
          .refuseUngranted(key, Message.of("policy-foreign-volume", name), Kind.VOLUME, name);
    } else if (!nameless && !name.startsWith(prefix)) {
      Message reason = Message.of("policy-volume-prefix", name, judging.scope().stack());
      judging.findings().refuseUngranted(key, reason, Kind.VOLUME, name);
    }
    driver(key, mount.options());
    volumes.stream()
        .filter(volume -> volume.name().equals(name))
        .forEach(
            volume -> {
              if (!volume.driver().equals("local")) {
                judging
                    .findings()
                    .refuse(
                        key,
                        Message.of("policy-volume-driver", volume.driver()),
                        Message.of("fix-use-local"));
              }
              driver(key, volume.options());
            });
  }

  private void driver(Key key, Map<String, String> options) {
    if (!options.isEmpty()) {
      Map<String, Yaml.Field> fields = new LinkedHashMap<>();
      options.forEach((name, value) -> fields.put(name, new Yaml.Field(0, Yaml.quoted(value))));
      mounts.driverOptions(key, new Yaml.Fields(0, fields));
    }
  }

  void labels(Map<String, String> labels) {
    LabelRules rules = new LabelRules(judging);
    labels.keySet().forEach(name -> rules.name(Key.ROOT.then("Labels").then(name), name));
  }
}
