package community.cloudy.agent.api;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import community.cloudy.agent.api.call.ApiException;
import community.cloudy.agent.api.call.Problem;
import community.cloudy.agent.api.call.ProblemCode;
import community.cloudy.auth.Role;
import community.cloudy.base.Message;
import community.cloudy.base.RefusedException;
import community.cloudy.containers.policy.PolicyException;
import community.cloudy.containers.policy.Refusal;
import community.cloudy.containers.stacks.StackException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
final class StacksApiTest {
  @TempDir private Path folder;
  private ApiRig rig;

  @BeforeEach
  void start() throws Exception {
    rig = new ApiRig(folder);
  }

  @AfterEach
  void stop() {
    rig.close();
  }

  @Test
  void aNodeWithoutAnEngineSaysSo() throws Exception {
    RawHttp.Answer answer = rig.tcp(Role.VIEWER).get("/v1/stacks");

    assertThat(answer.status()).isEqualTo(503);
    assertThat(answer.json().path("detail").asText()).contains("containers.engine");
  }

  @Test
  void onlyAdminsAllowWhatThePolicyRefuses() throws Exception {
    String body = "{\"exception\": \"privileged\"}";
    String json = "Content-Type: application/json";

    assertThat(rig.tcp(Role.OPERATOR).send("POST", "/v1/stacks/a/exceptions", body, json).status())
        .isEqualTo(403);
    assertThat(rig.tcp(Role.ADMIN).send("POST", "/v1/stacks/a/exceptions", body, json).status())
        .isEqualTo(503);
    String wrong = "{\"exception\": \"everything\"}";
    assertThat(rig.tcp(Role.ADMIN).send("POST", "/v1/stacks/a/exceptions", wrong, json).status())
        .isEqualTo(400);
  }

  @Test
  void aBodyOfTooManyValuesIsRefusedWithItsCode() throws Exception {
    String body = "{\"allow\": [" + "{},".repeat(20_000) + "{}]}";

    RawHttp.Answer answer = rig.tcp(Role.ADMIN).post("/v1/stacks", body);

    assertThat(answer.status()).isEqualTo(400);
    assertThat(answer.body()).contains("more than 20000 JSON values", "json-too-many-values");
  }

  @Test
  void aRefusalListsOnlyTheFirstOfThousandsOfFaults() throws Exception {
    String body =
        IntStream.range(0, 5000).mapToObj("\"k%d\":1"::formatted).collect(joining(",", "{", "}"));

    for (String path : List.of("/v1/stacks", "/v1/stacks/a/down")) {
      assertThat(rig.tcp(Role.ADMIN).post(path, body).json().path("errors")).hasSize(100);
    }
  }

  @Test
  void aRefusalNamesEachKey() {
    PolicyException refused =
        new PolicyException(
            List.of(
                new Refusal(
                    "services.a.pid",
                    "compose.yaml",
                    3,
                    Message.uncoded("is bad"),
                    Message.uncoded("Correct it."))));

    Problem problem = ApiException.problemOf(refused);

    assertThat(problem.code()).isEqualTo(ProblemCode.POLICY);
    assertThat(problem.errors())
        .containsExactly(
            Problem.Fault.key(
                "services.a.pid",
                Message.uncoded("services.a.pid (compose.yaml line 3) is bad. Correct it.")));
  }

  @Test
  void whatIsDoneToAStackMeanwhileIsAConflict() {
    StackException busy =
        new StackException(RefusedException.Code.STACK_BUSY, Message.uncoded("Wait."));

    assertThat(ApiException.problemOf(busy).code()).isEqualTo(ProblemCode.STACK_BUSY);
  }
}
