package community.cloudy.agent.api.community;

import com.fasterxml.jackson.core.type.TypeReference;
import community.cloudy.agent.api.call.Call;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.api.stream.Lists;
import community.cloudy.agent.community.Community;
import community.cloudy.gossip.discovery.Service;
import community.cloudy.gossip.discovery.ServiceEndpoint;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.json.RecordJson;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Lists services in the format of Prometheus's HTTP service discovery. */
record PrometheusTargets(Community community, Lists lists) {
  static final Type ANSWER = new TypeReference<List<TargetGroup>>() {}.getType();

  record TargetGroup(
      @Doc("The host and port of the service's first endpoint.") List<String> targets,
      @Doc("Each name begins with __meta_cloudy_.") Map<String, String> labels) {}

  CompletableFuture<Reply> list(Call call) {
    ServiceFilter filter = call.query().as(ServiceFilter.class);
    return lists.answer(filter, () -> render(filter), call, Duration.ZERO);
  }

  private Reply render(ServiceFilter filter) {
    String json =
        filter
            .find(community.services())
            .map(service -> Json.text(RecordJson.of(group(service))))
            .sorted()
            .collect(Collectors.joining(",", "[", "]"));
    return new Reply(200, "application/json", json.getBytes(StandardCharsets.UTF_8));
  }

  /** Only meta labels, so that the scraper's owner decides what a neighbour's texts may control. */
  static TargetGroup group(Service service) {
    ServiceEndpoint at = service.offer().endpoints().get(0);
    Map<String, String> values = new TreeMap<>();
    values.put("node", service.node());
    values.put("id", service.id());
    values.put("type", service.offer().type());
    values.put("name", service.offer().name());
    values.put("scheme", at.scheme());
    values.put("path", at.path());
    values.put("health", RecordJson.word(service.offer().health().state()));
    values.put("trust", RecordJson.word(service.trust()));
    values.put("elsewhere", Boolean.toString(service.elsewhere()));
    // One invalid name would make Prometheus refuse the whole list.
    service
        .offer()
        .attributes()
        .forEach(
            (key, value) ->
                values.putIfAbsent(
                    "attribute_" + key.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "_"),
                    value));
    Map<String, String> labels = new TreeMap<>();
    values.forEach((name, value) -> labels.put("__meta_cloudy_" + name, value));
    return new TargetGroup(List.of(at.authority()), labels);
  }
}
