package community.cloudy.agent.api.document;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.agent.api.call.Route;
import community.cloudy.services.spi.Resource;
import community.cloudy.services.spi.ServiceModule;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.json.Field;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The API's document while it is written: of routes, and of what modules answer. */
public final class Document {
  private final List<Route> routes;
  private final Schemas schemas;
  private final ObjectNode json;

  /** Adds what is said of {@code routes} to {@code json}. */
  public Document(List<Route> routes, Schemas schemas, ObjectNode json) {
    this.routes = routes;
    this.schemas = schemas;
    this.json = json;
  }

  /** Returns the document. */
  public ObjectNode whole() {
    put(schemas);
    return json;
  }

  /** Describes an operation that answers with a record, or with JSON that has no record. */
  public Operation tells(String id, String summary, Class<?> answer) {
    Operation operation = operation(id, summary, 200).answers("application/json", answer);
    if (route(id).parameters().contains("cursor")) {
      operation.paged(answer);
    }
    return operation;
  }

  /** Describes one that takes long and answers with a job, which ends with {@code result}. */
  public Operation does(String id, String summary, Class<?> result) {
    return operation(id, summary, 202).begins(Optional.of(result));
  }

  /** Says that a field of {@code type} holds one of these records, each with when it does. */
  public void varies(Class<?> type, String field, Map<Class<?>, String> records) {
    ObjectNode schema = schemas.properties(type).withObjectProperty(field);
    schema.remove("type");
    ArrayNode choices = schema.putArray("anyOf");
    records.forEach(
        (record, when) ->
            choices.add(
                schemas.of(record, Field.doc(Doc.Nothing.class), false).put("description", when)));
  }

  /** Adds the fields of {@code more} to {@code type}, whose answers have them only at times. */
  public void adds(Class<?> type, Class<?> more) {
    schemas.add(type, more);
  }

  /** Describes one that answers with a bare list, because another program's format has that. */
  public Operation lists(String id, String summary, Type list) {
    return operation(id, summary, 200).answers("application/json", list);
  }

  /** Describes one whose answer is no JSON. */
  public Operation sends(String id, String summary, String kind) {
    return operation(id, summary, 200).answers(kind, String.class);
  }

  private Route route(String id) {
    return routes.stream().filter(one -> one.id().equals(id)).findFirst().orElseThrow();
  }

  private Operation operation(String id, String summary, int status) {
    Route route = route(id);
    Operation operation = new Operation(route, summary, status, schemas);
    put(route.path().text(), route.method(), operation.json());
    return operation;
  }

  private void put(String path, String method, ObjectNode operation) {
    json.withObjectProperty("paths")
        .withObjectProperty(path)
        .set(method.toLowerCase(Locale.ROOT), operation);
  }

  /** Describes what a module answers; {@code route} returns the route of a resource. */
  public void module(ServiceModule<?, ?> module, Function<Resource<?>, Route> route) {
    String id = module.descriptor().id();
    Schemas own = new Schemas(id.substring(0, 1).toUpperCase(Locale.ROOT) + id.substring(1));
    for (Resource<?> resource : module.resources()) {
      Route to = route.apply(resource);
      put(to.path().text(), to.method(), operation(id, resource, to, own));
    }
    put(own);
  }

  private static ObjectNode operation(
      String id, Resource<?> resource, Route route, Schemas schemas) {
    boolean begins = resource.answer().filter(Resource.Begun.class::equals).isPresent();
    Operation operation = new Operation(route, resource.summary(), begins ? 202 : 200, schemas);
    resource.parameters().stream().sorted().forEach(operation::query);
    if (resource.method().equals("POST") || resource.method().equals("PUT")) {
      resource.body().ifPresentOrElse(operation::asks, () -> operation.asks(resource.fields()));
    }
    if (begins) {
      operation.begins(resource.result());
    } else {
      resource.answer().ifPresent(type -> operation.answers("application/json", type));
    }
    resource.answer().filter(any -> resource.isPaged()).ifPresent(operation::paged);
    resource.mediaTypes().forEach(kind -> operation.answers(kind, String.class));
    ObjectNode json = operation.json();
    json.putArray("tags").add(id);
    return json;
  }

  private void put(Schemas made) {
    json.withObjectProperty("components").withObjectProperty("schemas").setAll(made.all());
  }
}
