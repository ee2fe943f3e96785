package community.cloudy.agent.api.tenants;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import community.cloudy.agent.api.call.Caller;
import community.cloudy.agent.api.call.Node;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.agent.events.Event;
import community.cloudy.auth.Account;
import community.cloudy.auth.AccountService;
import community.cloudy.containers.backup.SavedStack;
import community.cloudy.containers.engine.ComposeLabels;
import community.cloudy.services.spi.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Predicate;

/** Which things of the node are one tenant's. Each belongs to whoever owns its stack. */
public record TenantView(Node node, String login) {
  /** Returns which events a caller may see. */
  public static Predicate<Event> events(Node node, Caller caller) {
    return caller.isTenant()
        ? new TenantView(node, caller.known().login())::ownsEvent
        : any -> true;
  }

  /**
   * Tells whether the account has the right to be hosted, or still has the place that it got by it.
   * A token's role proves neither, because any viewer can make one of the role tenant.
   */
  public boolean hasTenantAccount() {
    AccountService accounts = node.people().accounts();
    return accounts
        .names()
        .owner(login)
        .filter(it -> it.state() == Account.State.ACTIVE)
        .filter(it -> accounts.isTenant(it) || hasPlace())
        .isPresent();
  }

  private boolean hasPlace() {
    return node.containers().stream()
        .flatMap(it -> it.stacks().tenancy().present().stream())
        .anyMatch(it -> it.login().equals(login));
  }

  /** Tells whether a stack is theirs. */
  public boolean ownsStack(String stack) {
    return node.containers()
        .flatMap(it -> it.stacks().tenancy().owner(stack))
        .filter(it -> it.login().equals(login))
        .isPresent();
  }

  boolean ownsBackup(String id) {
    return SavedStack.stackOf(id).filter(this::ownsStack).isPresent();
  }

  /** Tells whether a job works on one of their stacks or backups. */
  public boolean ownsJob(String action, String object) {
    return action.matches("(stack|app|backup)\\..*") && (ownsStack(object) || ownsBackup(object));
  }

  private boolean ownsEvent(Event event) {
    JsonNode data = Json.read(event.json().getBytes(StandardCharsets.UTF_8)).path("data");
    return switch (event.type()) {
      case JOB -> ownsEntry("jobs", data);
      case CONTAINER -> ownsStack(data.path("stack").asText());
      default -> false;
    };
  }

  private boolean ownsEntry(String list, JsonNode entry) {
    return switch (list) {
      case "stacks", "installed" -> ownsStack(entry.path("name").asText());
      case "backups", "schedules", "unreadable", "sites", "unserved" ->
          ownsStack(entry.path("stack").asText());
      case "containers" -> ownsStack(entry.path("labels").path(ComposeLabels.PROJECT).asText());
      case "jobs" -> ownsJob(entry.path("action").asText(), entry.path("object").asText());
      default -> false;
    };
  }

  /** Returns the lists of an answer with their own entries, and nothing else of it. */
  Reply filtered(Reply reply) {
    ObjectNode shown = Json.object();
    for (Map.Entry<String, JsonNode> field : Json.read(reply.body().array()).properties()) {
      if (field.getValue().isArray()) {
        ArrayNode own = shown.putArray(field.getKey());
        for (JsonNode entry : field.getValue()) {
          if (ownsEntry(field.getKey(), entry)) {
            own.add(entry);
          }
        }
      }
    }
    return Reply.json(shown);
  }
}
