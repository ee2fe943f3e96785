package community.cloudy.services.spi;

import com.fasterxml.jackson.databind.JsonNode;
import community.cloudy.base.Message;
import community.cloudy.containers.Progress;
import community.cloudy.services.spi.json.Field;
import community.cloudy.services.spi.json.RecordJson;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Something that a module answers by REST.
 *
 * @param <I> the module at work
 * @param method {@code GET}, which changes nothing, {@code POST}, {@code PUT} or {@code DELETE}
 * @param path below {@code /v1/modules/ID}, such as {@code /folders/{folder}}
 * @param parameters what the query may hold
 * @param access who may
 * @param summary what it does, in a sentence, for the API's document
 * @param action what the audit log calls it, such as {@code folder.add}; empty for {@code GET}, and
 *     for the pieces of something whose begin is written there
 * @param endpoint does it
 * @param fields what the body may hold; empty if nobody but the endpoint knows
 * @param body the record that tells of those fields in the API's document, if there is one
 * @param answer the record that is answered, if it is one
 * @param mediaTypes those of an answer that is no JSON
 * @param result the record that its job ends with, if it begins one
 * @param isPaged whether it answers with a {@link Page} where one is asked for
 */
public record Resource<I>(
    String method,
    String path,
    Set<String> parameters,
    Access access,
    String summary,
    String action,
    Endpoint<I> endpoint,
    Optional<Set<String>> fields,
    Optional<Class<? extends Record>> body,
    Optional<Class<? extends Record>> answer,
    List<String> mediaTypes,
    Optional<Class<? extends Record>> result,
    boolean isPaged) {
  private static final Pattern PATH = Pattern.compile("(/[a-z0-9_.-]+|/\\{[a-z]+})+");
  private static final Set<String> METHODS = Set.of("GET", "POST", "PUT", "DELETE");

  /** Checks that the method and the path are of those the node can route. */
  public Resource {
    parameters = Set.copyOf(parameters);
    fields = fields.map(Set::copyOf);
    mediaTypes = List.copyOf(mediaTypes);
    if (!METHODS.contains(method) || !PATH.matcher(path).matches()) {
      throw new IllegalArgumentException("no route can be made of " + method + " " + path);
    }
    if (method.equals("GET") != action.isEmpty() && !method.equals("PUT")) {
      throw new IllegalArgumentException(
          method + " " + path + " must have an action for the audit log if and only if it changes");
    }
  }

  /** Makes a resource that answers with JSON. */
  public Resource(
      String method,
      String path,
      Set<String> parameters,
      Access access,
      String summary,
      String action,
      Endpoint<I> endpoint,
      Optional<Set<String>> fields,
      Optional<Class<? extends Record>> body,
      Optional<Class<? extends Record>> answer) {
    this(
        method,
        path,
        parameters,
        access,
        summary,
        action,
        endpoint,
        fields,
        body,
        answer,
        List.of(),
        Optional.empty(),
        false);
  }

  /** Makes a resource of which the API's document tells only these fields. */
  public Resource(
      String method,
      String path,
      Set<String> parameters,
      Access access,
      String summary,
      String action,
      Endpoint<I> endpoint,
      Optional<Set<String>> fields) {
    this(
        method,
        path,
        parameters,
        access,
        summary,
        action,
        endpoint,
        fields,
        Optional.empty(),
        Optional.empty());
  }

  /** Makes a resource that looks at its body itself. */
  public Resource(
      String method,
      String path,
      Set<String> parameters,
      Access access,
      String summary,
      String action,
      Endpoint<I> endpoint) {
    this(method, path, parameters, access, summary, action, endpoint, Optional.empty());
  }

  /** Returns this, whose body holds no other fields than these: the node refuses all others. */
  public Resource<I> taking(String... names) {
    return with(Optional.of(Set.of(names)), Optional.empty(), answer);
  }

  /** Returns this, whose body holds no other fields than a record of that type has. */
  public Resource<I> taking(Class<? extends Record> type) {
    return with(Optional.empty(), Optional.of(type), answer);
  }

  /** Returns what the body may hold: a record's names are looked up when somebody asks. */
  @Override
  public Optional<Set<String>> fields() {
    return fields.or(
        () ->
            body.map(
                type ->
                    Field.flat(type).stream()
                        .flatMap(field -> field.names().stream())
                        .collect(Collectors.toUnmodifiableSet())));
  }

  /** Returns this, which answers with a record of that type. */
  public Resource<I> answering(Class<? extends Record> type) {
    return with(fields, body, Optional.of(type));
  }

  /** Returns this, which answers with one of these media types, such as {@code image/png}. */
  public Resource<I> sending(String... types) {
    return new Resource<>(
        method,
        path,
        parameters,
        access,
        summary,
        action,
        endpoint,
        fields,
        body,
        answer,
        List.of(types),
        result,
        isPaged);
  }

  /** Returns this, which {@link Answer#begin begins} a job that ends with a record of that type. */
  public Resource<I> beginning(Class<? extends Record> type) {
    return new Resource<>(
        method,
        path,
        parameters,
        access,
        summary,
        action,
        endpoint,
        fields,
        body,
        Optional.of(Begun.class),
        mediaTypes,
        Optional.of(type),
        isPaged);
  }

  /** Returns this, a long list that takes a cursor; its endpoint uses {@link Page#slice}. */
  public Resource<I> paged() {
    Set<String> all = new HashSet<>(parameters);
    all.addAll(Page.PARAMETERS);
    return new Resource<>(
        method,
        path,
        all,
        access,
        summary,
        action,
        endpoint,
        fields,
        body,
        answer,
        mediaTypes,
        result,
        true);
  }

  private Resource<I> with(
      Optional<Set<String>> taken,
      Optional<Class<? extends Record>> asked,
      Optional<Class<? extends Record>> answered) {
    return new Resource<>(
        method,
        path,
        parameters,
        access,
        summary,
        action,
        endpoint,
        taken,
        asked,
        answered,
        mediaTypes,
        result,
        isPaged);
  }

  /** Answers; may block for some seconds. */
  @FunctionalInterface
  public interface Endpoint<I> {
    /**
     * Answers a call.
     *
     * @throws ServiceException to refuse
     */
    Answer answer(I instance, Call call);
  }

  /**
   * A call.
   *
   * @param path the values in the path, by name
   * @param query the parameters, each once
   * @param body what it carries, at most 64 KiB; a missing node if nothing
   * @param by who calls, for records
   */
  public record Call(
      Map<String, String> path, Map<String, String> query, JsonNode body, String by) {
    /** Copies the maps. */
    public Call {
      path = Map.copyOf(path);
      query = Map.copyOf(query);
    }

    /** Returns a value of the path. */
    public String at(String place) {
      return Optional.ofNullable(path.get(place)).orElseThrow();
    }

    /**
     * Returns the body as the record that the resource is {@link Resource#taking(Class) taking}.
     * Its components are texts, {@code int}s, {@code boolean}s, and lists or optionals of those. A
     * text must be given unless it is optional or has a fallback; null and the empty text count as
     * left out.
     *
     * @throws ServiceException if a field is missing or of another type
     */
    public <T extends Record> T as(Class<T> type) {
      return RequestRecord.of(type, this);
    }

    /**
     * Returns a text of the body.
     *
     * @throws ServiceException if it is not there
     */
    public String text(String field) {
      JsonNode value = body.path(field);
      if (!value.isTextual() || value.textValue().isEmpty()) {
        throw new ServiceException(
            ServiceException.Code.INVALID, Message.of("field-not-text", field));
      }
      return value.textValue();
    }
  }

  /** Work that takes longer than a call may. */
  @FunctionalInterface
  public interface Work {
    /**
     * Does it, and returns what came of it; an interrupt asks it to end.
     *
     * @throws ServiceException with the reason why it could not be done
     */
    Record run(Progress progress) throws InterruptedException;
  }

  /**
   * What a call begins. The node does it as a job, which callers follow and may call off, after all
   * that was begun of the same module before. A resource that does so is {@link #beginning} it.
   *
   * @param object what it is done to, for people
   */
  public record Begun(String object, Work work) {}

  /** An answer. */
  public static final class Answer {
    private final String contentType;
    private final byte[] content;
    private final Optional<Begun> begun;

    private Answer(String contentType, byte[] content, Optional<Begun> begun) {
      this.contentType = contentType;
      this.content = content;
      this.begun = begun;
    }

    /** Answers with the job that does this work. */
    public static Answer begin(String object, Work work) {
      return new Answer("application/json", new byte[0], Optional.of(new Begun(object, work)));
    }

    /** Returns the work that is begun, if it is not answered at once. */
    public Optional<Begun> begun() {
      return begun;
    }

    /** Answers with bytes of that type, which are not copied. */
    public static Answer bytes(String contentType, byte[] content) {
      return new Answer(contentType, content, Optional.empty());
    }

    /** Returns the type of what is answered. */
    public String contentType() {
      return contentType;
    }

    /** Returns what is answered, not a copy. */
    public byte[] content() {
      return content;
    }

    /** Answers with JSON. */
    public static Answer json(JsonNode json) {
      return text("application/json", json.toString());
    }

    /** Answers with a record, as {@link RecordJson} writes it. */
    public static Answer json(Record record) {
      return json(RecordJson.of(record));
    }

    /** Answers with a text of that type. */
    public static Answer text(String contentType, String text) {
      return bytes(contentType, text.getBytes(StandardCharsets.UTF_8));
    }
  }

  /** Returns a resource to look at. */
  public static <I> Resource<I> get(
      Access access, String path, String summary, Endpoint<I> endpoint) {
    return new Resource<>("GET", path, Set.of(), access, summary, "", endpoint);
  }

  /** Returns a resource to look at, with parameters. */
  public static <I> Resource<I> get(
      Access access, String path, Set<String> parameters, String summary, Endpoint<I> endpoint) {
    return new Resource<>("GET", path, parameters, access, summary, "", endpoint);
  }

  /**
   * Returns a resource that takes one piece after the other, too many for the audit log; what
   * begins this must be written there.
   */
  public static <I> Resource<I> piece(
      Access access, String path, String summary, Endpoint<I> endpoint) {
    return new Resource<>("PUT", path, Set.of(), access, summary, "", endpoint);
  }

  /** Returns a resource that changes something. */
  public static <I> Resource<I> change(
      String method,
      Access access,
      String path,
      String action,
      String summary,
      Endpoint<I> endpoint) {
    return new Resource<>(method, path, Set.of(), access, summary, action, endpoint);
  }
}
