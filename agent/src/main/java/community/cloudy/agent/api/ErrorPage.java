package community.cloudy.agent.api;

import community.cloudy.agent.api.call.Problem;
import community.cloudy.agent.api.call.Reply;
import community.cloudy.services.spi.json.Json;
import community.cloudy.services.spi.json.RecordJson;
import java.util.Optional;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Answers, as a problem, what the server itself refuses: malformed or oversized requests. */
final class ErrorPage implements Request.Handler {
  @Override
  public boolean handle(Request request, Response response, Callback callback) {
    int status = response.getStatus();
    Problem.ProblemJson problem =
        new Problem.ProblemJson(
            "urn:cloudy:problem:http-" + status,
            HttpStatus.getMessage(status),
            status,
            Optional.empty(),
            Optional.empty());
    byte[] body = Json.write(RecordJson.of(problem));
    ApiHandler.write(new Reply(status, "application/problem+json", body), response, callback);
    return true;
  }
}
