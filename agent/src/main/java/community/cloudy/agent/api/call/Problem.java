package community.cloudy.agent.api.call;

import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.base.Message;
import community.cloudy.services.spi.json.Doc;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.json.RecordJson;
import community.cloudy.services.spi.json.Sentence;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An error as RFC 9457 has it.
 *
 * @param code its kind
 * @param message for people: what happened and what to do
 * @param errors the parts of the request that are wrong; may be empty
 */
public record Problem(ProblemCode code, Message message, List<Fault> errors) {
  public Problem {
    errors = List.copyOf(errors);
  }

  /** Returns the message in English. */
  public String detail() {
    return message.toString();
  }

  public static Problem of(ProblemCode code, Message message) {
    return new Problem(code, message, List.of());
  }

  public Reply reply() {
    return reply(new Doc.Nothing());
  }

  /** Returns the answer with further fields, as RFC 9457 lets every type have. */
  public Reply reply(Record more) {
    ObjectNode json = RecordJson.of(json()).setAll(RecordJson.of(more));
    Reply reply = new Reply(code.status(), "application/problem+json", Json.write(json));
    return code == ProblemCode.BUSY ? reply.with("Retry-After", "5") : reply;
  }

  /** Returns it as it stands in an answer. */
  public ProblemJson json() {
    return new ProblemJson(
        "urn:cloudy:problem:" + code.word(),
        code.title(),
        code.status(),
        Optional.of(message),
        errors.isEmpty() ? Optional.empty() : Optional.of(errors));
  }

  /** A problem in JSON; what the server itself refuses has no detail. */
  @Doc("RFC 9457.")
  public record ProblemJson(
      @Doc("urn:cloudy:problem: followed by a stable code.") String type,
      String title,
      int status,
      @Doc("What happened and what to do.") @Sentence Optional<Message> detail,
      Optional<List<Fault>> errors) {}

  /** One part of a request that is wrong; one of the first four says which. */
  public record Fault(
      @Doc("The query or path parameter at fault.") Optional<String> parameter,
      @Doc("A JSON pointer into the request body.") Optional<String> pointer,
      @Doc("The app field at fault.") Optional<String> field,
      @Doc("The key at fault in a Compose file or a container.") Optional<String> key,
      @Doc(name = "detail") @Sentence Message message) {

    public static Fault parameter(String name, Message detail) {
      return new Fault(
          Optional.of(name), Optional.empty(), Optional.empty(), Optional.empty(), detail);
    }

    public static Fault pointer(String name, Message detail) {
      return new Fault(
          Optional.empty(), Optional.of(name), Optional.empty(), Optional.empty(), detail);
    }

    public static Fault field(String name, Message detail) {
      return new Fault(
          Optional.empty(), Optional.empty(), Optional.of(name), Optional.empty(), detail);
    }

    public static Fault key(String name, Message detail) {
      return new Fault(
          Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(name), detail);
    }

    /** Returns the place as people write it: who typed a command knows no JSON pointer. */
    public String name() {
      return Stream.of(parameter, pointer, field, key)
          .flatMap(Optional::stream)
          .findFirst()
          .orElse("")
          .replaceFirst("^#/?", "")
          .replace('/', '.');
    }
  }
}
