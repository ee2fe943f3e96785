package community.cloudy.gossip.serf.rpc;

import com.google.re2j.Pattern;
import community.cloudy.gossip.serf.Member;
import community.cloudy.gossip.serf.SerfException;
import community.cloudy.gossip.serf.cluster.FilterExpression;
import community.cloudy.gossip.serf.wire.WireException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** Which members a client wants: all expressions must match whole values (WIRE.md: Agent RPC). */
final class MemberFilter {
  private final Map<String, Predicate<String>> tags = new HashMap<>();
  private final Predicate<String> status;
  private final Predicate<String> name;

  /**
   * Creates one of a request's arguments; an empty status or name matches all.
   *
   * @throws SerfException if an expression is not valid, or too large
   */
  MemberFilter(Body body) throws WireException {
    for (Map.Entry<String, String> tag : body.textMap("Tags").entrySet()) {
      tags.put(tag.getKey(), compile(tag.getValue()));
    }
    status = orAny(body.text("Status"));
    name = orAny(body.text("Name"));
  }

  private static Predicate<String> orAny(String expression) {
    return expression.isEmpty() ? value -> true : compile(expression);
  }

  private static Predicate<String> compile(String expression) {
    // Most filters are a plain word, for which compiling would cost more than the whole answer.
    String word =
        expression.startsWith("^") && expression.endsWith("$")
            ? expression.substring(1, expression.length() - 1)
            : expression;
    if (word.chars().allMatch(it -> Character.isLetterOrDigit(it) || it == '-' || it == '_')) {
      return word::equals;
    }
    Pattern pattern = FilterExpression.compile("^(?:" + expression + ")$");
    return value -> pattern.matcher(value).find();
  }

  boolean matches(Member member) {
    return status.test(member.status().text())
        && name.test(member.name())
        && tags.entrySet().stream()
            .allMatch(tag -> tag.getValue().test(member.tags().getOrDefault(tag.getKey(), "")));
  }
}
