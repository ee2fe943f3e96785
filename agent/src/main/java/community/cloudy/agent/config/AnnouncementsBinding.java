package community.cloudy.agent.config;

import community.cloudy.base.Message;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.gossip.discovery.ServiceSpec;
import community.cloudy.gossip.discovery.catalogue.Dads;
import community.cloudy.settings.Section;
import community.cloudy.settings.Values;
import community.cloudy.settings.Yaml;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Binds the section {@code announcements}. It is a map by id, so that each file can add a service.
 */
final class AnnouncementsBinding {
  private static final String KEY = "announcements";

  /** Half of a node's announcements are left for its modules, containers and the API. */
  private static final int MOST = Dads.PER_NODE / 2;

  private AnnouncementsBinding() {}

  static List<ServiceSpec> announcements(Section top, NodeConfig node) {
    Section all = top.section(KEY);
    Set<String> ids = new TreeSet<>(all.all().fields().keySet());
    if (ids.size() > MOST) {
      top.problem(KEY, Message.of("too-many-items", MOST).toString());
      return List.of();
    }
    // Without a name in the file, leave room for the longest host name.
    String name = node.name().orElse("x".repeat(64));
    return ids.stream().flatMap(id -> service(id, all.section(id), name).stream()).toList();
  }

  private static Optional<ServiceSpec> service(String id, Section service, String node) {
    Optional<String> type = service.optional("type", text -> text);
    String name = service.optional("name", text -> text).orElse(id);
    String description = service.value("description", "", text -> text);
    String scheme = service.value("scheme", "tcp", text -> text.toLowerCase(Locale.ROOT));
    String host = service.value("host", "", text -> text);
    Optional<Integer> port = service.optional("port", text -> (int) Values.whole(text, 1, 0xffff));
    String path = service.value("path", "", text -> text);
    SortedMap<String, String> attributes = new TreeMap<>(service.texts("attributes"));
    CheckSettings check = check(service.section("check"));
    service.end();
    if (type.isEmpty()) {
      service.problem("type", "is missing");
    }
    // A wrong port is reported already.
    Yaml.Field written = service.all().fields().get("port");
    if (written == null || ConfigValue.words(written.value()).isEmpty()) {
      service.problem("port", "is missing");
    }
    if (type.isEmpty() || port.isEmpty()) {
      return Optional.empty();
    }
    return service.made(
        () -> {
          if (id.startsWith("cloudy-")) {
            throw new IllegalArgumentException(
                "begins with cloudy-, which is reserved. Choose another id");
          }
          List<ServiceEndpoint> endpoints =
              List.of(new ServiceEndpoint(scheme, host, port.get(), path));
          ServiceSpec usual =
              ServiceSpec.of(id, type.get(), name, description, endpoints, attributes);
          Dads.checkSize(node, id, usual.offer());
          return new ServiceSpec(id, usual.offer(), check.plan(endpoints));
        });
  }

  private static CheckSettings check(Section check) {
    CheckSettings settings =
        new CheckSettings(
            check.optional("kind", text -> Values.choice(CheckSettings.Kind.class, text)),
            check.optional("path", text -> text),
            check.optional("name", text -> text),
            check.optional("interval", Values::time),
            check.optional("timeout", Values::time),
            check.optional("down", text -> (int) Values.whole(text, 1, 10)),
            check.optional("up", text -> (int) Values.whole(text, 1, 10)));
    check.end();
    return settings;
  }
}
